package capi

import (
	"cmp"
	"context"
	"encoding/json"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/conversion"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	clusterv1beta1 "sigs.k8s.io/cluster-api/api/core/v1beta1" //nolint:staticcheck // the only version of Cluster API 1.10
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi/template"
)

// servedVersion returns v1beta1 if the management cluster serves no newer version of Clusters, as
// with Cluster API 1.10. Otherwise it returns v1beta2.
func servedVersion(mapper meta.RESTMapper) schema.GroupVersion {
	if _, err := mapper.RESTMapping(template.ClusterKind, clusterv1.GroupVersion.Version); meta.IsNoMatchError(err) {
		if _, err := mapper.RESTMapping(template.ClusterKind, clusterv1beta1.GroupVersion.Version); err == nil {
			return clusterv1beta1.GroupVersion
		}
	}
	return clusterv1.GroupVersion
}

// clusterGVK returns the kind of Clusters in the version that is served.
func (c *Catalog) clusterGVK() schema.GroupVersionKind {
	return servedVersion(c.client.RESTMapper()).WithKind(clusterv1.ClusterKind)
}

// ClusterMetadata returns an object to watch or cache Clusters in a version that is served.
func ClusterMetadata(mapper meta.RESTMapper) *metav1.PartialObjectMetadata {
	return newMetadata(servedVersion(mapper).WithKind(clusterv1.ClusterKind))
}

// AnyVersion returns a client that reads, patches and deletes the v1beta2 types of Clusters also if
// the management cluster serves only v1beta1. Patches may change only metadata, spec.paused and
// status.conditions.
func AnyVersion(c client.Client) client.WithWatch { return &anyVersion{Client: c} }

type anyVersion struct {
	client.Client
	// old saves a discovery request per call. After an upgrade, v1beta1 is still served.
	old atomic.Bool
}

// asOld returns an empty v1beta1 object to use in place of o; nil if o itself can be used.
func (a *anyVersion) asOld(o runtime.Object) *unstructured.Unstructured {
	gvk, err := a.GroupVersionKindFor(o)
	if _, manifest := o.(runtime.Unstructured); manifest || err != nil || gvk.GroupVersion() != clusterv1.GroupVersion {
		return nil
	}
	if !a.old.Load() && servedVersion(a.RESTMapper()) == clusterv1.GroupVersion {
		return nil
	}
	a.old.Store(true)
	u := newUnstructured(clusterv1beta1.GroupVersion.WithKind(gvk.Kind))
	if named, ok := o.(client.Object); ok {
		u.SetNamespace(named.GetNamespace())
		u.SetName(named.GetName())
	}
	return u
}

// convert writes a v1beta1 answer into the caller's object, unless the request failed.
func convert(err error, from runtime.Unstructured, into runtime.Object) error {
	if err != nil {
		return err
	}
	switch into := into.(type) {
	case *clusterv1.Cluster:
		return convertWith(from, into, convertCluster)
	case *clusterv1.ClusterList:
		return convertWith(from, into, convertClusters)
	case *clusterv1.ClusterClass:
		return convertWith(from, into, clusterv1beta1.Convert_v1beta1_ClusterClass_To_v1beta2_ClusterClass)
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(from.UnstructuredContent(), into) // only metadata
}

// convertCluster adds two fields that Cluster API converts only in its webhook.
func convertCluster(old *clusterv1beta1.Cluster, into *clusterv1.Cluster, scope conversion.Scope) error {
	err := clusterv1beta1.Convert_v1beta1_Cluster_To_v1beta2_Cluster(old, into, scope)
	into.Status.Initialization.InfrastructureProvisioned = &old.Status.InfrastructureReady
	// With kubeadm, controlPlaneReady needs a ready node, which may need the workloads.
	into.Status.Initialization.ControlPlaneInitialized = new(old.Status.ControlPlaneReady ||
		meta.IsStatusConditionTrue(into.Status.Conditions, clusterv1.ClusterControlPlaneInitializedCondition))
	return err
}

func convertClusters(old *clusterv1beta1.ClusterList, into *clusterv1.ClusterList, scope conversion.Scope) (err error) {
	into.ListMeta, into.Items = old.ListMeta, make([]clusterv1.Cluster, len(old.Items))
	for i := range old.Items {
		err = cmp.Or(err, convertCluster(&old.Items[i], &into.Items[i], scope))
	}
	return err
}

func convertWith[Old, New any](from runtime.Unstructured, into *New, with func(*Old, *New, conversion.Scope) error) error {
	old := new(Old)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(from.UnstructuredContent(), old); err != nil {
		return err
	}
	return with(old, into, nil)
}

// Get implements client.Client.
func (a *anyVersion) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if old := a.asOld(o); old != nil {
		return convert(a.Client.Get(ctx, key, old, options...), old, o)
	}
	return a.Client.Get(ctx, key, o, options...)
}

// List implements client.Client.
func (a *anyVersion) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if old := a.asOld(list); old != nil {
		page := &unstructured.UnstructuredList{Object: old.Object}
		return convert(a.Client.List(ctx, page, options...), page, list)
	}
	return a.Client.List(ctx, list, options...)
}

// Watch implements client.WithWatch, if the wrapped client does. It converts nothing.
func (a *anyVersion) Watch(ctx context.Context, list client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
	if watcher, watches := a.Client.(client.WithWatch); watches {
		return watcher.Watch(ctx, list, options...)
	}
	return nil, errNoWatch
}

// Delete implements client.Client.
func (a *anyVersion) Delete(ctx context.Context, o client.Object, options ...client.DeleteOption) error {
	if old := a.asOld(o); old != nil {
		o = old
	}
	return a.Client.Delete(ctx, o, options...)
}

// Patch implements client.Client.
func (a *anyVersion) Patch(ctx context.Context, o client.Object, patch client.Patch, options ...client.PatchOption) error {
	old := a.asOld(o)
	if old == nil {
		return a.Client.Patch(ctx, o, patch, options...)
	}
	data, err := patch.Data(o)
	if err != nil {
		return err
	}
	return convert(a.Client.Patch(ctx, old, client.RawPatch(patch.Type(), data), options...), old, o)
}

// Status implements client.Client.
func (a *anyVersion) Status() client.SubResourceWriter { return anyStatus{a.Client.Status(), a} }

type anyStatus struct {
	client.SubResourceWriter
	of *anyVersion
}

// Patch writes the conditions of a Cluster to the field in which v1beta1 has them.
func (s anyStatus) Patch(ctx context.Context, o client.Object, patch client.Patch, options ...client.SubResourcePatchOption) error {
	cluster, ok := o.(*clusterv1.Cluster)
	old := s.of.asOld(o)
	if !ok || old == nil {
		return s.SubResourceWriter.Patch(ctx, o, patch, options...)
	}
	data, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"resourceVersion": cluster.ResourceVersion},
		"status":   map[string]any{"v1beta2": map[string]any{"conditions": cluster.Status.Conditions}},
	})
	if err != nil {
		return err
	}
	return convert(s.SubResourceWriter.Patch(ctx, old, client.RawPatch(types.MergePatchType, data), options...), old, o)
}
