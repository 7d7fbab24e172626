package capi

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

// cascade is what Cluster API, the garbage collector and Refloat would delete with one cluster.
type cascade struct {
	*snapshot
	name string
	// cluster is nil if only leftovers exist, and manifests if they are unknown.
	cluster   *object
	manifests *Manifests
	// created are the UIDs that the Cluster records; nil if it was handed over as a whole.
	created map[types.UID]bool

	deleted map[types.UID]*object
	// referrers has, for each object that Cluster API deletes by a reference, the object with that
	// reference.
	referrers map[types.UID]*object
}

// descendantKinds are deleted with the Cluster that they name, even before it owns them. Source:
// listDescendants in the Cluster controller of Cluster API v1.14.2.
var descendantKinds = []string{"MachineDeployment", "MachineSet", "MachinePool", "Machine"}

func (s *snapshot) cascade(name string, m *Manifests) *cascade {
	c := &cascade{snapshot: s, name: name, manifests: m, deleted: map[types.UID]*object{}, referrers: map[types.UID]*object{}}
	if c.cluster = s.byName[nameOf(clusterKind.Kind, name)]; c.cluster != nil {
		c.created = createdWith(c.cluster)
		c.delete(c.cluster)
	}
	inPath := map[[2]string]bool{}
	if m != nil {
		for _, src := range m.others {
			inPath[[2]string{src.Object.GetKind(), src.Object.GetName()}] = true
		}
	}
	for _, o := range s.objects {
		descends := c.cluster != nil && o.kind.Group == clusterKind.Group &&
			slices.Contains(descendantKinds, o.kind.Kind) && slices.Contains(o.clusters(), name)
		// Refloat ties the objects of the cluster path to the Cluster, and deletes what it abandoned.
		if descends || o.abandonedBy(name) || inPath[[2]string{o.kind.Kind, o.Name}] {
			c.delete(o)
		}
	}
	return c
}

// delete adds an object and all that is deleted because of it.
func (c *cascade) delete(o *object) {
	if c.deleted[o.UID] != nil || c.classInUse(o) {
		return
	}
	c.deleted[o.UID] = o
	if o.kind.Group == clusterKind.Group {
		for _, ref := range partsIn(o.spec) {
			if part := c.byName[nameOf(ref.kind, ref.name)]; part != nil {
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
func (c *cascade) orphaned(o *object) bool {
	stays := func(ref metav1.OwnerReference) bool {
		if owner := c.byUID[ref.UID]; owner != nil {
			return c.deleted[owner.UID] == nil && owner.DeletionTimestamp == nil
		}
		return !c.kinds[schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind()] // otherwise, it is gone
	}
	releases := func(ref metav1.OwnerReference) bool {
		owner := c.byUID[ref.UID]
		return borrows(ref, o.kind.Kind) && owner != nil &&
			slices.ContainsFunc(owner.references, func(r reference) bool { return r.objectName == o.name() })
	}
	owners := slices.DeleteFunc(slices.Clone(o.OwnerReferences), releases)
	return len(owners) > 0 && !slices.ContainsFunc(owners, stays)
}

// borrows reports whether an owner releases the objects of a kind that its spec names, before it is gone.
func borrows(owner metav1.OwnerReference, kind string) bool {
	return kind == "Secret" && slices.Contains(known.borrowers, owner.Kind)
}

// classInUse reports whether o is the ClusterClass of another Cluster. Cluster API refuses to delete it.
func (c *cascade) classInUse(o *object) bool {
	return o.kind == classKind.GroupKind() && slices.ContainsFunc(c.objects, func(other *object) bool {
		return other.kind == clusterKind && other.Name != c.name &&
			slices.ContainsFunc(other.references, func(ref reference) bool { return ref.objectName == o.name() })
	})
}

// pathOf returns the manifest from which Refloat would create an object again; nil if there is none.
func (c *cascade) pathOf(o *object) *Source {
	if c.manifests == nil {
		return nil
	}
	for _, src := range slices.Concat(c.manifests.others, c.manifests.shared) {
		if keyOf(src.Object) == (objectKey{o.kind, o.Name}) && c.manifests.mayCreate(src.Object) {
			return &src
		}
	}
	return nil
}
