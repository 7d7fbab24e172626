package packed

import (
	"reflect"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
)

func object(name string, spec any) manifests.Object {
	return manifests.Object{
		Unstructured: &unstructured.Unstructured{Object: map[string]any{"kind": "A", "metadata": map[string]any{"name": name}, "spec": spec}},
		Origin:       manifests.Origin{File: name},
	}
}

// TestObjectsComeBackAsTheyWere has values that are easily taken for each other, and some that CBOR would change.
func TestObjectsComeBackAsTheyWere(t *testing.T) {
	var all []manifests.Object
	for _, spec := range []any{
		int64(1), 1.0, 1, "1", true, nil, "", "\xff", []any{}, []any(nil), []string{"a"}, []any{"a"}, []any{"a", "b"}, []any{"ab"}, []any{[]any{"a"}, "b"},
		map[string]any{}, map[string]any(nil), map[string]any{"a": "b"}, map[string]any{"ab": ""},
	} {
		all = append(all, object("a", spec))
	}
	seen := map[Digest]bool{}
	for i, got := range NewPool().Pack(all).Objects() {
		digest := DigestOf(got.Unstructured)
		if !reflect.DeepEqual(got, all[i]) || seen[digest] || digest != DigestOf(all[i].Unstructured) {
			t.Errorf("%#v came back as %#v, or has the wrong digest", all[i].Object, got.Object)
		}
		seen[digest] = true
	}
}

func TestEqualContentIsStoredOnce(t *testing.T) {
	pool, tally := NewPool(), &Tally{}
	list := func(name string) *List {
		return pool.Pack([]manifests.Object{object(name, map[string]any{"text": strings.Repeat("large ", 1000)})})
	}
	first, same, renamed := list("a"), list("a"), list("b")
	a, b := first.Objects()[0], renamed.Objects()[0]
	if a.Unstructured != same.Objects()[0].Unstructured || reflect.ValueOf(a.Object["spec"]).Pointer() != reflect.ValueOf(b.Object["spec"]).Pointer() || b.GetName() != "b" {
		t.Error("equal objects, or equal specs, are in memory twice")
	}
	whole, again := tally.Count(first, true), tally.Count(same, true)
	if freed, last := tally.Count(first, false), tally.Count(same, false); again != overhead || freed != again || last != whole || whole <= again {
		t.Errorf("the lists took %d and %d bytes, and freed %d and %d", whole, again, freed, last)
	}
}
