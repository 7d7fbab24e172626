package capi

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// classesFree returns an error if a ClusterClass would be deleted with an incarnation although
// another Cluster uses it. Cluster API refuses to delete such a class, so the deletion would never
// end.
func (c *Checks) classesFree(ctx context.Context, line *lineage) error {
	inc := line.inc
	// Few clusters have a class of their own, and its users may be any of the Clusters.
	served := servedVersion(c.clusters.Client.RESTMapper()).WithKind(template.ClassKind.Kind)
	classes, err := c.catalog.metadataOfKind(ctx, served, inc.Namespace)
	isOwn := func(class *proof.Object) bool { return belongs(&class.ObjectMeta, template.ClassKind, inc, nil) }
	if err == nil && !slices.ContainsFunc(classes, isOwn) {
		return nil
	}
	users, err := c.catalog.classUsers(ctx, inc)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(users)) {
		class := newMetadata(template.ClassKind)
		err := c.clusters.Reader.Get(ctx, types.NamespacedName{Namespace: inc.Namespace, Name: name}, class)
		if apierrors.IsNotFound(err) || err == nil && !belongs(&class.ObjectMeta, template.ClassKind, inc, nil) {
			continue
		}
		if err != nil {
			return fmt.Errorf("read ClusterClass %s/%s: %w", inc.Namespace, name, err)
		}
		item := itemOf(class, template.ClassKind)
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
func (c *Catalog) classUsers(ctx context.Context, inc Incarnation) (map[string]string, error) {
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

// noClaimStays returns a RefusedError if a claim of a cluster's etcd has no owner, because the next cluster would find it.
func (c *Checks) noClaimStays(ctx context.Context, inc Incarnation) error {
	// An import reads as its user, who may lack the right. Entitled demands it of a run.
	lists, err := c.catalog.listAllowed(ctx, []schema.GroupVersionKind{claimKind}, inc.Namespace)
	for _, claim := range lists[0] {
		stays := len(claim.OwnerReferences) == 0 && claim.DeletionTimestamp == nil
		if stays && strings.Contains(claim.Name, "etcd") && template.IsLabeledFor(inc.Name, claim.Labels) {
			return refusedf(v1beta1.ReasonUnrecoverable, "PersistentVolumeClaim %s outlives Cluster %s, so the next one would start with "+
				"its data. Let the control plane delete its claims, or delete the claim if the Cluster is gone", claim.Name, inc)
		}
	}
	return err
}

// Leftovers returns the Contents of an incarnation whose Cluster is gone, and those of its Dependents that remain.
// If another Cluster uses a ClusterClass among them, the item names it.
func (c *Catalog) Leftovers(ctx context.Context, inc Incarnation, dependents Dependents) ([]Item, error) {
	isClass := func(i Item) bool { return i.gvk.GroupKind() == template.ClassKind.GroupKind() }
	items, err := c.Contents(ctx, inc)
	remaining, errRemaining := c.remaining(ctx, inc.Namespace, dependents)
	for _, item := range remaining {
		if !slices.ContainsFunc(items, func(i Item) bool { return i.UID == item.UID }) {
			items = append(items, item)
		}
	}
	if err := cmp.Or(err, errRemaining); err != nil || !slices.ContainsFunc(items, isClass) {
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
func (c *Checks) classExists(ctx context.Context, m *template.Manifests) error {
	if class := m.Class(); class.Name != "" && !m.Holds("ClusterClass", class.Name) {
		about := newMetadata(template.ClassKind)
		err := c.clusters.Reader.Get(ctx, class, about)
		if apierrors.IsNotFound(err) {
			return m.Cluster.Errorf("uses ClusterClass %s, which does not exist; apply the class first", class)
		}
		if err != nil && !apierrors.IsForbidden(err) {
			return fmt.Errorf("read ClusterClass %s: %w", class, err)
		}
	}
	return nil
}

// dataStoreExists returns an error if a control plane of Kamaji names a missing DataStore. Kamaji refuses only the
// TenantControlPlane, which no dry run creates.
func (c *Checks) dataStoreExists(ctx context.Context, m *template.Manifests) error {
	for _, src := range m.Others {
		name := nested.String(src.Object.Object, "spec", "dataStoreName")
		if src.Object.GetKind() != "KamajiControlPlane" || name == "" {
			continue
		}
		about := newMetadata(schema.GroupVersionKind{Group: "kamaji.clastix.io", Version: "v1alpha1", Kind: "DataStore"})
		switch err := c.clusters.Reader.Get(ctx, client.ObjectKey{Name: name}, about); {
		case apierrors.IsNotFound(err):
			return src.Errorf("spec.dataStoreName names DataStore %s, which does not exist; create it first", name)
		case err != nil && !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err):
			return fmt.Errorf("read DataStore %s: %w", name, err)
		}
	}
	return nil
}
