package decide

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
)

func byTimetable(o *recovery.Observation) {
	o.Run.Spec.Schedule = &v1beta1.ScheduledTime{Name: "nightly"}
}

// allHeld adds a hold without an end for the plans of all namespaces.
func allHeld(runs v1beta1.HeldRuns) change {
	return func(o *recovery.Observation) {
		o.Holds = append(o.Holds, v1beta1.Hold{
			Namespace: "refloat-system", Name: "stop",
			Spec: v1beta1.HoldSpec{Runs: runs, Reason: "the data center moves"},
		})
	}
}

// TestHoldOfAllPlans checks which runs it stops, and that it does so only before they delete
// anything.
func TestHoldOfAllPlans(t *testing.T) {
	sent := func(o *recovery.Observation) { requested(o); o.Cluster.DeletingSince = t0 }
	overriding := func(o *recovery.Observation) { o.Run.Spec.Overrides = []v1beta1.Override{v1beta1.OverrideHolds} }
	for name, c := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"a schedule":                {in(tearingDown, v1beta1.PhaseTeardown, byTimetable, allHeld(v1beta1.HoldAutomatic)), recovery.Fail},
		"a proposal":                {in(rebuilding, v1beta1.PhaseTeardown, proposal, allHeld(v1beta1.HoldAutomatic)), recovery.Fail},
		"a manual run":              {in(tearingDown, v1beta1.PhaseTeardown, allHeld(v1beta1.HoldAutomatic)), recovery.RecordDelete},
		"a manual run, all held":    {in(tearingDown, v1beta1.PhaseTeardown, allHeld(v1beta1.HoldAll)), recovery.Fail},
		"a schedule, all held":      {in(tearingDown, v1beta1.PhaseTeardown, byTimetable, allHeld(v1beta1.HoldAll)), recovery.Fail},
		"without the default":       {in(tearingDown, v1beta1.PhaseTeardown, allHeld("")), recovery.Fail},
		"too late":                  {in(tearingDown, v1beta1.PhaseTeardown, byTimetable, allHeld(v1beta1.HoldAutomatic), sent), recovery.Wait},
		"overridden from elsewhere": {in(tearingDown, v1beta1.PhaseTeardown, overriding, allHeld(v1beta1.HoldAll)), recovery.Fail},
	} {
		t.Run(name, func(t *testing.T) {
			d := Next(c.o)
			if step(d) != c.want || d.Failure != nil && (d.Failure.Reason != v1beta1.ReasonHeld ||
				!strings.Contains(d.Failure.Message, "Hold refloat-system/stop protects cluster dev: the data center moves; nothing was deleted. Wait, or ask an administrator")) {
				t.Errorf("%s %+v, want %s", d.Action, d.Failure, c.want)
			}
			if found := consent.Overridden(c.o); len(found) > 0 {
				t.Errorf("overridden %+v", found)
			}
		})
	}
}

// TestHoldInTheQueue checks that no automatic run starts during a hold of automatic runs, even if it
// deletes nothing, and that a teardown fails before it starts, so that its schedule repeats it.
func TestHoldInTheQueue(t *testing.T) {
	for name, c := range map[string]struct {
		operation v1beta1.Operation
		changes   []change
		want      recovery.Action
	}{
		"a manual run":         {rebuilding, []change{allHeld(v1beta1.HoldAutomatic)}, recovery.TakeLock},
		"a scheduled rebuild":  {rebuilding, []change{byTimetable, allHeld(v1beta1.HoldAutomatic)}, recovery.Wait},
		"a scheduled drill":    {drilling, []change{byTimetable, allHeld(v1beta1.HoldAutomatic)}, recovery.Wait},
		"a proposal":           {rebuilding, []change{proposal, allHeld(v1beta1.HoldAutomatic)}, recovery.Wait},
		"a scheduled teardown": {tearingDown, []change{byTimetable, allHeld(v1beta1.HoldAutomatic)}, recovery.Fail},
		"a rebuild, all held":  {rebuilding, []change{byTimetable, allHeld(v1beta1.HoldAll)}, recovery.TakeLock},
		"a drill, all held":    {drilling, []change{byTimetable, allHeld(v1beta1.HoldAll)}, recovery.TakeLock},
	} {
		run := &v1beta1.RecoveryRun{Namespace: "fleet", Name: "run", UID: "run-uid", Finalizers: []string{keys.FinalizerRun}, CreationTimestamp: metav1.NewTime(t0)}
		run.Spec = v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: c.operation}
		plan := &v1beta1.RecoveryPlan{Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev"}}}
		o := recovery.Observation{Now: t0, Run: run, Plan: plan, Lock: recovery.Lock{State: recovery.LockFree}}
		consent.Remember(&o.Record, run)
		for _, change := range c.changes {
			change(&o)
		}
		d := Next(o)
		if step(d) != c.want || d.Action == recovery.Wait && (!strings.Contains(d.Waiting, "Hold refloat-system/stop stops automatic runs: the data center moves") || d.Again == 0) {
			t.Errorf("%s: %+v, want %s", name, d, c.want)
		}
	}
}
