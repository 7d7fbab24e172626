package controller_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// refuse ends unfinished runs like the run controller does before it starts them.
func (w *world) refuse(runs []v1beta1.RecoveryRun, reason string) {
	w.t.Helper()
	now := metav1.NewMicroTime(w.clock.Now())
	for i := range runs {
		if run := &runs[i]; run.Status.FinishedAt == nil {
			run.Status.FinishedAt = &now
			run.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhasePreflight, Reason: reason, Message: "no"}
			w.must(w.c.Status().Update(w.t.Context(), run))
		}
	}
}

// TestSnoozeAfterTheRequest snoozes a cluster while its teardown is queued. The teardown is made up
// for once, after the snooze.
func TestSnoozeAfterTheRequest(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.at("20:00", s)
	first := w.runs(1)[0]
	if by := first.Spec.Schedule; by.StartBy == nil || !by.StartBy.Time.Equal(w.time("1 8:00")) || by.Timetable != schedules.Digest(&s.Spec) {
		t.Errorf("requested %+v", by)
	}
	w.at("20:30", s)
	w.hold("23:00")
	w.refuse([]v1beta1.RecoveryRun{first}, v1beta1.ReasonHeld)
	w.at("20:31", s)
	w.postponed(s, "23:00", "")
	w.nextTeardown(s, "23:00")
	w.at("22:59", s)
	w.runs(1)
	w.at("23:00", s)
	w.outcome(s, teardown, "20:00", v1beta1.OutcomeRequested)
	w.runs(2)
	w.finish()
	w.down["dev"] = false // the cluster was rebuilt manually
	w.at("23:30", s)
	w.runs(2)
}

// TestGivenUp checks that a time whose run could not start in time counts as missed, with one
// warning.
func TestGivenUp(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.at("20:00", s)
	w.refuse(w.runs(1), v1beta1.ReasonNotStarted)
	w.at("1 7:00", s)
	w.outcome(s, teardown, "20:00", v1beta1.OutcomeMissed)
	w.tells("Warning TimeMissed: Teardown of")
	w.at("1 7:01", s)
	w.tells("")
	w.runs(1)
}

// TestNoNoticeDuringAHold checks that there is no notice for a teardown that a hold prevents, but
// one before the hold ends.
func TestNoNoticeDuringAHold(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) {
		s.Teardown.Notice = &v1beta1.Duration{Duration: 15 * time.Minute}
	})
	w.hold("23:00")
	for _, at := range []string{"19:45", "19:59", "20:00", "22:44"} {
		w.at(at, s)
		w.tells("")
		w.nextTeardown(s, "23:00")
	}
	w.at("22:45", s)
	w.tells("TeardownNear")
	w.at("22:50", s)
	w.tells("")
	w.at("23:00", s)
	w.runs(1)
}

// TestManyPlans checks that a new controller continues with the records of all plans.
func TestManyPlans(t *testing.T) {
	w := newWorld(t)
	const n = 30
	for i := range n {
		w.plan(fmt.Sprintf("dev-%02d", i), nil)
	}
	s := w.schedule("all", func(s *v1beta1.RecoveryScheduleSpec) { s.PlanRef, s.PlanSelector = nil, &metav1.LabelSelector{} })
	w.at("12:00", s)
	w.at("20:00", s)
	runs := w.runs(n)
	version := s.ResourceVersion
	w.restart()
	w.at("20:30", s)
	if s.ResourceVersion != version {
		t.Error("written although nothing happened")
	}
	w.refuse(runs[:1], v1beta1.ReasonHeld)
	w.at("20:40", s) // after the hold the run is repeated
	for _, run := range w.runs(n + 1) {
		if run.Spec.PlanRef.Name != runs[0].Spec.PlanRef.Name && !strings.HasPrefix(run.Name, run.Spec.PlanRef.Name+"-teardown-") {
			t.Errorf("run %s", run.Name)
		}
	}
}
