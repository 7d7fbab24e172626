package controller_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// failedMorning returns a schedule whose rebuild of 8:00 has failed. It is the second run.
func (w *world) failedMorning() *v1beta1.RecoverySchedule {
	s := w.office(nil)
	w.at("20:00", s)
	w.finish()
	w.at("1 8:00", s)
	w.failLast(2)
	return s
}

// failLast lets the unfinished one of so many runs start, and fail at once.
func (w *world) failLast(count int) {
	w.t.Helper()
	runs := w.runs(count)
	for i := range runs {
		runs[i].Status.StartedAt = new(metav1.NewMicroTime(w.clock.Now()))
	}
	w.refuse(runs, v1beta1.ReasonStateInvalid)
}

// evaluated records a verdict ten minutes from now, and reconciles the schedule.
func (w *world) evaluated(s *v1beta1.RecoverySchedule, verdict metav1.ConditionStatus) {
	w.t.Helper()
	w.clock.SetTime(w.clock.Now().Add(10 * time.Minute))
	plan, now := &v1beta1.RecoveryPlan{}, metav1.NewTime(w.clock.Now())
	w.must(w.c.Get(w.t.Context(), client.ObjectKey{Namespace: w.ns, Name: "dev"}, plan))
	plan.Status.Check = &v1beta1.CheckStatus{CheckedAt: &now}
	meta.SetStatusCondition(&plan.Status.Conditions, metav1.Condition{Type: v1beta1.ConditionRecoverable, Status: verdict, Reason: "Test", LastTransitionTime: now})
	w.must(w.c.Status().Update(w.t.Context(), plan))
	w.must(w.reconcile(s))
}

// failedThreeTimes continues failedMorning until all ordinary attempts have failed.
func (w *world) failedThreeTimes() *v1beta1.RecoverySchedule {
	s := w.failedMorning()
	w.at("1 8:04", s)
	w.runs(2)
	w.postponed(s, "1 8:05", "is repeated")
	w.at("1 8:05", s)
	w.failLast(3)
	w.at("1 8:10", s)
	w.failLast(4)
	w.at("1 9:00", s)
	w.runs(4)
	return s
}

func TestFailedMorningIsTriedAgain(t *testing.T) {
	for name, test := range map[string]func(w *world){
		"three times, and once for each fix": func(w *world) {
			s := w.failedThreeTimes()
			w.evaluated(s, metav1.ConditionFalse)
			w.runs(4)
			w.evaluated(s, metav1.ConditionTrue)
			w.failLast(5)
			w.evaluated(s, metav1.ConditionTrue)
			w.runs(5)
		},
		"not without end": func(w *world) {
			s := w.failedThreeTimes()
			for attempt := 4; attempt < 9; attempt++ {
				w.evaluated(s, metav1.ConditionFalse)
				w.evaluated(s, metav1.ConditionTrue)
				w.failLast(1 + min(attempt, 6))
			}
		},
		"not after the next teardown": func(w *world) {
			s := w.failedMorning()
			w.at("1 20:00", s)
			w.evaluated(s, metav1.ConditionTrue)
			w.runs(2)
			w.outcome(s, rebuild, "1 8:00", v1beta1.OutcomeRequested)
		},
		"not if the cluster came back": func(w *world) {
			s := w.failedMorning()
			w.down["dev"] = false
			w.evaluated(s, metav1.ConditionTrue)
			w.runs(2)
		},
		"not if a user rejected it": func(w *world) {
			s := w.failedMorning()
			for _, run := range w.runs(2) {
				if run.Status.Failure != nil {
					run.Status.Failure.Reason = v1beta1.ReasonCancelled
					w.must(w.c.Status().Update(w.t.Context(), &run))
				}
			}
			w.evaluated(s, metav1.ConditionTrue)
			w.runs(2)
		},
	} {
		t.Run(name, func(t *testing.T) { test(newWorld(t)) })
	}
}
