package consent

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// TestMustStayDead: a cluster that answers before the fence is kept, unless the user said that it goes anyway.
func TestMustStayDead(t *testing.T) {
	for name, test := range map[string]struct {
		mode  v1beta1.ExpectedState
		fence v1beta1.FenceState
		kept  bool
	}{
		"no mode":            {kept: true},
		"the fence began":    {fence: v1beta1.FenceStarted},
		"ungraceful":         {mode: v1beta1.ExpectDead},
		"graceful, answered": {mode: v1beta1.ExpectAlive},
	} {
		run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationFailover, Failover: &v1beta1.FailoverRequest{}, Expect: v1beta1.Expectation{State: test.mode}}}
		run.Status.Failover = &v1beta1.FailoverRecord{Fence: test.fence}
		d := calledOff(recovery.Observation{Run: run, OutageOver: "its API server answers"})
		if (d != nil) != test.kept || d != nil && d.Failure.Reason != v1beta1.ReasonLivesAgain {
			t.Errorf("%s: %+v", name, d)
		}
	}
}

// TestApprovalOfAFailover: a second user is also asked before a cluster is fenced that cannot be seen.
func TestApprovalOfAFailover(t *testing.T) {
	run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationFailover, Failover: &v1beta1.FailoverRequest{}}}
	run.Status.Pinned, run.Status.Failover = &v1beta1.PinnedInputs{}, &v1beta1.FailoverRecord{}
	run.Status.Pinned.FromPlan.Teardown.Policy = v1beta1.TeardownNeedsApproval
	if recovery.NeedsApproval(run) {
		t.Error("there is nothing to fence")
	}
	if run.Status.Previous = (&v1beta1.Incarnation{Name: "prod"}); !recovery.NeedsApproval(run) {
		t.Error("no approval for a cluster that cannot be seen")
	}
}
