package schedules

import (
	"cmp"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// entryOf returns an entry whose last time has the result of a run.
func entryOf(operation v1beta1.Direction, nominal string, status v1beta1.RecoveryRunStatus) *v1beta1.ScheduleRecord {
	entry := &v1beta1.ScheduleRecord{Transitions: []v1beta1.Transition{
		{Operation: operation, Nominal: nominal, Outcome: v1beta1.OutcomeRequested, Run: "run"},
	}}
	run := v1beta1.RecoveryRun{Name: "run", Status: status}
	run.Spec.Operation = v1beta1.Operation(operation)
	RecordRuns(entry, "dev", []v1beta1.RecoveryRun{run}, time.Time{})
	return entry
}

func TestSummaryOfDrills(t *testing.T) {
	var entries []*v1beta1.ScheduleRecord
	for _, objective := range []metav1.Condition{
		{Status: metav1.ConditionFalse},
		{Status: metav1.ConditionTrue},
		{Status: metav1.ConditionFalse, Reason: v1beta1.ReasonDataTooOld},
	} {
		objective.Type = v1beta1.ConditionObjectiveMet
		status := v1beta1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}, Conditions: []metav1.Condition{objective}}
		entries = append(entries, entryOf(v1beta1.DirectionDrill, "2026-11-30T08:00", status))
	}
	got := Summary(entries)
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
		var entries []*v1beta1.ScheduleRecord
		for _, state := range states {
			entry := entryOf(v1beta1.DirectionTeardown, at, cmp.Or(runs[state], runs["failed"]).Status)
			entry.Transitions = append(entry.Transitions, v1beta1.Transition{Operation: v1beta1.DirectionDrill, Nominal: "2026-11-30T08:00", Outcome: v1beta1.OutcomeMissed})
			if runs[state] == nil {
				entry.Transitions = append(entry.Transitions, v1beta1.Transition{Operation: v1beta1.DirectionTeardown, Nominal: at, Outcome: v1beta1.OutcomePostponed, Reason: state})
			}
			entries = append(entries, entry)
		}
		if got := Summary(entries); got != "Teardown "+at+": "+want {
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
				Name: "release", GenerateName: generateName,
				Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Until: &metav1.Time{Time: at(t, until)}},
			})
			d := table.Decide(Observed{Now: at(t, "2026-11-30 20:00"), Since: at(t, "2026-11-30 12:00"), State: Up, Holds: []Hold{hold}})
			seen, entry := Observed{Postponed: d.Postponed}, &v1beta1.ScheduleRecord{}
			if skipped, ok := d.Handled[v1beta1.DirectionTeardown]; ok {
				seen.Record(skipped.Record())
			}
			seen.Save(entry)
			if got := Summary([]*v1beta1.ScheduleRecord{entry}); got != "Teardown 2026-11-30T20:00: "+want {
				t.Errorf("until %s: got %q, want %s", until, got, want)
			}
		}
	}
}
