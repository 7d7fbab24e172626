package capi

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Catalog finds the objects on a management cluster that belong to its clusters. It changes nothing.
type Catalog struct {
	// client only knows which kinds exist.
	client interface{ RESTMapper() meta.RESTMapper }
	reader client.Reader
	// lister lists the objects of clusters. It is the Destroyer if there is one, because only that may list Secrets.
	lister      client.Reader
	clock       clock.PassiveClock
	shared      *SharedReads
	lowPriority bool
	// elsewhere is true unless Refloat runs on this management cluster.
	elsewhere bool
}

// liveObjects returns the objects of Cluster API that exist for manifests. One that does not exist has only its kind.
func (c *Catalog) liveObjects(ctx context.Context, namespace string, manifests []template.Source) (found []template.Source, _ error) {
	for _, src := range manifests {
		if !template.InClusterAPI(src.Object.GroupVersionKind().Group) {
			continue
		}
		live := newUnstructured(src.Object.GroupVersionKind())
		err := c.reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: src.Object.GetName()}, live)
		unread := apierrors.IsNotFound(err) || meta.IsNoMatchError(err) || apierrors.IsForbidden(err) && template.IsShared(src.Object)
		if err != nil && !unread {
			return nil, fmt.Errorf("read %s: %w", describe(src.Object), err)
		}
		found = append(found, template.Source{Object: live})
	}
	return found, nil
}

// readLive returns liveObjects for the manifests of one namespace.
func (c *Catalog) readLive(ctx context.Context, namespace string) template.ReadLive {
	return func(manifests []template.Source) ([]template.Source, error) {
		return c.liveObjects(ctx, namespace, manifests)
	}
}

// kinds lists the namespaced kinds that Contents reads.
func (c *Catalog) kinds(ctx context.Context) ([]schema.GroupVersionKind, error) {
	defined, err := c.definedKinds(ctx, func(definition, group string) bool {
		return template.InClusterAPI(group) || template.IsClusterOwned(definition)
	})
	if err != nil {
		return nil, err
	}
	core := []schema.GroupVersionKind{corev1.SchemeGroupVersion.WithKind("Secret"), corev1.SchemeGroupVersion.WithKind("ConfigMap")}
	return append(core, defined...), nil
}

// definedKinds returns the namespaced kinds of the wanted CRDs. With an error, it returns those that it could look up.
func (c *Catalog) definedKinds(ctx context.Context, wanted func(definition, group string) bool) ([]schema.GroupVersionKind, error) {
	definitions := &metav1.PartialObjectMetadataList{}
	definitions.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	if err := c.lister.List(ctx, definitions); err != nil {
		return nil, fmt.Errorf("list CustomResourceDefinitions: %w", err)
	}
	var kinds []schema.GroupVersionKind
	var failed error
	for _, definition := range definitions.Items {
		if _, group, _ := strings.Cut(definition.Name, "."); !wanted(definition.Name, group) {
			continue
		}
		mapping, err := c.mappingOf(ctx, definition.Name)
		if err != nil {
			failed = cmp.Or(failed, fmt.Errorf("look up %s: %w", definition.Name, err))
		} else if mapping != nil && mapping.Scope.Name() == meta.RESTScopeNameNamespace {
			kinds = append(kinds, mapping.GroupVersionKind)
		}
	}
	return kinds, failed
}

// mappingOf returns the kind and the scope of a CRD; nil if it is gone, or serves nothing.
func (c *Catalog) mappingOf(ctx context.Context, definition string) (*meta.RESTMapping, error) {
	mapper := c.client.RESTMapper()
	gvk, err := mapper.KindFor(schema.ParseGroupResource(definition).WithVersion(""))
	if meta.IsNoMatchError(err) { // the mapper discovers a new version of a known API group only if it is asked for that version
		gvk, err = c.definedBy(ctx, definition)
	}
	if err != nil || gvk.Empty() {
		return nil, err
	}
	return mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
}

// definedBy returns the kind of a CRD in a version that it serves. It is empty if the CRD is gone, or serves nothing.
func (c *Catalog) definedBy(ctx context.Context, name string) (gvk schema.GroupVersionKind, _ error) {
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinitionList"))
	if err := c.lister.List(ctx, &list, client.MatchingFields{"metadata.name": name}); err != nil || len(list.Items) == 0 {
		return gvk, err
	}
	var crd apiextensionsv1.CustomResourceDefinition
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(list.Items[0].Object, &crd)
	for _, version := range crd.Spec.Versions {
		if version.Served && apihelpers.IsCRDConditionTrue(&crd, apiextensionsv1.Established) {
			gvk = schema.GroupVersionKind{Group: crd.Spec.Group, Version: version.Name, Kind: crd.Spec.Names.Kind}
		}
	}
	return gvk, err
}

func (c *Catalog) clusterNamed(inc Incarnation) *unstructured.Unstructured {
	u := newUnstructured(c.clusterGVK())
	u.SetNamespace(inc.Namespace)
	u.SetName(inc.Name)
	return u
}

// eachCluster calls each for all Clusters of a namespace, or of all namespaces.
func (c *Catalog) eachCluster(ctx context.Context, namespace string, each func(*clusterv1.Cluster)) error {
	for next := ""; ; {
		page := &clusterv1.ClusterList{}
		if err := c.reader.List(ctx, page, client.InNamespace(namespace), client.Limit(listPage), client.Continue(next)); err != nil {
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

// OfPlan returns a Cluster of a namespace that names a plan and is not that of a drill; nil if there is none.
func (c *Catalog) OfPlan(ctx context.Context, namespace, plan string) (*Incarnation, error) {
	list, err := c.metadataOfKind(ctx, c.clusterGVK(), namespace)
	for _, o := range list {
		if o.Annotations[keys.AnnotationPlan] == plan && !template.ThrowAway(o.Name) && o.DeletionTimestamp == nil {
			return &Incarnation{Namespace: namespace, Name: o.Name, UID: o.UID}, nil
		}
	}
	return nil, err
}

// APIHosts returns the hosts of the API servers of at most limit clusters in a namespace.
// It leaves out clusters that are being deleted, because a new one can get their addresses.
func (c *Catalog) APIHosts(ctx context.Context, namespace string, limit int64) (hosts []string, err error) {
	var all clusterv1.ClusterList
	if err := c.reader.List(ctx, &all, client.InNamespace(namespace), client.Limit(limit)); err != nil {
		return nil, fmt.Errorf("list the Clusters in namespace %s: %w", namespace, err)
	}
	for _, cluster := range all.Items {
		if host := cluster.Spec.ControlPlaneEndpoint.Host; host != "" && cluster.DeletionTimestamp == nil {
			hosts = append(hosts, host)
		}
	}
	return hosts, nil
}

// metadataOf reads the metadata of the live object for a manifest; nil if there is none.
func (c *Catalog) metadataOf(ctx context.Context, u *unstructured.Unstructured) (*metav1.PartialObjectMetadata, error) {
	live := newMetadata(u.GroupVersionKind())
	err := c.reader.Get(ctx, client.ObjectKeyFromObject(u), live)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("look for %s: %w", describe(u), err)
	}
	live.SetGroupVersionKind(u.GroupVersionKind())
	return live, nil
}

// sharedObject reads the metadata of a shared object, whose manifest may have no namespace; nil if
// there is none.
func (c *Catalog) sharedObject(ctx context.Context, m *template.Manifests, src template.Source) (*metav1.PartialObjectMetadata, error) {
	u := src.Object.DeepCopy()
	u.SetNamespace(cmp.Or(u.GetNamespace(), m.Namespace))
	return c.metadataOf(ctx, u)
}

func newUnstructured(gvk schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	return u
}

func newMetadata(gvk schema.GroupVersionKind) *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(gvk)
	return o
}
