package capi

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// AddOns returns the objects that ClusterResourceSets applied to a cluster, and that they will apply
// to the next one, which has the manifests m. Resources that are missing, invalid or forbidden add nothing.
func (c *Catalog) AddOns(ctx context.Context, inc Incarnation, m *template.Manifests) (objects []*unstructured.Unstructured, err error) {
	read := func(apiVersion, kind, name string) map[string]any {
		if at := m.IndexOf(kind, name); at >= 0 {
			return m.Others[at].Object.Object
		}
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": apiVersion, "kind": kind}}
		failed := c.reader.Get(ctx, client.ObjectKey{Namespace: inc.Namespace, Name: name}, u)
		if client.IgnoreNotFound(failed) != nil && !meta.IsNoMatchError(failed) && !apierrors.IsForbidden(failed) {
			err = fmt.Errorf("read %s %s/%s: %w", kind, inc.Namespace, name, failed)
		}
		if u.GetLabels()[keys.LabelCluster] != "" {
			return nil // it is deleted with this or another cluster, and is not in the cluster path
		}
		return u.Object
	}
	// From 1.14.3, Cluster API labels each Cluster with its name. Only the live one shows whether it does.
	live := ClusterMetadata(c.client.RESTMapper())
	clusterKey := client.ObjectKey{Namespace: inc.Namespace, Name: inc.Name}
	if err := c.reader.Get(ctx, clusterKey, live); client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("read Cluster %s/%s: %w", inc.Namespace, inc.Name, err)
	}
	named := live.Labels[clusterv1.ClusterNameLabel] == inc.Name
	version := "addons." + servedVersion(c.client.RESTMapper()).String()
	for _, binding := range nested.Maps(read(version, template.ResourceSetKind+"Binding", inc.Name), "spec", "bindings") {
		for _, ref := range m.ResourcesOf(read(version, template.ResourceSetKind, nested.String(binding, "clusterResourceSetName")), named) {
			objects = append(objects, template.AddOnObjects(ref.Kind, read("v1", ref.Kind, ref.Name))...)
		}
	}
	return objects, err
}

// helmReleases returns the HelmReleaseProxies for the name of a cluster. There are none without the Helm add-on provider.
func (c *Catalog) helmReleases(ctx context.Context, inc Incarnation) ([]unstructured.Unstructured, error) {
	kinds, err := c.kinds(ctx)
	at := slices.IndexFunc(kinds, func(kind schema.GroupVersionKind) bool { return kind.Kind == "HelmReleaseProxy" })
	if at < 0 {
		return nil, err
	}
	var proxies unstructured.UnstructuredList
	proxies.SetGroupVersionKind(kinds[at].GroupVersion().WithKind("HelmReleaseProxyList"))
	ofCluster := client.MatchingLabels{clusterv1.ClusterNameLabel: inc.Name}
	if err := c.lister.List(ctx, &proxies, client.InNamespace(inc.Namespace), ofCluster); err != nil {
		return nil, fmt.Errorf("list HelmReleaseProxies: %w", err)
	}
	return proxies.Items, nil
}

// AddOnsInstalled returns an error that names a chart which the Helm add-on provider has yet to install in a cluster. The
// provider sometimes creates two proxies for one release, so one that is ready is enough.
func (c *Catalog) AddOnsInstalled(ctx context.Context, inc Incarnation) error {
	proxies, err := c.helmReleases(ctx, inc)
	releaseOf := func(proxy unstructured.Unstructured) string {
		return proxy.GetLabels()["helmreleaseproxy.addons.cluster.x-k8s.io/helmchartproxy-name"]
	}
	isReady := func(proxy unstructured.Unstructured) bool {
		return conditionsOf(&proxy)["Ready"].Status == metav1.ConditionTrue
	}
	proxies = slices.DeleteFunc(proxies, func(proxy unstructured.Unstructured) bool { return proxy.GetDeletionTimestamp() != nil })
	for _, same := range words.Group(proxies, releaseOf) {
		if !slices.ContainsFunc(same, isReady) {
			return fmt.Errorf("the add-on of %s is not installed yet; see its conditions", describe(&same[0]))
		}
	}
	return err
}

// addOnsReturn returns a RefusedError if a record that an add-on is installed would outlive the cluster. The Helm add-on
// provider 0.6.4 keeps the HelmReleaseProxy of InstallOnce, and finds it by the name of the next cluster.
func (c *Checks) addOnsReturn(ctx context.Context, line *lineage, m *template.Manifests) error {
	proxies, err := c.catalog.helmReleases(ctx, line.inc)
	if err != nil {
		return err
	}
	for _, proxy := range proxies {
		goes, err := line.allGo(ctx, proxy.GetOwnerReferences(), 0)
		if err != nil {
			return err
		}
		adopted := slices.ContainsFunc(proxy.GetOwnerReferences(), func(o metav1.OwnerReference) bool { return m.IndexOf(o.Kind, o.Name) >= 0 })
		if !goes && !adopted && nested.String(proxy.Object, "spec", "reconcileStrategy") == "InstallOnce" {
			return refusedf(v1beta1.ReasonUnrecoverable, "%s outlives Cluster %s, so the next one would never get its chart. "+
				"Delete its HelmChartProxy, and create it again with reconcileStrategy: Continuous", describe(&proxy), line.inc)
		}
	}
	return nil
}
