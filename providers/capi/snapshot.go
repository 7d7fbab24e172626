package capi

import (
	"context"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
)

var clusterKind = clusterv1.GroupVersion.WithKind(clusterv1.ClusterKind).GroupKind()

// object is a live object on the management cluster.
type object struct {
	kind schema.GroupKind
	metav1.ObjectMeta
	// spec is nil unless the kind is one of Cluster API or of a provider.
	spec map[string]any
	// references are those in spec.
	references []reference
}

// external reports whether Refloat never creates objects of this kind.
func (o *object) external() bool { return o.kind.Group != "" && !inClusterAPI(o.kind.Group) }

func (o *object) String() string { return o.kind.Kind + " " + o.Namespace + "/" + o.Name }

func (o *object) name() objectName { return nameOf(o.kind.Kind, o.Name) }

// resource returns the kind as kubectl takes it.
func (o *object) resource() string { return strings.ToLower(o.kind.String()) }

// adopted reports whether a user allowed Refloat to delete this object.
func (o *object) adopted() bool { return o.Annotations[keys.AnnotationAdopt] == string(o.UID) }

// createdFor reports whether the object says that Refloat created it for a cluster. That counts only
// where no Cluster lists it.
func (o *object) createdFor(cluster string) bool {
	return o.kind != clusterKind && o.Annotations[keys.AnnotationRun] != "" && o.Labels[keys.LabelCluster] == cluster
}

// abandonedBy reports whether Refloat created the object for a cluster, and nothing owns it.
func (o *object) abandonedBy(cluster string) bool {
	return o.createdFor(cluster) && len(o.OwnerReferences) == 0
}

// clusters returns the names of the Clusters to which the object says that it belongs. Providers use
// spec.clusterName for names in their clouds, too, so it counts only for Cluster API's own kinds.
func (o *object) clusters() []string {
	if o.kind == clusterKind {
		return []string{o.Name}
	}
	names := []string{o.Labels[keys.LabelCluster], o.Labels[clusterv1.ClusterNameLabel], ""}
	if o.kind.Group == clusterKind.Group {
		names[2] = text(o.spec["clusterName"])
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// snapshot has the objects of one namespace that a deletion can reach.
type snapshot struct {
	objects []*object
	// kinds are those of which it has all objects.
	kinds      map[schema.GroupKind]bool
	byUID      map[types.UID]*object
	byName     map[objectName]*object
	dependents map[types.UID][]*object
}

func newSnapshot(kinds []schema.GroupVersionKind, objects []*object) *snapshot {
	s := &snapshot{
		objects: objects, kinds: map[schema.GroupKind]bool{},
		byUID:      make(map[types.UID]*object, len(objects)),
		byName:     make(map[objectName]*object, len(objects)),
		dependents: make(map[types.UID][]*object, len(objects)),
	}
	for _, kind := range kinds {
		s.kinds[kind.GroupKind()] = true
	}
	for _, o := range objects {
		s.byUID[o.UID] = o
		if !o.external() {
			s.byName[o.name()] = o
		}
		for _, ref := range o.OwnerReferences {
			s.dependents[ref.UID] = append(s.dependents[ref.UID], o)
		}
	}
	return s
}

// snapshot reads the current objects of a namespace.
func (c *Clusters) snapshot(ctx context.Context, namespace string, m *Manifests) (*snapshot, error) {
	kinds, err := c.kinds(ctx)
	if err != nil {
		return nil, err
	}
	if !hasKind(kinds, clusterKind) {
		kinds = append(kinds, c.clusterGVK())
	}
	lists := make([][]*object, len(kinds)+1)
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listsAtOnce)
	for i, gvk := range kinds {
		group.Go(func() (err error) {
			// Of kinds outside of Cluster API, such as Secrets, it reads only the metadata.
			lists[i], err = c.listShared(ctx, c.lister(), query{kind: gvk, namespace: namespace, specs: inClusterAPI(gvk.Group)})
			return err
		})
	}
	if m != nil {
		group.Go(func() (err error) {
			lists[len(kinds)], err = c.externalObjects(ctx, m, kinds)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return newSnapshot(kinds, slices.Concat(lists...)), nil
}

func objectOf(u *unstructured.Unstructured) *object {
	spec := nested.Map(u.Object, "spec")
	return &object{kind: u.GroupVersionKind().GroupKind(), spec: spec, references: referencesIn(spec), ObjectMeta: metav1.ObjectMeta{
		Namespace: u.GetNamespace(), Name: u.GetName(), UID: u.GetUID(), ResourceVersion: u.GetResourceVersion(),
		CreationTimestamp: u.GetCreationTimestamp(), DeletionTimestamp: u.GetDeletionTimestamp(),
		Labels: u.GetLabels(), Annotations: u.GetAnnotations(), OwnerReferences: u.GetOwnerReferences(),
	}}
}

// externalObjects returns the shared objects of the cluster path that are of other kinds than the
// listed ones, as far as Refloat may read them.
func (c *Clusters) externalObjects(ctx context.Context, m *Manifests, listed []schema.GroupVersionKind) (objects []*object, err error) {
	for _, src := range m.shared {
		kind := keyOf(src.Object).GroupKind
		if clusterScoped(src.Object) || hasKind(listed, kind) || slices.Contains(known.released, kind.String()) {
			continue
		}
		live, err := c.sharedObject(ctx, m, src)
		if err != nil && !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err) {
			return nil, err
		}
		if live != nil && live.Namespace == m.Namespace {
			objects = append(objects, &object{kind: kind, ObjectMeta: live.ObjectMeta})
		}
	}
	return objects, nil
}

func hasKind(kinds []schema.GroupVersionKind, kind schema.GroupKind) bool {
	return slices.ContainsFunc(kinds, func(gvk schema.GroupVersionKind) bool { return gvk.GroupKind() == kind })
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
