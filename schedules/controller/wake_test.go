package controller_test

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

func withNotice(s *v1beta1.RecoveryScheduleSpec) {
	s.Teardown.Notice = &v1beta1.Duration{Duration: 15 * time.Minute}
}

// wake brings the cluster up, with the hold of refloat wake --for.
func (w *world) wake(until string) {
	w.t.Helper()
	w.down["dev"] = false
	w.must(w.c.Create(w.t.Context(), &v1beta1.Hold{
		Namespace: w.ns, GenerateName: schedules.WakePrefix("dev"), Annotations: map[string]string{keys.AnnotationChangedBy: "dana"},
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Until: new(metav1.NewTime(w.time(until))), Reason: "woken"},
	}))
}

func TestWakeEndsAtNight(t *testing.T) {
	w := newWorld(t)
	s := w.office(withNotice)
	w.at("20:00", s)
	w.finish()
	w.at("21:00", s)
	w.wake("23:00")
	w.at("21:01", s)
	w.nextTeardown(s, "23:00")
	w.emitted()
	w.at("22:45", s)
	w.tells("will be deleted at 23:00")
	w.at("22:58", s)
	w.runs(1)
	if again := w.again["dev"]; !again.Equal(w.time("23:00")) {
		t.Errorf("to be called up at %s", again)
	}
	w.at("23:00", s)
	w.runs(2)
	w.finish()

	// The ended hold has no effect on a later wake without --for, nor on the morning.
	w.down["dev"] = false
	w.at("23:10", s)
	w.runs(2)
	w.down["dev"] = true
	w.at("1 08:00", s)
	w.runs(3)
	w.outcome(s, v1beta1.DirectionRebuild, "1 08:00", v1beta1.OutcomeRequested)
}

func TestWhoWakesCannotApproveTheEnd(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.edit(s, func() { s.Annotations = map[string]string{keys.AnnotationChangedBy: "root"} })
	w.at("19:00", s)
	w.at("20:00", s)
	w.finish()
	w.wake("23:00")
	w.at("23:00", s)
	for _, run := range w.runs(2) {
		want := []string{"root", "dana"}
		if run.Finished() { // that of the evening
			want = want[:1]
		}
		if got := run.Spec.Schedule.Authors; !slices.Equal(got, want) {
			t.Errorf("run %s has the authors %q, want %q", run.Name, got, want)
		}
	}
}

func TestWakeThatEndsByDayDeletesNothing(t *testing.T) {
	w := newWorld(t)
	s := w.office(withNotice)
	w.wake("14:00")
	w.at("13:00", s)
	w.nextTeardown(s, "20:00")
	w.at("14:00", s)
	w.runs(0)
}

func TestWakeOfAnotherPlanDeletesNothing(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	second := &v1beta1.RecoveryPlan{}
	w.must(w.c.Get(t.Context(), client.ObjectKey{Namespace: w.ns, Name: "dev"}, second))
	second.ObjectMeta = metav1.ObjectMeta{Namespace: w.ns, Name: "second"}
	w.must(w.c.Create(t.Context(), second))
	w.at("20:00", s)
	w.finish()
	w.down["dev"] = false
	w.must(w.c.Create(t.Context(), &v1beta1.Hold{
		Namespace: w.ns, GenerateName: schedules.WakePrefix("second"),
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "second"}, Until: new(metav1.NewTime(w.time("23:00"))), Reason: "woken"},
	}))
	w.at("23:00", s)
	w.runs(1)
}

func TestRefusedTeardownIsRepeatedOnce(t *testing.T) {
	w := newWorld(t)
	s := w.office(withNotice)
	refuse := func(runs int) {
		now := metav1.NewMicroTime(w.clock.Now())
		for _, run := range w.runs(runs) {
			if !run.Finished() {
				run.Status.StartedAt, run.Status.FinishedAt = &now, &now
				run.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhasePreflight, Reason: v1beta1.ReasonWouldLose, Message: "a ConfigMap"}
				w.must(w.c.Status().Update(t.Context(), &run))
			}
		}
	}
	w.at("20:00", s)
	refuse(1)
	w.at("20:01", s)
	w.nextTeardown(s, "21:01")
	w.emitted()
	w.at("20:57", s)
	w.tells("will be deleted at 21:01")
	w.at("21:01", s)
	refuse(2)
	w.at("21:02", s)
	w.at("22:02", s)
	w.runs(2)
	w.nextTeardown(s, "1 20:00")
}
