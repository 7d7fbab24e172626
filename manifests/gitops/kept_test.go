package gitops

import (
	"reflect"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/packed"
)

func TestPackedResultHoldsNoPlainObjects(t *testing.T) {
	list := func(kinds ...string) (all []manifests.Object) {
		for _, kind := range kinds {
			all = append(all, manifests.Object{Unstructured: &unstructured.Unstructured{Object: map[string]any{"kind": kind}}})
		}
		return all
	}
	r := &Result{Objects: list("Pod", "Secret"), Generated: list("Application"), Definitions: list("ApplicationSet", "Application")}
	p := r.Pack(packed.NewPool())
	if !reflect.DeepEqual(p.result, Result{}) {
		t.Errorf("this is not packed: %+v", p.result)
	}
	if got := p.Unpack(); !reflect.DeepEqual(got, r) {
		t.Errorf("unpacked %+v, want %+v", got, r)
	}
}
