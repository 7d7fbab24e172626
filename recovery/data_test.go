package recovery_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

var noon = time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)

// rebuildWithData returns a rebuild that started at noon.
func rebuildWithData(change func(*v1beta1.RecoveryRun)) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild}}
	recovery.RecordStart(run, &v1beta1.RecoveryPlan{Spec: v1beta1.RecoveryPlanSpec{Data: &v1beta1.DataPolicy{}}}, noon)
	change(run)
	return run
}

// fencing turns a run into a failover in its Fence phase. Only the old plan has spec.data.
func fencing(graceful bool, method v1beta1.FenceMethod, finished *metav1.MicroTime) func(*v1beta1.RecoveryRun) {
	return func(r *v1beta1.RecoveryRun) {
		r.Spec.Operation, r.Spec.Failover = v1beta1.OperationFailover, &v1beta1.FailoverRequest{}
		if graceful {
			r.Spec.Expect.State = v1beta1.ExpectAlive
		}
		r.Status.Failover = &v1beta1.FailoverRecord{}
		r.Status.Pinned.FromPlan = r.Status.Pinned.Plan
		r.Status.Pinned.FromPlan.Failover = &v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: method}}
		r.Status.Pinned.Plan.Data = nil
		r.Status.Phases = []v1beta1.PhaseRecord{{Name: v1beta1.PhaseFence, FinishedAt: finished}}
	}
}

func afterOutage(r *v1beta1.RecoveryRun) {
	r.Spec.Proposal = &v1beta1.Proposal{OutageSince: metav1.NewMicroTime(noon.Add(-time.Hour))}
}

func TestBacksUp(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*v1beta1.RecoveryRun)
		want   bool
	}{
		"rebuild":               {func(*v1beta1.RecoveryRun) {}, true},
		"without spec.data":     {func(r *v1beta1.RecoveryRun) { r.Status.Pinned.Plan.Data = nil }, false},
		"drill":                 {func(r *v1beta1.RecoveryRun) { r.Spec.Operation = v1beta1.OperationDrill }, false},
		"ungraceful":            {func(r *v1beta1.RecoveryRun) { r.Spec.Expect.State = v1beta1.ExpectUnreachable }, false},
		"after an outage":       {afterOutage, false},
		"graceful failover":     {fencing(true, v1beta1.FenceDeleteAfterHook, nil), true},
		"ungraceful failover":   {fencing(false, v1beta1.FenceDeleteAfterHook, nil), false},
		"the old cluster stays": {fencing(true, v1beta1.FenceHook, nil), false},
	} {
		if got := recovery.BacksUp(recovery.ScopeOf(rebuildWithData(test.change))); got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWritesStopped(t *testing.T) {
	fenced := recovery.Micro(noon.Add(time.Minute))
	for name, test := range map[string]struct {
		change func(*v1beta1.RecoveryRun)
		want   time.Duration // from the start of the run
	}{
		"rebuild":             {func(*v1beta1.RecoveryRun) {}, 0},
		"after an outage":     {afterOutage, -time.Hour},
		"graceful failover":   {fencing(true, v1beta1.FenceHook, fenced), time.Minute},
		"not fenced yet":      {fencing(true, v1beta1.FenceHook, nil), 0},
		"ungraceful failover": {fencing(false, v1beta1.FenceHook, fenced), 0},
		"retry": {func(r *v1beta1.RecoveryRun) {
			r.Status.Retried = &v1beta1.RetriedRun{StartedAt: metav1.NewMicroTime(noon.Add(-2 * time.Hour))}
		}, -2 * time.Hour},
	} {
		if got := recovery.WritesStopped(rebuildWithData(test.change)).Sub(noon); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}
