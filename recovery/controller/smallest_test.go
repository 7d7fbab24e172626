package controller

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestSmallestPlan rebuilds a cluster from a plan with only the required fields.
func TestSmallestPlan(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		p.Spec = v1beta1.RecoveryPlanSpec{Source: p.Spec.Source, Cluster: p.Spec.Cluster, State: p.Spec.State}
	})
	w.requestRun("run", v1beta1.OperationRebuild)
	if f := w.finish("run").Status.Failure; f != nil {
		t.Fatalf("failure %+v", f)
	}
}
