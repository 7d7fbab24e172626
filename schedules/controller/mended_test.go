package controller_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// failedMorning returns a schedule whose rebuild of 8:00 has failed. It is the second run, and its deadline is noon.
func (w *world) failedMorning() *v1alpha1.RecoverySchedule {
	s := w.office(func(s *v1alpha1.RecoveryScheduleSpec) { s.Rebuild.Missed = &v1alpha1.MissedPolicy{Deadline: "4h"} })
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
	w.refuse(runs, v1alpha1.ReasonStateInvalid)
}

// evaluated records a verdict ten minutes from now, and reconciles the schedule.
func (w *world) evaluated(s *v1alpha1.RecoverySchedule, verdict metav1.ConditionStatus) {
	w.t.Helper()
	w.clock.SetTime(w.clock.Now().Add(10 * time.Minute))
	plan, now := &v1alpha1.RecoveryPlan{}, metav1.NewTime(w.clock.Now())
	w.must(w.c.Get(w.t.Context(), client.ObjectKey{Namespace: w.ns, Name: "dev"}, plan))
	plan.Status.Recoverability = &v1alpha1.Recoverability{EvaluatedAt: &now}
	meta.SetStatusCondition(&plan.Status.Conditions, metav1.Condition{Type: v1alpha1.ConditionRecoverable, Status: verdict, Reason: "Test", LastTransitionTime: now})
	w.must(w.c.Status().Update(w.t.Context(), plan))
	w.must(w.reconcile(s))
}

func TestFailedMorningIsTriedAgain(t *testing.T) {
	t.Run("once for each change", func(t *testing.T) {
		w := newWorld(t)
		s := w.failedMorning()
		w.evaluated(s, metav1.ConditionFalse)
		w.runs(2)
		w.evaluated(s, metav1.ConditionTrue)
		w.failLast(3)
		w.evaluated(s, metav1.ConditionTrue)
		w.runs(3)
	})
	t.Run("not without end", func(t *testing.T) {
		w := newWorld(t)
		s := w.failedMorning()
		for attempt := 2; attempt < 9; attempt++ {
			w.evaluated(s, metav1.ConditionFalse)
			w.evaluated(s, metav1.ConditionTrue)
			w.failLast(1 + min(attempt, 6))
		}
	})
	t.Run("not after the deadline", func(t *testing.T) {
		w := newWorld(t)
		s := w.failedMorning()
		w.at("1 11:55", s)
		w.evaluated(s, metav1.ConditionTrue)
		w.runs(2)
	})
	t.Run("not if the cluster came back", func(t *testing.T) {
		w := newWorld(t)
		s := w.failedMorning()
		w.down["dev"] = false
		w.evaluated(s, metav1.ConditionTrue)
		w.runs(2)
	})
}
