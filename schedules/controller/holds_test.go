package controller_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

func TestHoldPostpones(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.hold("23:30")
	w.at("20:00", s)
	w.postponed(s, "23:30", "hold release: release night")
	w.nextTeardown(s, "23:30")
	version := w.version(s)
	w.at("23:25", s)
	if w.version(s) != version {
		t.Error("written although nothing happened")
	}
	w.runs(0)
	if again := w.again["dev"]; !again.Equal(w.time("23:30")) {
		t.Errorf("to be called up at %s", again)
	}
	w.at("23:30", s)
	w.runs(1)
	if w.remembered(s).Postponed != nil {
		t.Errorf("still postponed: %+v", w.remembered(s).Postponed)
	}
}

func TestSnoozeDelaysOnlyItsPlan(t *testing.T) {
	w := newWorld(t)
	w.plan("qa", nil)
	w.plan("test", nil)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) {
		s.PlanRef, s.PlanSelector, s.Teardown.Cron = nil, &metav1.LabelSelector{}, "Mon-Thu 20:00, Fri-Sun 20:00"
	})
	w.must(w.c.Create(t.Context(), &v1beta1.Hold{
		Namespace: w.ns, GenerateName: schedules.SnoozePrefix("dev"),
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Until: new(metav1.NewTime(w.time("23:00"))), Reason: "release"},
	}))
	w.at("20:00", s)
	w.runs(2)
	w.finish()
	w.at("20:10", s)
	w.runs(2)
	w.at("23:00", s)
	w.runs(3)
}

func TestHoldIntoTheNextDay(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.hold("1 9:00")
	w.at("19:00", s)
	w.nextTeardown(s, "1 20:00")
	w.at("20:00", s)
	w.outcome(s, teardown, "20:00", v1beta1.OutcomeSkipped)
	w.tells("Normal TimeSkipped: Teardown of")
	w.at("1 9:30", s)
	w.runs(0)
}

func TestHoldThatBeginsLater(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	hold := w.hold("1 23:00")
	w.edit(hold, func() { hold.Spec.From = new(metav1.NewTime(w.time("1 0:00"))) })
	for i, at := range []string{"20:00", "1 8:00"} {
		w.at(at, s)
		w.runs(i + 1)
		w.finish()
	}
	w.nextTeardown(s, "1 23:00")
	w.at("1 20:00", s)
	w.runs(2)
	w.at("1 23:00", s)
	w.runs(3)
}

// TestHoldOnAnotherPlan checks that a hold on another plan for the same cluster also postpones the
// teardown, because the run would respect it.
func TestHoldOnAnotherPlan(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	twin := w.plan("twin", nil)
	w.edit(twin, func() { twin.Spec.Cluster.Name = "dev" })
	hold := w.hold("23:30")
	w.edit(hold, func() { hold.Spec.PlanRef.Name = "twin" })
	w.at("20:00", s)
	w.runs(0)
	w.postponed(s, "23:30", "hold release: release night")
}

// TestHoldOfAllPlans checks that a hold without a plan delays the runs of its namespace, or of all
// namespaces if it is in that of the controller.
func TestHoldOfAllPlans(t *testing.T) {
	for _, everywhere := range []bool{false, true} {
		w := newWorld(t)
		s := w.office(nil)
		hold := &v1beta1.Hold{Namespace: w.ns, Name: "stop", Spec: v1beta1.HoldSpec{Runs: v1beta1.HoldAutomatic, Reason: "the data center moves"}}
		if everywhere {
			hold.Namespace, w.r.System = "refloat-system", "refloat-system"
		}
		w.must(w.c.Create(t.Context(), hold))
		w.at("20:00", s)
		w.runs(0)
		w.postponed(s, "1 8:00", "hold "+hold.Namespace+"/stop: the data center moves")
		if s.Status.NextTeardown != nil {
			t.Errorf("next teardown %s", s.Status.NextTeardown)
		}
		w.must(w.c.Delete(t.Context(), hold))
		w.at("22:00", s)
		w.runs(1)
	}
}

func TestHoldIsDeleted(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	hold := w.hold("23:30")
	w.at("20:00", s)
	w.must(w.c.Delete(t.Context(), hold))
	w.at("22:00", s)
	w.runs(1)
}
