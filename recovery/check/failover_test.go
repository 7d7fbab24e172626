package check

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// TestLossOfTheOldState compares the old cluster with the manifests of its own plan. They are
// rendered only once if both plans have the same.
func TestLossOfTheOldState(t *testing.T) {
	plan := v1beta1.RecoveryPlanSpec{Source: v1beta1.GitSource{URL: "https://git.example.com/a.git"}, State: []v1beta1.StatePath{{Path: "state"}}}
	for name, test := range map[string]struct {
		change   func(*v1beta1.RecoveryPlanSpec)
		rendered engine.Rendered
		same     bool
	}{
		"another cluster": {func(p *v1beta1.RecoveryPlanSpec) {
			p.Cluster.Name = "spare"
			p.Teardown.Policy = v1beta1.TeardownForbidden
		}, engine.Rendered{}, true},
		"another directory":       {func(p *v1beta1.RecoveryPlanSpec) { p.State = []v1beta1.StatePath{{Path: "other"}} }, engine.Rendered{}, false},
		"another repository":      {func(p *v1beta1.RecoveryPlanSpec) { p.Source.URL = "https://git.example.com/b.git" }, engine.Rendered{}, false},
		"another branch":          {func(p *v1beta1.RecoveryPlanSpec) { p.Source.Ref.Branch = "b" }, engine.Rendered{}, false},
		"other bootstrap Secrets": {func(p *v1beta1.RecoveryPlanSpec) { p.BootstrapSecrets = []v1beta1.BootstrapSecret{{Namespace: "b"}} }, engine.Rendered{}, false},
		"charts":                  {func(*v1beta1.RecoveryPlanSpec) {}, engine.Rendered{Pins: []source.Pin{{Version: "1.0.0"}}}, false},
	} {
		other := *plan.DeepCopy()
		test.change(&other)
		if got := sameState(plan, other, &test.rendered); got != test.same {
			t.Errorf("%s: the same state: %t, want %t", name, got, test.same)
		}
	}
}
