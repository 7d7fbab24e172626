// Package generated knows what controllers create from rendered objects when the cluster runs:
// Secrets, ConfigMaps and CRDs that are not in the repository.
package generated

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Index finds the rendered object that a product comes from.
type Index struct {
	// makers has the maker of each product. A product without a namespace can be in any.
	makers map[manifests.ID]manifests.ID
	// derivers are objects whose operator creates Secrets with similar names, by namespace.
	derivers   map[string][]manifests.ID
	installers []installer
}

// Of returns the products of the objects, and of the units that are left to Flux.
func Of(objects []manifests.Object, units []manifests.Unit) *Index {
	x := &Index{makers: map[manifests.ID]manifests.ID{}, derivers: map[string][]manifests.ID{}}
	for _, u := range units {
		x.addOutline(u)
	}
	for _, o := range objects {
		if o.Unstructured == nil {
			continue
		}
		id := o.ID()
		for _, made := range madeBy(id, o.Unstructured) {
			if first, taken := x.makers[made]; made.Name != "" && (!taken || id.Compare(first) < 0) {
				x.makers[made] = id
			}
		}
		if kinds.Of(id.GroupKind()).DerivesSecrets {
			x.derivers[id.Namespace] = append(x.derivers[id.Namespace], id)
		}
		x.addInstaller(id, o.Unstructured)
	}
	slices.SortStableFunc(x.installers, func(a, b installer) int { return a.id.Compare(b.id) })
	return x
}

// Maker returns the object that names a Secret or ConfigMap as its product.
func (x *Index) Maker(id manifests.ID) (manifests.ID, bool) {
	maker := cmp.Or(x.makers[id], x.makers[manifests.ID{Kind: id.Kind, Name: id.Name}])
	return maker, maker.Name != ""
}

// LikelyMaker is like Maker, but includes operators that derive names: pg-app and app.pg.credentials
// from the database pg.
func (x *Index) LikelyMaker(id manifests.ID) (manifests.ID, bool) {
	maker, named := x.Maker(id)
	for _, by := range x.derivers[id.Namespace] {
		derived := strings.HasPrefix(id.Name+"-", by.Name+"-") || strings.Contains("."+id.Name, "."+by.Name+".")
		if derived && !named && id.Kind == "Secret" && by.Compare(maker) > 0 {
			maker = by
		}
	}
	return maker, maker.Name != ""
}

func madeBy(id manifests.ID, u *unstructured.Unstructured) (made []manifests.ID) {
	for _, c := range kinds.Of(id.GroupKind()).Creates {
		if !c.Unordered {
			made = append(made, c.IDs(u.Object, id.Namespace)...)
		}
	}
	return made
}
