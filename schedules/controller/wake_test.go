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

// timed creates a hold as a developer can with kubectl.
func (w *world) timed(prefix, until string) {
	w.t.Helper()
	w.must(w.c.Create(w.t.Context(), &v1beta1.Hold{
		Namespace: w.ns, GenerateName: prefix, CreationTimestamp: metav1.NewTime(w.clock.Now()),
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Until: new(metav1.NewTime(w.time(until))), Reason: "busy"},
	}))
}

func snoozesTwoHours(s *v1beta1.RecoveryScheduleSpec) {
	withNotice(s)
	s.Teardown.MaxSnooze = &v1beta1.Duration{Duration: 2 * time.Hour}
}

func TestMaxSnoozeLimitsHoldsFromKubectl(t *testing.T) {
	for name, hold := range map[string]func(*world){
		"long snooze": func(w *world) { w.timed(schedules.SnoozePrefix("dev"), "3 12:00") },
		"long wake":   func(w *world) { w.wake("3 12:00") },
		"chain of wakes": func(w *world) {
			for _, until := range []string{"21:00", "21:59", "22:01", "23:30"} {
				w.wake(until)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			s := w.office(snoozesTwoHours)
			hold(w)
			w.at("19:00", s)
			w.nextTeardown(s, "22:00")
			w.at("20:00", s)
			w.at("21:50", s)
			w.tells("will be deleted at 22:00")
			w.nextTeardown(s, "22:00")
			w.runs(0)
			w.at("22:00", s)
			w.at("22:02", s)
			if run := w.runs(1)[0]; run.Spec.Cancel != nil {
				t.Errorf("the run was withdrawn: %+v", run.Spec.Cancel)
			}
		})
	}
}

func TestEndOfAWakeDoesNotCutAnotherShort(t *testing.T) {
	w := newWorld(t)
	s := w.office(snoozesTwoHours)
	w.at("20:00", s)
	w.finish()
	w.wake("21:00")
	w.wake("1 02:00")
	for _, now := range []string{"21:00", "23:00", "1 01:59"} {
		w.at(now, s)
		w.runs(1)
	}
	w.at("1 02:00", s)
	w.runs(2)
}

func TestSleepEnds(t *testing.T) {
	for name, test := range map[string]struct{ until, still, back string }{
		"by day":          {"16:00", "15:59", "16:00"},
		"at night":        {"22:00", "22:00", "1 08:00"},
		"after a morning": {"1 12:00", "1 08:00", "1 12:00"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			s := w.office(nil)
			w.at("13:00", s)
			w.down["dev"] = true
			w.timed(schedules.SleepPrefix("dev"), test.until)
			w.at(test.still, s)
			w.runs(0)
			w.at(test.back, s)
			if run := w.runs(1)[0]; run.Spec.Operation != v1beta1.OperationRebuild || run.Spec.Expect.ClusterUID != "" {
				t.Errorf("%+v", run.Spec)
			}
			w.finish()
			w.at(test.back, s)
			w.runs(1)
		})
	}
}

// TestSleepAfterAnEarlyRebuild has the earliest end that refloat sleep --for gives its hold then.
func TestSleepAfterAnEarlyRebuild(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) {
		s.Rebuild = &v1beta1.RebuildTimes{ReadyBy: "8:00", Expected: &v1beta1.Duration{Duration: time.Hour}}
	})
	for _, now := range []string{"20:00", "1 07:00"} {
		w.at(now, s)
		w.finish()
	}
	w.at("1 07:10", s)
	w.down["dev"] = true
	w.timed(schedules.SleepPrefix("dev"), "1 08:01")
	w.at("1 08:00", s)
	w.runs(2)
	w.at("1 08:01", s)
	w.runs(3)
	w.finish()
	w.at("1 08:05", s)
	w.runs(3)
	w.at("1 20:00", s)
	w.runs(4)
}

func TestSleepNeitherReplacesNorProtectsACluster(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.timed(schedules.SleepPrefix("dev"), "16:00")
	w.timed(schedules.SleepPrefix("dev"), "23:00")
	w.at("13:00", s)
	w.at("16:00", s)
	w.runs(0)
	w.at("20:00", s)
	w.runs(1)
}

// TestUnusedSleepDoesNotCostAMorning has a cluster that is up in spite of sleep --for, after a refusal or a wake.
func TestUnusedSleepDoesNotCostAMorning(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.timed(schedules.SleepPrefix("dev"), "3 12:00")
	w.at("20:00", s)
	w.finish()
	w.at("1 08:00", s)
	w.runs(2)
}

func TestSleepOfAnotherPlanProtectsNothing(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	second := &v1beta1.RecoveryPlan{}
	w.must(w.c.Get(t.Context(), client.ObjectKey{Namespace: w.ns, Name: "dev"}, second))
	second.ObjectMeta = metav1.ObjectMeta{Namespace: w.ns, Name: "second"}
	w.must(w.c.Create(t.Context(), second))
	w.must(w.c.Create(t.Context(), &v1beta1.Hold{
		Namespace: w.ns, GenerateName: schedules.SleepPrefix("second"),
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "second"}, Until: new(metav1.NewTime(w.time("3 12:00"))), Reason: "asleep"},
	}))
	w.at("20:00", s)
	w.runs(1)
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
