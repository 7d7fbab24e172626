//go:build e2e

package apply_test

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/health"
)

// silentKind is a kind with a status that no controller writes.
func silentKind() manifests.Object {
	return testenv.Object(map[string]any{
		"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": map[string]any{"name": "silents.test.example.com"},
		"spec": map[string]any{
			"group": "test.example.com", "scope": "Cluster",
			"names": map[string]any{"kind": "Silent", "plural": "silents"},
			"versions": []any{map[string]any{
				"name": "v1", "served": true, "storage": true, "subresources": map[string]any{"status": map[string]any{}},
				"schema": map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}},
			}},
		},
	})
}

func silent(name string) manifests.Object {
	return testenv.Object(map[string]any{"apiVersion": "test.example.com/v1", "kind": "Silent",
		"metadata": map[string]any{"name": name}, "spec": map[string]any{"size": int64(1)}})
}

// An object whose operator never reports does not block the run forever. It is not released
// early and never counts as healthy. If the repository has a health rule for it, the rule
// applies.
func TestSilentOperator(t *testing.T) {
	o := options()
	o.Simulated, o.Settle = false, time.Hour // longer than the run may take
	checked := ruled(silent("checked"), manifests.Rules{Health: &manifests.HealthCheck{Current: "spec.size == 1"}})
	r, err := apply.Run(t.Context(), build(t, []manifests.Object{silentKind(), checked}), o)
	if err != nil {
		t.Fatal(err)
	}
	if x := resultsByName(r)["checked"]; x.Status != health.Healthy || x.Message != "" {
		t.Errorf("%s: %s %q", x.ID, x.Status, x.Message)
	}

	var last apply.Progress
	o.Settle, o.Progress = 3*time.Second, func(p apply.Progress) { last = p }
	if r, err = apply.Run(t.Context(), build(t, []manifests.Object{silentKind(), silent("plain"), checked}), o); err != nil {
		t.Fatal(err)
	}
	// Creation times are in whole seconds, so up to one second can be missing.
	x := resultsByName(r)["plain"]
	if took := x.ReadyAt.Sub(x.StartedAt); x.Status != health.NotReported || took < o.Settle-time.Second || x.Message != "no controller has reported its status" {
		t.Errorf("%s after %s: %s %q", x.ID, took, x.Status, x.Message)
	}
	if last.Healthy != 2 || last.NotReported != 1 {
		t.Errorf("counted %+v", last)
	}
}
