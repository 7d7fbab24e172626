// Package index answers questions about rendered objects: which exist, what defines a kind, which pods are behind a
// Service, and what a webhook intercepts. Package order turns the answers into edges, lint reports what is missing,
// and drill finds what it must change.
package index

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Item is an object with the fields that are read repeatedly.
type Item struct {
	manifests.Object
	// At is the position in Index.Items.
	At                  int
	ID                  manifests.ID
	GVK                 schema.GroupVersionKind
	Raw, Spec           map[string]any
	Labels, Annotations map[string]string
}

// NewItem returns the item of an object.
func NewItem(o manifests.Object) *Item {
	return &Item{
		Object: o, ID: o.ID(), GVK: o.GroupVersionKind(),
		Raw: o.Object, Spec: nested.Map(o.Object, "spec"),
		Labels: o.GetLabels(), Annotations: o.GetAnnotations(),
	}
}

// Is reports whether the object has this kind, in any version.
func (it *Item) Is(gk schema.GroupKind) bool { return it.ID.GroupKind() == gk }

// Facts returns what the files of products say about the kind.
func (it *Item) Facts() *kinds.Facts { return kinds.Of(it.ID.GroupKind()) }

// Text returns the first string at a path; empty if there is none.
func (it *Item) Text(p kinds.Path) string { return cmp.Or(p.Strings(it.Raw)...) }

// Beside returns the ID of an object in the same namespace.
func (it *Item) Beside(gk schema.GroupKind, name string) manifests.ID {
	return manifests.NewID(gk, it.ID.Namespace, name)
}

// Where returns the name of the object and its place in the repository.
func (it *Item) Where() string { return it.Origin.Describe(it.ID.String()) }

// Definition describes a kind that an item defines.
type Definition struct {
	manifests.CRD
	By *Item
	// Generated is true if By is not a CRD, but an object from which an operator generates one.
	Generated bool
}

// Index contains rendered objects. All its lists have the order in which the objects were added. Callers must not change them.
type Index struct {
	Items []*Item
	// Workloads has an entry for each pod template. An item can have several.
	Workloads []*Workload
	// CRDs has the first CustomResourceDefinition of each kind.
	CRDs []*Definition
	// Aggregated has the APIServices with a backend.
	Aggregated map[schema.GroupVersion]*Item
	Hosts      Hosts

	byID        map[manifests.ID]*Item
	byKind      map[schema.GroupKind][]*Item
	definitions map[schema.GroupKind]*Definition
	byLabel     map[podLabel][]*Workload
}

// New returns an empty index.
func New() *Index {
	return &Index{
		Aggregated:  map[schema.GroupVersion]*Item{},
		Hosts:       Hosts{},
		byID:        map[manifests.ID]*Item{},
		byKind:      map[schema.GroupKind][]*Item{},
		definitions: map[schema.GroupKind]*Definition{},
		byLabel:     map[podLabel][]*Workload{},
	}
}

// Add appends an item and sets its position. Of several with the same ID, Get returns the last.
func (x *Index) Add(it *Item) {
	gk := it.ID.GroupKind()
	it.At = len(x.Items)
	x.Items = append(x.Items, it)
	x.byID[it.ID] = it
	x.byKind[gk] = append(x.byKind[gk], it)
	x.addWorkloads(it)
	x.Hosts.Add(it.Unstructured)
	if gk == CRD {
		x.addCRD(it)
	}
	if gk == APIService && it.Spec["service"] != nil {
		x.Aggregated[schema.GroupVersion{Group: nested.String(it.Spec, "group"), Version: nested.String(it.Spec, "version")}] = it
	}
	for _, k := range kinds.DefinedBy(it.Unstructured) {
		x.definitions[k.Kind] = cmp.Or(x.definitions[k.Kind], &Definition{CRD: k, By: it, Generated: true})
	}
}

func (x *Index) addCRD(it *Item) {
	d := &Definition{CRD: manifests.ReadCRD(it.Raw), By: it}
	if !x.HasCRD(d.Kind) {
		x.definitions[d.Kind] = d
		x.CRDs = append(x.CRDs, d)
	}
}

// Get returns the item with an ID, or nil.
func (x *Index) Get(id manifests.ID) *Item { return x.byID[id] }

// Find is Get for the parts of an ID.
func (x *Index) Find(gk schema.GroupKind, namespace, name string) *Item {
	return x.byID[manifests.NewID(gk, namespace, name)]
}

// Position returns the place of an object in Items; -1 and false if it has none.
func (x *Index) Position(id manifests.ID) (int, bool) {
	if it := x.byID[id]; it != nil {
		return it.At, true
	}
	return -1, false
}

// OfKind returns the items of a kind, followed by those of more kinds.
func (x *Index) OfKind(gk schema.GroupKind, more ...schema.GroupKind) []*Item {
	items := x.byKind[gk]
	for _, other := range more {
		items = slices.Concat(items, x.byKind[other])
	}
	return items
}

// Definition returns the definition of a custom kind. A CRD wins over a generated definition.
func (x *Index) Definition(gk schema.GroupKind) (*Definition, bool) {
	d, ok := x.definitions[gk]
	return d, ok
}

// HasCRD reports whether a CustomResourceDefinition among the items defines a kind.
func (x *Index) HasCRD(gk schema.GroupKind) bool {
	d, ok := x.definitions[gk]
	return ok && !d.Generated
}

// Resource returns the plural name of a kind in request paths; empty if it is unknown.
func (x *Index) Resource(gk schema.GroupKind) string {
	if k := builtin.Lookup(gk); k != nil {
		return k.Resource
	}
	if d, ok := x.definitions[gk]; ok {
		return d.Plural
	}
	return ""
}

// Of returns the index of objects. The position of an item is that of its object.
func Of(objects []manifests.Object) *Index {
	x := New()
	for _, o := range objects {
		x.Add(NewItem(o))
	}
	return x
}
