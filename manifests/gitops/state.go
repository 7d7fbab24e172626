package gitops

import (
	"encoding/base64"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/render"
)

// state contains the current rendering of each object while definitions are expanded. It implements
// flux.State.
type state struct {
	objects map[manifests.ID]entry
	kinds   map[schema.GroupKind]map[manifests.ID]bool
	scopes  map[schema.GroupKind]bool   // of CustomResourceDefinitions: true if namespaced
	digests map[schema.GroupKind]string // of lists that were requested
	// crds also has the copies that lost against that of another unit.
	crds []manifests.Object
}

// entry is an object and the turn in which its unit was expanded; 0 for state paths.
type entry struct {
	object manifests.Object
	turn   int
}

func newState() *state {
	return &state{
		objects: map[manifests.ID]entry{},
		kinds:   map[schema.GroupKind]map[manifests.ID]bool{},
		scopes:  map[schema.GroupKind]bool{},
		digests: map[schema.GroupKind]string{},
	}
}

// Get implements flux.State.
func (s *state) Get(id manifests.ID) (manifests.Object, bool) {
	e, ok := s.objects[id]
	return e.object, ok
}

// List implements flux.State.
func (s *state) List(gk schema.GroupKind) []manifests.Object {
	var all []manifests.Object
	for _, id := range slices.SortedFunc(maps.Keys(s.kinds[gk]), manifests.ID.Compare) {
		all = append(all, s.objects[id].object)
	}
	return all
}

// OtherCRDs implements flux.State.
func (s *state) OtherCRDs(unit string) []manifests.Object {
	return slices.DeleteFunc(slices.Clone(s.crds), func(o manifests.Object) bool { return o.Origin.Unit == unit })
}

// all returns the objects in no particular order.
func (s *state) all() []manifests.Object {
	objects := make([]manifests.Object, 0, len(s.objects))
	for _, e := range s.objects {
		objects = append(objects, e.object)
	}
	return objects
}

// add stores an object. Objects from a tool win over those in a state path. Among tools, the first
// one wins.
func (s *state) add(o manifests.Object, turn int) {
	id := o.ID()
	if id.GroupKind() == index.CRD {
		s.crds = append(s.crds, o)
	}
	if was, ok := s.objects[id]; ok && (was.turn != 0 || turn == 0) && was.turn <= turn {
		return
	}
	s.objects[id] = entry{o, turn}
	gk := id.GroupKind()
	delete(s.digests, gk)
	if s.kinds[gk] == nil {
		s.kinds[gk] = map[manifests.ID]bool{}
	}
	s.kinds[gk][id] = true
	s.define(o)
}

// define records the scope of the kinds that an object defines.
func (s *state) define(o manifests.Object) {
	for _, k := range kinds.DefinedBy(o.Unstructured) {
		s.scopes[k.Kind] = k.Namespaced
	}
	s.subscribe(o)
	if o.GroupKind() == index.CRD {
		crd := manifests.ReadCRD(o.Object)
		s.scopes[crd.Kind] = crd.Namespaced
	}
}

// place sets the target namespace on objects of a unit that have none.
func (s *state) place(objects []manifests.Object, namespace string) {
	if namespace == "" {
		return
	}
	for _, o := range objects {
		s.define(o)
	}
	for _, o := range objects {
		if o.GetNamespace() == "" && render.Namespaced(o.GroupKind(), s.scopes) {
			o.SetNamespace(namespace)
		}
	}
}

func dataObject(s BootstrapSecret) *unstructured.Unstructured {
	data := map[string]any{}
	for key, value := range s.Data {
		if s.Kind == "Secret" {
			data[key] = base64.StdEncoding.EncodeToString(value)
		} else {
			data[key] = string(value)
		}
	}
	u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": s.Kind, "data": data}}
	u.SetName(s.Name)
	u.SetNamespace(s.Namespace)
	u.SetLabels(s.Labels)
	u.SetAnnotations(s.Annotations)
	return u
}

// unread warns about objects from which an operator on the cluster creates others that no rendering
// contains. Refloat cannot order, wait for or compare what the operator creates.
func (s *state) unread() []string {
	var all []string
	for gk := range s.kinds {
		who := kinds.Of(gk).Deploys
		if who == "" {
			continue
		}
		for _, o := range s.List(gk) {
			all = append(all, fmt.Sprintf("%s: %s is applied, but Refloat does not order or verify its objects: %s", o.Origin, o.ID(), who))
		}
	}
	return all
}

// operated reports whether the Flux Operator will install the kind.
func (s *state) operated(gk schema.GroupKind) bool {
	return flux.Owns(gk) && len(s.kinds[index.FluxInstance]) > 0
}
