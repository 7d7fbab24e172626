package schedules

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestChains checks that a cluster starts early enough for the longest chain of plans that wait for it.
func TestChains(t *testing.T) {
	var plans []*v1beta1.RecoveryPlan
	for _, p := range [][2]string{{"network"}, {"shared", "network"}, {"shop", "shared"}, {"blog", "network"}} {
		plan := &v1beta1.RecoveryPlan{}
		if plan.Name = p[0]; p[1] != "" {
			plan.Spec.After = []v1beta1.PlanReference{{Name: p[1]}}
		}
		plans = append(plans, plan)
	}
	chains := Chains{}
	for _, i := range DependentsFirst(plans) {
		chains.Add(plans[i], Pace{Expected: 10 * time.Minute, Behind: chains[plans[i].Name]})
	}
	if len(chains) != 2 || chains["network"] != 20*time.Minute || chains["shared"] != 10*time.Minute {
		t.Errorf("got %v", chains)
	}
}
