package gitops

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
)

// reads wraps the state and records every lookup. When another unit changes an object that a unit
// has read, the unit is rendered again. It implements flux.State.
type reads struct {
	state   *state
	objects map[manifests.ID]reading
	lists   map[schema.GroupKind]string // digests
}

func newReads(s *state) *reads {
	return &reads{state: s, objects: map[manifests.ID]reading{}, lists: map[schema.GroupKind]string{}}
}

// reading is the result of a lookup. It is empty if there was no object.
type reading struct {
	object *unstructured.Unstructured
	digest string
}

// Get implements flux.State.
func (r *reads) Get(id manifests.ID) (manifests.Object, bool) {
	o, ok := r.state.Get(id)
	r.objects[id] = readingOf(o, ok)
	return o, ok
}

// List implements flux.State. It does not record CRDs, because the conditions of an attempt
// say which of them matter.
func (r *reads) List(gk schema.GroupKind) []manifests.Object {
	all := r.state.List(gk)
	if gk != index.CRD {
		r.lists[gk] = r.state.digest(gk)
	}
	return all
}

// OtherCRDs implements flux.State. Like List, it does not record them.
func (r *reads) OtherCRDs(unit string) []manifests.Object { return r.state.OtherCRDs(unit) }

// changed names an object that has changed since it was read; "" if there is none.
func (r *reads) changed(s *state) string {
	for _, id := range slices.SortedFunc(maps.Keys(r.objects), manifests.ID.Compare) {
		was := r.objects[id]
		o, ok := s.Get(id)
		if ok && o.Unstructured == was.object {
			continue // not rendered again
		}
		if readingOf(o, ok).digest != was.digest {
			return id.String()
		}
	}
	for gk, was := range r.lists {
		if s.digest(gk) != was {
			return "the list of " + gk.String()
		}
	}
	return ""
}

// digest covers all objects of a kind. It is cached, because it is needed often between changes.
func (s *state) digest(gk schema.GroupKind) string {
	known, ok := s.digests[gk]
	if !ok {
		known = digestOf(s.List(gk))
		s.digests[gk] = known
	}
	return known
}

func readingOf(o manifests.Object, ok bool) reading {
	if !ok {
		return reading{}
	}
	return reading{o.Unstructured, digestOf([]manifests.Object{o})}
}

// digestOf covers what a unit can read from objects: their content and their file. It ignores the
// labels of the unit that they belong to.
func digestOf(objects []manifests.Object) string {
	h := sha256.New()
	for _, o := range objects {
		content := map[string]any{}
		for _, field := range []string{"spec", "data", "stringData", "binaryData", "sops"} {
			if v, ok := o.Object[field]; ok {
				content[field] = v
			}
		}
		if flux.Defines(o.GroupKind()) {
			content["metadata"] = flux.ReadableMetadata(o)
		}
		text, err := json.Marshal(content)
		if err != nil {
			text = []byte(err.Error()) // content that no API server accepts
		}
		fmt.Fprintf(h, "%s\x00%s\x00%s\x00%d:%s", o.ID(), o.GetAPIVersion(), o.Origin.File, len(text), text)
	}
	return hex.EncodeToString(h.Sum(nil))
}
