package schedules

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestResultOfADrill(t *testing.T) {
	for want, objective := range map[v1beta1.TransitionResult]metav1.Condition{
		v1beta1.TransitionSucceeded:  {Status: metav1.ConditionTrue},
		v1beta1.TransitionTooSlow:    {Status: metav1.ConditionFalse},
		v1beta1.TransitionDataTooOld: {Status: metav1.ConditionFalse, Reason: v1beta1.ReasonDataTooOld},
	} {
		objective.Type = v1beta1.ConditionObjectiveMet
		run := v1beta1.RecoveryRun{Name: "run"}
		run.Spec.Operation = v1beta1.OperationDrill
		run.Status = v1beta1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}, Conditions: []metav1.Condition{objective}}
		entry := &v1beta1.ScheduleRecord{Transitions: []v1beta1.Transition{
			{Operation: v1beta1.DirectionDrill, Nominal: "2026-11-30T08:00", Outcome: v1beta1.OutcomeRequested, Run: run.Name},
		}}
		RecordRuns(entry, "dev", []v1beta1.RecoveryRun{run}, time.Time{}, false)
		if got := entry.Transitions[0].Result; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// TestRecordTellsHoldsFromSnoozes follows a hold to the record, when it delays a teardown and when it skips one.
func TestRecordTellsHoldsFromSnoozes(t *testing.T) {
	table := compiled(t, office(), nil)
	for generateName, want := range map[string]string{SnoozePrefix("dev"): v1beta1.ReasonSnoozed, "": v1beta1.ReasonHeld} {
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
			if len(entry.Transitions) != 1 || entry.Transitions[0].Reason != want {
				t.Errorf("until %s: got %+v, want the reason %s", until, entry.Transitions, want)
			}
		}
	}
}
