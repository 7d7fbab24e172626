package schedules

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

func TestSummaryOfDrills(t *testing.T) {
	plans := make([]v1alpha1.ScheduledPlan, 3)
	for i, outcome := range []v1alpha1.DrillOutcome{v1alpha1.DrillMissed, v1alpha1.DrillSucceeded, v1alpha1.ReasonDataTooOld} {
		plans[i].Drill = &v1alpha1.HandledTime{Nominal: "2026-11-30T08:00", Outcome: v1alpha1.OutcomeRequested, Run: string(outcome)}
	}
	got := Summary(plans, func(outcome string) *v1alpha1.RecoveryRun {
		run := &v1alpha1.RecoveryRun{Status: v1alpha1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}, Outcome: v1alpha1.DrillOutcome(outcome)}}
		if outcome == v1alpha1.ReasonDataTooOld {
			run.Status.Outcome, run.Status.Conditions = v1alpha1.DrillMissed, []metav1.Condition{{Reason: outcome}}
		}
		return run
	})
	if want := "Drill 2026-11-30T08:00: 1 passed, 1 too slow, 1 with old data"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummary(t *testing.T) {
	const at = "2026-11-30T20:00"
	runs := map[string]*v1alpha1.RecoveryRun{
		"done":   {Status: v1alpha1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}}},
		"failed": {Status: v1alpha1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}, Failure: &v1alpha1.Failure{}}},
		"busy":   {},
	}
	for want, states := range map[string][]string{
		"2 deleted, 1 snoozed":           {"done", "Snoozed", "done"},
		"1 held":                         {"Held"},
		"1 deleted, 1 failed, 1 delayed": {"failed", "", "done"},
		"1 started, 1 deleted":           {"done", "busy"},
	} {
		plans := make([]v1alpha1.ScheduledPlan, len(states))
		for i, state := range states {
			plans[i].Name = "dev"
			plans[i].Drill = &v1alpha1.HandledTime{Nominal: "2026-11-30T08:00", Outcome: v1alpha1.OutcomeMissed}
			if runs[state] == nil {
				plans[i].Postponed = &v1alpha1.Postponement{Operation: v1alpha1.DirectionTeardown, Nominal: at, Reason: state}
			} else {
				plans[i].Teardown = &v1alpha1.HandledTime{Nominal: at, Outcome: v1alpha1.OutcomeRequested, Run: state}
			}
		}
		if got := Summary(plans, func(name string) *v1alpha1.RecoveryRun { return runs[name] }); got != "Teardown "+at+": "+want {
			t.Errorf("got %q, want %s", got, want)
		}
	}
}

// TestSummaryTellsHoldsFromSnoozes follows a hold to the summary, when it delays a teardown and when it
// skips one.
func TestSummaryTellsHoldsFromSnoozes(t *testing.T) {
	table := compiled(t, office(), nil)
	for generateName, want := range map[string]string{SnoozePrefix("dev"): "1 snoozed", "": "1 held"} {
		for _, until := range []string{"2026-11-30 23:00", "2026-12-01 09:00"} {
			hold := HoldOf(&v1alpha1.Hold{
				ObjectMeta: metav1.ObjectMeta{Name: "release", GenerateName: generateName},
				Spec:       v1alpha1.HoldSpec{PlanRef: &v1alpha1.PlanReference{Name: "dev"}, Until: &metav1.Time{Time: at(t, until)}},
			})
			d := table.Decide(Observed{Now: at(t, "2026-11-30 20:00"), Since: at(t, "2026-11-30 12:00"), State: Up, Holds: []Hold{hold}})
			plan := v1alpha1.ScheduledPlan{Name: "dev", Postponed: d.Postponed}
			if skipped, ok := d.Handled[v1alpha1.DirectionTeardown]; ok {
				plan.Teardown = skipped.Record()
			}
			if got := Summary([]v1alpha1.ScheduledPlan{plan}, nil); got != "Teardown 2026-11-30T20:00: "+want {
				t.Errorf("until %s: got %q, want %s", until, got, want)
			}
		}
	}
}
