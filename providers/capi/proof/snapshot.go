package proof

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Object is a live object on the management cluster.
type Object struct {
	Kind schema.GroupKind
	metav1.ObjectMeta
	// Spec is nil unless the kind is one of Cluster API or of a provider.
	Spec map[string]any
	// references are those in Spec.
	references []template.Reference
}

// external reports whether Refloat never creates objects of this kind.
func (o *Object) external() bool { return o.Kind.Group != "" && !template.InClusterAPI(o.Kind.Group) }

func (o *Object) String() string { return o.Kind.Kind + " " + o.Namespace + "/" + o.Name }

func (o *Object) name() template.ObjectName { return template.NameOf(o.Kind.Kind, o.Name) }

// RefersTo reports whether the spec names another object.
func (o *Object) RefersTo(kind, name string) bool {
	return slices.ContainsFunc(o.references, func(ref template.Reference) bool { return ref.ObjectName == template.NameOf(kind, name) })
}

// resource returns the kind as kubectl takes it.
func (o *Object) resource() string { return strings.ToLower(o.Kind.String()) }

// adopted reports whether a user allowed Refloat to delete this object.
func (o *Object) adopted() bool { return o.Annotations[keys.AnnotationAdopt] == string(o.UID) }

// createdFor reports whether the object says that Refloat created it for a cluster. That counts only
// where no Cluster lists it.
func (o *Object) createdFor(cluster string) bool {
	return o.Kind != template.ClusterKind && o.Annotations[keys.AnnotationRun] != "" && o.Labels[keys.LabelCluster] == cluster
}

// abandonedBy reports whether Refloat created the object for a cluster, and nothing owns it.
func (o *Object) abandonedBy(cluster string) bool {
	return o.createdFor(cluster) && len(o.OwnerReferences) == 0
}

// clusters returns the names of the Clusters to which the object says that it belongs. Providers use
// spec.clusterName for names in their clouds, too, so it counts only for Cluster API's own kinds.
func (o *Object) clusters() []string {
	if o.Kind == template.ClusterKind {
		return []string{o.Name}
	}
	names := []string{o.Labels[keys.LabelCluster], o.Labels[clusterv1.ClusterNameLabel], ""}
	if o.Kind.Group == template.ClusterKind.Group {
		names[2] = nested.String(o.Spec, "clusterName")
	}
	return text.Without(names, "")
}

// snapshot has the objects of one namespace that a deletion can reach.
type snapshot struct {
	objects []*Object
	// kinds are those of which it has all objects.
	kinds      map[schema.GroupKind]bool
	dependents map[types.UID][]*Object
}

func newSnapshot(kinds []schema.GroupVersionKind, objects []*Object) *snapshot {
	s := &snapshot{objects: objects, kinds: map[schema.GroupKind]bool{}, dependents: map[types.UID][]*Object{}}
	for _, kind := range kinds {
		s.kinds[kind.GroupKind()] = true
	}
	for _, o := range objects {
		for _, ref := range o.OwnerReferences {
			s.dependents[ref.UID] = append(s.dependents[ref.UID], o)
		}
	}
	return s
}

// named returns an object that is not external; nil if there is none. A proof asks for a few among the objects of
// all clusters, so a search is cheaper than an index.
func (s *snapshot) named(kind, name string) *Object {
	for _, o := range slices.Backward(s.objects) {
		if o.Name == name && strings.EqualFold(o.Kind.Kind, kind) && !o.external() {
			return o
		}
	}
	return nil
}

// ObjectOf returns an object with its spec.
func ObjectOf(u *unstructured.Unstructured) *Object {
	spec := nested.Map(u.Object, "spec")
	return &Object{Kind: u.GroupVersionKind().GroupKind(), Spec: spec, references: template.ReferencesIn(spec),
		Namespace: u.GetNamespace(), Name: u.GetName(), UID: u.GetUID(), ResourceVersion: u.GetResourceVersion(),
		CreationTimestamp: u.GetCreationTimestamp(), DeletionTimestamp: u.GetDeletionTimestamp(),
		Labels: u.GetLabels(), Annotations: u.GetAnnotations(), OwnerReferences: u.GetOwnerReferences()}
}
