package proof

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Cascade is what Cluster API, the garbage collector and Refloat would delete with one cluster.
type Cascade struct {
	*snapshot
	name string
	// cluster is nil if only leftovers exist, and manifests if they are unknown.
	cluster   *Object
	manifests *template.Manifests
	// created are the UIDs that the Cluster records; nil if it was handed over as a whole.
	created map[types.UID]bool

	deleted map[types.UID]*Object
	// referrers has, for each object that Cluster API deletes by a reference, the object with that
	// reference.
	referrers map[types.UID]*Object
}

// descendantKinds are deleted with the Cluster that they name, even before it owns them. Source:
// listDescendants in the Cluster controller of Cluster API v1.14.2.
var descendantKinds = []string{"MachineDeployment", "MachineSet", "MachinePool", "Machine"}

// CascadeOf returns what is deleted with the cluster of a name. m is its cluster path; nil if that is unknown. objects
// are those of its namespace, and kinds those of which none is missing among them.
func CascadeOf(name string, m *template.Manifests, kinds []schema.GroupVersionKind, objects []*Object) *Cascade {
	s := newSnapshot(kinds, objects)
	c := &Cascade{snapshot: s, name: name, manifests: m, deleted: map[types.UID]*Object{}, referrers: map[types.UID]*Object{}}
	if c.cluster = s.named(template.ClusterKind.Kind, name); c.cluster != nil {
		c.created = createdWith(c.cluster)
		c.delete(c.cluster)
	}
	inPath := map[[2]string]bool{}
	if m != nil {
		for _, src := range m.Others {
			inPath[[2]string{src.Object.GetKind(), src.Object.GetName()}] = true
		}
	}
	for _, o := range s.objects {
		descends := c.cluster != nil && o.Kind.Group == template.ClusterKind.Group &&
			slices.Contains(descendantKinds, o.Kind.Kind) && slices.Contains(o.clusters(), name)
		// Refloat ties the objects of the cluster path to the Cluster, and deletes what it abandoned.
		if descends || o.abandonedBy(name) || inPath[[2]string{o.Kind.Kind, o.Name}] {
			c.delete(o)
		}
	}
	return c
}

// delete adds an object and all that is deleted because of it.
func (c *Cascade) delete(o *Object) {
	if c.deleted[o.UID] != nil || c.classInUse(o) {
		return
	}
	c.deleted[o.UID] = o
	if o.Kind.Group == template.ClusterKind.Group {
		for _, ref := range template.PartsIn(o.Spec) {
			if part := c.named(ref.Kind, ref.Name); part != nil {
				c.referrers[part.UID] = o
				c.delete(part)
			}
		}
	}
	for _, dependent := range c.dependents[o.UID] {
		if c.orphaned(dependent) {
			c.delete(dependent)
		}
	}
}

// orphaned reports whether the garbage collector deletes an object, because none of its owners stays.
func (c *Cascade) orphaned(o *Object) bool {
	stays := func(ref metav1.OwnerReference) bool {
		if owner := c.owner(ref); owner != nil {
			return c.deleted[owner.UID] == nil && owner.DeletionTimestamp == nil
		}
		return !c.kinds[schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind()] // otherwise, it is gone
	}
	releases := func(ref metav1.OwnerReference) bool {
		if !Borrows(ref, o.Kind.Kind) {
			return false
		}
		owner := c.owner(ref)
		return owner != nil && owner.RefersTo(o.Kind.Kind, o.Name)
	}
	owners := slices.DeleteFunc(slices.Clone(o.OwnerReferences), releases)
	return len(owners) > 0 && !slices.ContainsFunc(owners, stays)
}

// owner returns the object that a reference names; nil if the snapshot does not have it.
func (c *Cascade) owner(ref metav1.OwnerReference) *Object {
	if o := c.deleted[ref.UID]; o != nil {
		return o
	}
	for _, o := range c.objects {
		if o.UID == ref.UID {
			return o
		}
	}
	return nil
}

// Borrows reports whether an owner releases the objects of a kind that its spec names, before it is gone.
func Borrows(owner metav1.OwnerReference, kind string) bool {
	return kind == "Secret" && template.BorrowsSecrets(owner.Kind)
}

// classInUse reports whether o is the ClusterClass of another Cluster. Cluster API refuses to delete it.
func (c *Cascade) classInUse(o *Object) bool {
	return o.Kind == template.ClassKind.GroupKind() && slices.ContainsFunc(c.objects, func(other *Object) bool {
		return other.Kind == template.ClusterKind && other.Name != c.name && other.RefersTo(o.Kind.Kind, o.Name)
	})
}

// pathOf returns the manifest from which Refloat would create an object again; nil if there is none.
func (c *Cascade) pathOf(o *Object) *template.Source {
	if c.manifests == nil {
		return nil
	}
	for _, src := range slices.Concat(c.manifests.Others, c.manifests.Shared) {
		if template.KeyOf(src.Object) == (template.Key{GroupKind: o.Kind, Name: o.Name}) && c.manifests.MayCreate(src.Object) {
			return &src
		}
	}
	return nil
}
