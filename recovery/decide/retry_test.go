package decide

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
)

func TestRetry(t *testing.T) {
	request := in(rebuilding, v1beta1.PhasePreflight).Run
	request.Status.Pinned.PlanUID = "plan"
	request.Spec.Rebuild.RetryOf = "first"
	failing := func(phase v1beta1.Phase, changes ...func(*v1beta1.RecoveryRun)) *v1beta1.RecoveryRun {
		run := in(rebuilding, phase).Run
		run.Name, run.UID, run.Status.Pinned.PlanUID = "first", "first-uid", "plan"
		recovery.RecordFailure(run, v1beta1.Failure{Phase: phase, Reason: "TimedOut", Message: "it took too long"}, t0.Add(time.Minute))
		recovery.RecordFinish(run, t0.Add(time.Minute))
		for _, change := range changes {
			change(run)
		}
		return run
	}
	for name, test := range map[string]struct {
		failed *v1beta1.RecoveryRun
		refuse string
	}{
		"in the waves":        {failing(v1beta1.PhaseWaves), ""},
		"in the verification": {failing(v1beta1.PhaseVerify), ""},
		"while it came up":    {failing(v1beta1.PhaseProvision), ""},
		"unknown":             {nil, "does not exist"},
		"under way":           {failing(v1beta1.PhaseWaves, func(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = nil }), "has not ended"},
		"a success":           {failing(v1beta1.PhaseWaves, func(r *v1beta1.RecoveryRun) { r.Status.Failure = nil }), "did not fail"},
		"a drill":             {failing(v1beta1.PhaseWaves, func(r *v1beta1.RecoveryRun) { r.Spec.Operation = drilling }), "is a Drill"},
		"of another plan":     {failing(v1beta1.PhaseWaves, func(r *v1beta1.RecoveryRun) { r.Status.Pinned.PlanUID = "other" }), "another plan"},
		"never started":       {failing(v1beta1.PhaseWaves, func(r *v1beta1.RecoveryRun) { r.Status.Pinned = nil }), "never started"},
		"nothing was made":    {failing(v1beta1.PhaseTeardown, func(r *v1beta1.RecoveryRun) { r.Status.Target.UID = "" }), "before it created a cluster"},
		"another cluster":     {failing(v1beta1.PhaseWaves, func(r *v1beta1.RecoveryRun) { r.Status.Failure.Reason = "IdentityChanged" }), "its cluster was replaced or deleted"},
	} {
		target, retried, fault := queue.Retry(request, test.failed)
		switch {
		case test.refuse == "" && (fault != nil || target.UID != "new" || target.KubeSystemUID != "system" || retried.Name != "first" || !retried.StartedAt.Equal(recovery.Micro(t0))):
			t.Errorf("%s: %+v, %+v, %v", name, target, retried, fault)
		case test.refuse != "" && (fault == nil || fault.Reason != "RequestRefused" || !strings.Contains(fault.Message, test.refuse)):
			t.Errorf("%s: %v, want %q", name, fault, test.refuse)
		}
	}
	again := failing(v1beta1.PhaseWaves)
	again.Status.Retried = &v1beta1.RetriedRun{StartedAt: *recovery.Micro(t0.Add(-time.Hour))}
	_, retried, _ := queue.Retry(request, again)
	request.Status.Retried, request.Status.RecoveredAt = retried, recovery.Micro(t0.Add(time.Minute))
	if took := recovery.RecoveryTime(request); took != time.Hour+time.Minute {
		t.Errorf("recovery took %s from the first attempt on", took)
	}
}
