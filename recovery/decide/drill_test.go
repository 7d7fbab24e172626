package decide

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/drill"
	"github.com/refloat-dev/refloat/recovery/engine"
)

func drillRun(change func(*v1beta1.RecoveryRun)) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{
		Namespace: "fleet", Name: "drill", UID: "drill",
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationDrill},
	}
	if change != nil {
		change(run)
	}
	return run
}

func TestMoreUrgent(t *testing.T) {
	scheduled := &v1beta1.ScheduledTime{Name: "s", UID: "s"}
	for name, test := range map[string]struct {
		drill, other func(*v1beta1.RecoveryRun)
		want         bool
	}{
		"a rebuild":                          {other: func(*v1beta1.RecoveryRun) {}, want: true},
		"a teardown":                         {other: func(r *v1beta1.RecoveryRun) { r.Spec.Operation = v1beta1.OperationTeardown }, want: true},
		"a failover":                         {other: func(r *v1beta1.RecoveryRun) { r.Spec.Operation = "Failover" }, want: true},
		"another drill":                      {other: func(r *v1beta1.RecoveryRun) { r.Spec.Operation = v1beta1.OperationDrill }},
		"of another plan":                    {other: func(r *v1beta1.RecoveryRun) { r.Spec.PlanRef.Name = "other" }},
		"of another namespace":               {other: func(r *v1beta1.RecoveryRun) { r.Namespace = "other" }},
		"finished":                           {other: func(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = &metav1.MicroTime{} }},
		"failed":                             {other: func(r *v1beta1.RecoveryRun) { r.Status.Failure = &v1beta1.Failure{} }},
		"cancelled":                          {other: func(r *v1beta1.RecoveryRun) { r.Spec.Cancel = &v1beta1.Cancellation{} }},
		"deleted":                            {other: func(r *v1beta1.RecoveryRun) { r.DeletionTimestamp = &metav1.Time{} }},
		"a scheduled one waits for a manual": {other: func(r *v1beta1.RecoveryRun) { r.Spec.Schedule = scheduled }},
		"a scheduled one, and only the cleanup is left": {drill: func(r *v1beta1.RecoveryRun) {
			r.Status.Phases = []v1beta1.PhaseRecord{{Name: v1beta1.PhaseCleanup}}
		}, other: func(r *v1beta1.RecoveryRun) { r.Spec.Schedule = scheduled }, want: true},
		"a scheduled one before a scheduled one": {drill: func(r *v1beta1.RecoveryRun) { r.Spec.Schedule = scheduled }, other: func(r *v1beta1.RecoveryRun) { r.Spec.Schedule = scheduled }, want: true},
		"a rebuild does not yield":               {drill: func(r *v1beta1.RecoveryRun) { r.Spec.Operation = v1beta1.OperationRebuild }, other: func(*v1beta1.RecoveryRun) {}},
	} {
		t.Run(name, func(t *testing.T) {
			other := drillRun(test.other)
			other.Name = "other"
			if other.Spec.Operation == v1beta1.OperationDrill && name != "another drill" {
				other.Spec.Operation = v1beta1.OperationRebuild
			}
			want := ""
			if test.want {
				want = "other"
			}
			if got := drill.MoreUrgent(drillRun(test.drill), []v1beta1.RecoveryRun{*drillRun(nil), *other}, noCluster); got != want {
				t.Errorf("gives way to %q, want %q", got, want)
			}
		})
	}
	first, later := drillRun(nil), drillRun(nil)
	first.Name, later.Name = "first", "later"
	first.Spec.Operation, later.Spec.Operation = v1beta1.OperationRebuild, v1beta1.OperationRebuild
	later.CreationTimestamp = metav1.NewTime(time.Unix(1, 0))
	if got := drill.MoreUrgent(drillRun(nil), []v1beta1.RecoveryRun{*later, *first}, noCluster); got != "first" {
		t.Errorf("gives way to %q first", got)
	}
}

// TestOutranked checks how a drill reacts to a more urgent run, in each phase.
func TestOutranked(t *testing.T) {
	at := metav1.NewMicroTime(time.Unix(1000, 0))
	for phase, want := range map[v1beta1.Phase]recovery.Action{
		v1beta1.PhasePreflight: recovery.Fail, v1beta1.PhaseProvision: recovery.Fail, v1beta1.PhaseBootstrap: recovery.Fail, v1beta1.PhaseSecrets: recovery.Fail,
		v1beta1.PhaseWaves: recovery.Fail, v1beta1.PhaseVerify: recovery.Fail, v1beta1.PhaseCleanup: recovery.ReleaseLock,
	} {
		run := drillRun(func(r *v1beta1.RecoveryRun) {
			r.Finalizers = []string{keys.FinalizerRun}
			r.Status.StartedAt, r.Status.Epoch = &at, 1
			r.Status.Pinned = &v1beta1.PinnedInputs{}
			r.Status.Target = &v1beta1.Incarnation{Name: "t", UID: types.UID("t")}
			r.Status.Phases = []v1beta1.PhaseRecord{{Name: phase, StartedAt: at}}
		})
		o := recovery.Observation{Now: at.Time, Run: run, Claimed: 1, Lock: recovery.Lock{State: recovery.LockMine}, MoreUrgent: "failover"}
		d := Next(o)
		if step(d) != want || want == recovery.Fail && d.Failure.Reason != "Interrupted" {
			t.Errorf("in %s: %+v, want %s", phase, d, want)
		}
		if o.MoreUrgent = ""; drill.WhenOutranked(o) != nil {
			t.Errorf("in %s it does not yield", phase)
		}
	}
}

func TestOutcomes(t *testing.T) {
	failed := func(reason string) func(*v1beta1.RecoveryRun) {
		return func(r *v1beta1.RecoveryRun) { r.Status.Failure = &v1beta1.Failure{Reason: reason} }
	}
	for name, test := range map[string]struct {
		change func(*v1beta1.RecoveryRun)
		want   v1beta1.DrillOutcome
	}{
		"verified": {func(*v1beta1.RecoveryRun) {}, v1beta1.DrillSucceeded},
		"too late": {func(r *v1beta1.RecoveryRun) {
			r.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionObjectiveMet, Status: metav1.ConditionFalse}}
		}, v1beta1.DrillMissed},
		"not matching":   {failed("NotMatching"), v1beta1.DrillFailed},
		"not cleaned up": {failed("CleanupFailed"), v1beta1.DrillFailed},
		"gave way":       {failed("Interrupted"), v1beta1.DrillInterrupted},
		"cancelled":      {failed("Cancelled"), v1beta1.DrillInterrupted},
		"goes on":        {func(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = nil }, ""},
		"no drill":       {func(r *v1beta1.RecoveryRun) { r.Spec.Operation = v1beta1.OperationRebuild }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			run := drillRun(func(r *v1beta1.RecoveryRun) {
				r.Status.FinishedAt = &metav1.MicroTime{}
				test.change(r)
			})
			if got := recovery.OutcomeOf(run); got != test.want {
				t.Errorf("outcome %q, want %q", got, test.want)
			}
		})
	}
}

func TestDrillOptions(t *testing.T) {
	o, err := engine.DrillOptions(v1beta1.DrillPolicy{
		Overrides: []v1beta1.DrillOverride{
			{Kind: "Deployment", Name: "a", Action: v1beta1.DrillKeep, Reason: "reads only"},
			{Name: "b", Action: v1beta1.DrillOmit},
		},
		Egress: &v1beta1.DrillEgress{Allow: []v1beta1.DrillDestination{{CIDR: "192.0.2.0/24", Ports: []int32{443}}}},
	})
	if err != nil || len(o.Overrides) != 2 || o.Overrides[0].Action != "Keep" || o.Overrides[0].Reason != "reads only" || o.Overrides[1].Action != "Omit" || o.OpenEgress || o.Destinations[0].CIDR != "192.0.2.0/24" {
		t.Errorf("options %+v, %v", o, err)
	}
	_, err = engine.DrillOptions(v1beta1.DrillPolicy{Egress: &v1beta1.DrillEgress{Allow: []v1beta1.DrillDestination{{CIDR: "999.0.0.0/8"}}}})
	if fault := recovery.AsFault(err); fault == nil || fault.Reason != "DrillRefused" {
		t.Errorf("a CIDR that is none: %v", err)
	}
}

func noCluster(string) string { return "" }
