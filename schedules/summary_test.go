package schedules

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestSummaryOfDrills(t *testing.T) {
	plans := make([]v1beta1.ScheduledPlan, 3)
	for i, outcome := range []v1beta1.DrillOutcome{v1beta1.DrillMissed, v1beta1.DrillSucceeded, v1beta1.ReasonDataTooOld} {
		plans[i].Drill = &v1beta1.HandledTime{Nominal: "2026-11-30T08:00", Outcome: v1beta1.OutcomeRequested, Run: string(outcome)}
	}
	got := Summary(plans, func(outcome string) *v1beta1.RecoveryRun {
		run := &v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}, Outcome: v1beta1.DrillOutcome(outcome)}}
		if outcome == v1beta1.ReasonDataTooOld {
			run.Status.Outcome, run.Status.Conditions = v1beta1.DrillMissed, []metav1.Condition{{Reason: outcome}}
		}
		return run
	})
	if want := "Drill 2026-11-30T08:00: 1 passed, 1 too slow, 1 with old data"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummary(t *testing.T) {
	const at = "2026-11-30T20:00"
	runs := map[string]*v1beta1.RecoveryRun{
		"done":   {Status: v1beta1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}}},
		"failed": {Status: v1beta1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}, Failure: &v1beta1.Failure{}}},
		"busy":   {},
	}
	for want, states := range map[string][]string{
		"2 deleted, 1 snoozed":           {"done", "Snoozed", "done"},
		"1 held":                         {"Held"},
		"1 deleted, 1 failed, 1 delayed": {"failed", "", "done"},
		"1 started, 1 deleted":           {"done", "busy"},
	} {
		plans := make([]v1beta1.ScheduledPlan, len(states))
		for i, state := range states {
			plans[i].Name = "dev"
			plans[i].Drill = &v1beta1.HandledTime{Nominal: "2026-11-30T08:00", Outcome: v1beta1.OutcomeMissed}
			if runs[state] == nil {
				plans[i].Postponed = &v1beta1.Postponement{Operation: v1beta1.DirectionTeardown, Nominal: at, Reason: state}
			} else {
				plans[i].Teardown = &v1beta1.HandledTime{Nominal: at, Outcome: v1beta1.OutcomeRequested, Run: state}
			}
		}
		if got := Summary(plans, func(name string) *v1beta1.RecoveryRun { return runs[name] }); got != "Teardown "+at+": "+want {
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
			hold := HoldOf(&v1beta1.Hold{
				ObjectMeta: metav1.ObjectMeta{Name: "release", GenerateName: generateName},
				Spec:       v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Until: &metav1.Time{Time: at(t, until)}},
			})
			d := table.Decide(Observed{Now: at(t, "2026-11-30 20:00"), Since: at(t, "2026-11-30 12:00"), State: Up, Holds: []Hold{hold}})
			plan := v1beta1.ScheduledPlan{Name: "dev", Postponed: d.Postponed}
			if skipped, ok := d.Handled[v1beta1.DirectionTeardown]; ok {
				plan.Teardown = skipped.Record()
			}
			if got := Summary([]v1beta1.ScheduledPlan{plan}, nil); got != "Teardown 2026-11-30T20:00: "+want {
				t.Errorf("until %s: got %q, want %s", until, got, want)
			}
		}
	}
}
