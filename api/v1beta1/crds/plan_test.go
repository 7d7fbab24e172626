package crds

import (
	"encoding/json"
	"testing"

	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestSmallestPlan checks that the spec of a plan needs only four values, and gets the defaults.
func TestSmallestPlan(t *testing.T) {
	rules, err := RulesOf("RecoveryPlan")
	if err != nil {
		t.Fatal(err)
	}
	smallest := func() map[string]any {
		return map[string]any{
			"source":  map[string]any{"url": "https://git.example.com/fleet.git"},
			"cluster": map[string]any{"name": "dev", "path": "capi"},
			"state":   []any{map[string]any{"path": "state"}},
		}
	}
	spec := smallest()
	defaulting.Default(spec, rules.Structural)
	if errs := rules.Broken(t.Context(), spec, nil); len(errs) > 0 {
		t.Fatal(errs)
	}
	raw, err := json.Marshal(spec)
	if err != nil {
		t.Fatal(err)
	}
	var p v1beta1.RecoveryPlanSpec
	if err := json.Unmarshal(raw, &p); err != nil {
		t.Fatal(err)
	}
	if p.Cluster.CA != v1beta1.CARotate || *p.Cluster.Ready.MinReadyNodes != 1 || p.Waves.Timeout.Minutes() != 10 || p.Teardown.Loss.Unreachable != v1beta1.UnreachableRefuse || *p.RunHistoryLimit != 100 {
		t.Errorf("defaults: %s", raw)
	}
	for _, field := range [][]string{{"source", "url"}, {"cluster", "name"}, {"cluster", "path"}, {"state"}} {
		spec := smallest()
		unstructured.RemoveNestedField(spec, field...)
		if errs := rules.Broken(t.Context(), spec, nil); len(errs) == 0 {
			t.Errorf("a plan without %v is accepted", field)
		}
	}
}
