package capi

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

var classKind = clusterv1.GroupVersion.WithKind("ClusterClass")

// classesFree returns an error if a ClusterClass would be deleted with an incarnation although
// another Cluster uses it. Cluster API refuses to delete such a class, so the deletion would never
// end.
func (c *Clusters) classesFree(ctx context.Context, line *lineage) error {
	inc := line.inc
	// Few clusters have a class of their own, and its users may be any of the Clusters.
	classes, err := c.metadataOfKind(ctx, servedVersion(c.Client.RESTMapper()).WithKind(classKind.Kind), inc.Namespace)
	if err == nil && !slices.ContainsFunc(classes, func(class *object) bool { return belongs(&class.ObjectMeta, classKind, inc, nil) }) {
		return nil
	}
	users, err := c.classUsers(ctx, inc)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(users)) {
		class := newMetadata(classKind)
		err := c.Reader.Get(ctx, types.NamespacedName{Namespace: inc.Namespace, Name: name}, class)
		if apierrors.IsNotFound(err) || err == nil && !belongs(&class.ObjectMeta, classKind, inc, nil) {
			continue
		}
		if err != nil {
			return fmt.Errorf("read ClusterClass %s/%s: %w", inc.Namespace, name, err)
		}
		item := itemOf(class, classKind)
		if item.Owned, err = line.goes(ctx, class); err != nil {
			return err
		}
		if item.Goes() || item.Abandoned() {
			return refusedf(v1beta1.ReasonClassInUse, "ClusterClass %s/%s would be deleted with Cluster %s, but Cluster %s uses it. "+
				"Move the class out of the plan's cluster path, and release it from this Cluster",
				inc.Namespace, name, inc, users[name])
		}
	}
	return nil
}

// classUsers returns, for each ClusterClass in the namespace of the incarnation, another Cluster
// that uses it. It includes Clusters of other namespaces if it may list them.
func (c *Clusters) classUsers(ctx context.Context, inc Incarnation) (map[string]string, error) {
	users := map[string]string{}
	add := func(cluster *clusterv1.Cluster) {
		class := cluster.GetClassKey()
		itself := cluster.Namespace == inc.Namespace && cluster.Name == inc.Name
		if class.Namespace == inc.Namespace && !itself {
			users[class.Name] = client.ObjectKeyFromObject(cluster).String()
		}
	}
	err := c.eachCluster(ctx, metav1.NamespaceAll, add)
	if apierrors.IsForbidden(err) {
		clear(users)
		err = c.eachCluster(ctx, inc.Namespace, add)
	}
	if err != nil {
		return nil, fmt.Errorf("list the Clusters that use a ClusterClass: %w", err)
	}
	return users, nil
}

// eachCluster calls each for all Clusters of a namespace, or of all namespaces.
func (c *Clusters) eachCluster(ctx context.Context, namespace string, each func(*clusterv1.Cluster)) error {
	for next := ""; ; {
		page := &clusterv1.ClusterList{}
		if err := c.Reader.List(ctx, page, client.InNamespace(namespace), client.Limit(listPage), client.Continue(next)); err != nil {
			return err
		}
		for i := range page.Items {
			each(&page.Items[i])
		}
		if next = page.Continue; next == "" {
			return nil
		}
	}
}

// Leftovers returns the Contents of an incarnation whose Cluster is gone. If another Cluster uses a
// ClusterClass among them, the item names it.
func (c *Clusters) Leftovers(ctx context.Context, inc Incarnation) ([]Item, error) {
	isClass := func(i Item) bool { return i.gvk.GroupKind() == classKind.GroupKind() }
	items, err := c.Contents(ctx, inc)
	if err != nil || !slices.ContainsFunc(items, isClass) {
		return items, err
	}
	users, err := c.classUsers(ctx, inc)
	if err != nil {
		return nil, err
	}
	for i := range items {
		if user := users[items[i].Name]; isClass(items[i]) && user != "" {
			items[i].InUse, items[i].Message = true, "Cluster "+user+" uses it"
		}
	}
	return items, nil
}

// classExists returns an error if the Cluster could not be recreated, because its ClusterClass does
// not exist.
func (c *Clusters) classExists(ctx context.Context, m *Manifests) error {
	if class := m.class(); class.Name != "" && !m.holds("ClusterClass", class.Name) {
		about := newMetadata(classKind)
		err := c.Reader.Get(ctx, class, about)
		if apierrors.IsNotFound(err) {
			return fault(m.cluster, "uses ClusterClass %s, which does not exist; apply the class first", class)
		}
		if err != nil && !apierrors.IsForbidden(err) {
			return fmt.Errorf("read ClusterClass %s: %w", class, err)
		}
	}
	return nil
}

var throwAway = regexp.MustCompile(`-drill-[0-9a-f]{6}$`)

// ThrowAway reports whether a Cluster has the name of a drill's cluster. Such a Cluster is deleted
// anyway.
func ThrowAway(name string) bool { return throwAway.MatchString(name) }
