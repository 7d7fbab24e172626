package order

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
)

// item is an object with fields that are read repeatedly.
type item struct {
	manifests.Object
	id     manifests.ID
	gvk    schema.GroupVersionKind
	labels map[string]string
}

// where returns the name of the object and its place in the repository.
func (i item) where() string {
	return i.Origin.Describe(i.id.String())
}

// set contains the rendered objects with indexes.
type set struct {
	items       []item
	byID        map[manifests.ID]int
	byKind      map[schema.GroupKind][]int
	definitions map[schema.GroupKind]definition
	aggregated  map[schema.GroupVersion]int // index of the APIService
	units       *units
	products    *generated.Index
	// copies contains, for each unit, the items that it also renders but that belong to another
	// unit.
	copies map[string][]int
	// leftOut objects are never written.
	leftOut  []manifests.Object
	warnings []string
	// poolKinds are the kinds of the items that create nodes.
	poolKinds []schema.GroupKind
}

// definition describes a kind that an object of the set defines.
type definition struct {
	index      int
	plural     string
	namespaced bool
	served     []string
	storage    string
	// made is true if an operator generates the definition from the object.
	made bool
}

var (
	definitionKind = schema.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}
	apiServiceKind = schema.GroupKind{Group: "apiregistration.k8s.io", Kind: "APIService"}
	namespaceKind  = schema.GroupKind{Kind: "Namespace"}
	mutatingKind   = schema.GroupKind{Group: "admissionregistration.k8s.io", Kind: "MutatingWebhookConfiguration"}
	validatingKind = schema.GroupKind{Group: "admissionregistration.k8s.io", Kind: "ValidatingWebhookConfiguration"}
)

// index sorts the objects by rank and ID, so that the result does not depend on the input
// order.
func index(objects []manifests.Object, known *units) (*set, []error) {
	s := &set{
		items:       make([]item, 0, len(objects)),
		byID:        make(map[manifests.ID]int, len(objects)),
		byKind:      map[schema.GroupKind][]int{},
		definitions: map[schema.GroupKind]definition{},
		aggregated:  map[schema.GroupVersion]int{},
		units:       known,
		products:    generated.Of(objects, known.list),
		copies:      map[string][]int{},
	}
	sorted := make([]item, 0, len(objects))
	for _, o := range objects {
		switch {
		case o.Unstructured == nil:
		case o.NeverWritten():
			s.leftOut = append(s.leftOut, o)
		default:
			o = manifests.Named(o)
			sorted = append(sorted, item{Object: o, id: o.ID(), gvk: o.GroupVersionKind(), labels: o.GetLabels()})
		}
	}
	slices.SortStableFunc(sorted, s.compareItems)
	slices.SortStableFunc(s.leftOut, func(a, b manifests.Object) int { return a.ID().Compare(b.ID()) })
	var faults []error
	for _, it := range sorted {
		if fault := s.add(it); fault != nil {
			faults = append(faults, fault)
		}
	}
	for _, i := range s.byKind[definitionKind] {
		s.define(i)
	}
	for i, it := range s.items {
		if gk := it.id.GroupKind(); s.byKind[gk][0] == i && kinds.Of(gk).NodeLabel != "" {
			s.poolKinds = append(s.poolKinds, gk)
		}
		for _, k := range kinds.DefinedBy(it.Unstructured) {
			if _, taken := s.definitions[k.GroupKind]; !taken {
				s.definitions[k.GroupKind] = definition{index: i, plural: k.Plural, namespaced: k.Namespaced, served: k.Versions, made: true}
			}
		}
	}
	for _, i := range s.byKind[apiServiceKind] {
		u := s.items[i].Unstructured
		if backend := nested.Field(u.Object, "spec", "service"); backend != nil {
			served := schema.GroupVersion{Group: nested.String(u.Object, "spec", "group"), Version: nested.String(u.Object, "spec", "version")}
			s.aggregated[served] = i
		}
	}
	return s, faults
}

// compareItems sorts identical objects by unit. The object of the earlier unit comes first and
// is kept.
func (s *set) compareItems(a, b item) int {
	return cmp.Or(cmp.Compare(rank(a.id.GroupKind()), rank(b.id.GroupKind())), a.id.Compare(b.id),
		cmp.Compare(s.units.rank(a.Origin.Unit), s.units.rank(b.Origin.Unit)),
		cmp.Compare(a.Origin.Unit, b.Origin.Unit), cmp.Compare(a.Origin.File, b.Origin.File), cmp.Compare(a.Origin.Line, b.Origin.Line))
}

// add returns an error if a different object with the same ID exists. It drops an identical
// object.
func (s *set) add(it item) error {
	if first, ok := s.byID[it.id]; ok {
		if reflect.DeepEqual(s.items[first].Object.Unstructured.Object, it.Unstructured.Object) {
			s.warnings = append(s.warnings, fmt.Sprintf("%s is defined twice with the same content: in %s and %s",
				it.id, s.items[first].Origin, it.Origin))
			if unit := it.Origin.Unit; unit != s.items[first].Origin.Unit {
				s.copies[unit] = append(s.copies[unit], first)
			}
			return nil
		}
		return fmt.Errorf("%s is defined twice with different content: in %s and %s. Keep one of them", it.id, s.items[first].Origin, it.Origin)
	}
	i := len(s.items)
	s.items = append(s.items, it)
	s.byID[it.id] = i
	gk := it.id.GroupKind()
	s.byKind[gk] = append(s.byKind[gk], i)
	return nil
}

func (s *set) define(i int) {
	spec := nested.Map(s.items[i].Unstructured.Object, "spec")
	d := definition{index: i, plural: nested.String(spec, "names", "plural"), namespaced: nested.String(spec, "scope") == "Namespaced"}
	for _, v := range nested.Maps(spec, "versions") {
		if nested.Bool(v, "served") {
			d.served = append(d.served, nested.String(v, "name"))
		}
		if nested.Bool(v, "storage") {
			d.storage = nested.String(v, "name")
		}
	}
	gk := schema.GroupKind{Group: nested.String(spec, "group"), Kind: nested.String(spec, "names", "kind")}
	if _, taken := s.definitions[gk]; !taken {
		s.definitions[gk] = d
	}
}

// resource returns the plural name of a kind in request paths, or an empty string if it is
// unknown.
func (s *set) resource(gk schema.GroupKind) string {
	if k := builtin.Lookup(gk); k != nil {
		return k.Resource
	}
	return s.definitions[gk].plural
}

// find returns the index of an object, or -1 if it is not in the set.
func (s *set) find(gk schema.GroupKind, namespace, name string) int {
	if i, ok := s.byID[manifests.NewID(gk, namespace, name)]; ok {
		return i
	}
	return -1
}
