package order

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
)

// set contains the rendered objects with indexes.
type set struct {
	*index.Index
	units    *units
	products *generated.Index
	// copies contains, for each unit, the items that it also renders but that belong to another
	// unit.
	copies map[string][]int
	// leftOut objects are never written.
	leftOut  []manifests.Object
	warnings []string
	// poolKinds are the kinds of the items that create nodes.
	poolKinds []schema.GroupKind
	// forNodes are the workloads that make nodes usable.
	forNodes []*index.Workload
}

// newSet sorts the objects by rank and ID, so that the result does not depend on the input
// order.
func newSet(objects []manifests.Object, known *units) (*set, manifests.Problems) {
	s := &set{
		Index:    index.New(),
		units:    known,
		products: generated.Of(objects, known.list),
		copies:   map[string][]int{},
	}
	sorted := make([]*index.Item, 0, len(objects))
	for _, o := range objects {
		switch {
		case o.Unstructured == nil:
		case o.NeverWritten():
			s.leftOut = append(s.leftOut, o)
		default:
			sorted = append(sorted, index.NewItem(manifests.Named(o)))
		}
	}
	slices.SortStableFunc(sorted, s.compareItems)
	slices.SortStableFunc(s.leftOut, func(a, b manifests.Object) int { return a.ID().Compare(b.ID()) })
	var faults manifests.Problems
	for _, it := range sorted {
		switch first := s.Get(it.ID); {
		case first == nil:
			if gk := it.ID.GroupKind(); s.OfKind(gk) == nil && it.Facts().NodeLabel != "" {
				s.poolKinds = append(s.poolKinds, gk)
			}
			s.Add(it)
		case reflect.DeepEqual(first.Raw, it.Raw):
			s.warnings = append(s.warnings, fmt.Sprintf("%s is defined twice with the same content: in %s and %s", it.ID, first.Origin, it.Origin))
			if unit := it.Origin.Unit; unit != first.Origin.Unit {
				s.copies[unit] = append(s.copies[unit], first.At)
			}
		default:
			faults = append(faults, problemf(manifests.OrderFault, "%s is defined twice with different content: in %s and %s. Keep one of them",
				it.ID, first.Origin, it.Origin))
		}
	}
	s.forNodes = slices.DeleteFunc(slices.Clone(s.Workloads), func(w *index.Workload) bool { return !enablesNodes(w) })
	return s, faults
}

// compareItems sorts identical objects by unit. The object of the earlier unit comes first and
// is kept.
func (s *set) compareItems(a, b *index.Item) int {
	return cmp.Or(cmp.Compare(rank(a.ID.GroupKind()), rank(b.ID.GroupKind())), a.ID.Compare(b.ID),
		cmp.Compare(s.units.rank(a.Origin.Unit), s.units.rank(b.Origin.Unit)),
		cmp.Compare(a.Origin.Unit, b.Origin.Unit), cmp.Compare(a.Origin.File, b.Origin.File), cmp.Compare(a.Origin.Line, b.Origin.Line))
}

// at returns the position of an object that was found; otherwise -1.
func (s *set) at(id manifests.ID, _ bool) int {
	i, _ := s.Position(id)
	return i
}

// find returns the position of an object, or -1 if it is not in the set.
func (s *set) find(gk schema.GroupKind, namespace, name string) int {
	return s.at(manifests.NewID(gk, namespace, name), true)
}

// positions returns the nodes of items.
func positions(items []*index.Item) (nodes []int) {
	for _, it := range items {
		nodes = append(nodes, it.At)
	}
	return nodes
}

// podPositions is like positions for workloads.
func podPositions(workloads []*index.Workload) (nodes []int) {
	for _, w := range workloads {
		nodes = append(nodes, w.At)
	}
	return nodes
}
