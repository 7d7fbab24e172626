package engine

import (
	"slices"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
)

func TestUnreadAreThePartsThatAreMissing(t *testing.T) {
	got := manifests.Lines(unreadOf(&gitops.Result{
		Warnings: []manifests.Warning{manifests.Warningf("other"), manifests.NotChecked.Warningf(manifests.Origin{File: "chart"}, "offline")},
		Skipped: []gitops.Skipped{
			{Reason: "suspended", OnPurpose: true},
			{Origin: manifests.Origin{File: "a.yaml", Line: 3}, Reason: "a.yaml:3: needs\na ConfigMap"},
		},
	}))
	if want := []string{"a.yaml:3: needs a ConfigMap [not-checked]", "chart: offline [not-checked]"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
