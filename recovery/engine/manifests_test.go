package engine

import (
	"slices"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
)

func TestPartialListsMissingPartsFirst(t *testing.T) {
	e := &engine{Options: Options{Partial: true}}
	got := e.withSkipped([]string{"other"}, []gitops.Skipped{
		{Reason: "suspended", Meant: true},
		{Origin: manifests.Origin{File: "a.yaml", Line: 3}, Reason: "a.yaml:3: needs\na ConfigMap"},
	})
	if want := []string{"a.yaml:3: needs a ConfigMap [not-checked]", "other", "not expanded: suspended"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
