package controller_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/schedules"
)

func allPlans(s *v1beta1.RecoveryScheduleSpec) {
	s.PlanRef, s.PlanSelector = nil, &metav1.LabelSelector{}
}

func (w *world) deleteRuns() {
	w.t.Helper()
	w.must(w.c.DeleteAllOf(w.t.Context(), &v1beta1.RecoveryRun{}, client.InNamespace(w.ns)))
}

// rename replaces the plan dev by the plan renamed. between is called when there is neither, or both.
func (w *world) rename(overlap bool, between func()) {
	w.t.Helper()
	old, renamed := scheduleload.Plan("dev"), scheduleload.Plan("dev")
	old.Namespace, renamed.Namespace, renamed.Name = w.ns, w.ns, "renamed"
	first, second := func() error { return w.c.Delete(w.t.Context(), old) }, func() error { return w.c.Create(w.t.Context(), renamed) }
	if overlap {
		first, second = second, first
	}
	w.must(first())
	between()
	w.must(second())
	w.must(w.reconcilePlans()) // before the schedule has seen it
}

// TestRenamedPlan checks that a teardown that waits for a hold is carried out by the plan's successor.
func TestRenamedPlan(t *testing.T) {
	for _, overlap := range []bool{false, true} {
		w := newWorld(t)
		s := w.office(allPlans)
		hold := w.hold("23:00")
		w.edit(hold, func() { hold.Spec.PlanRef = nil })
		w.at("20:00", s)
		w.rename(overlap, func() { w.at("21:30", s) })
		w.at("21:31", s)
		w.runs(0)
		w.at("23:00", s)
		if run, entries := w.runs(1)[0], w.record().Status.Schedules; run.Spec.PlanRef.Name != "renamed" || len(entries) != 1 {
			t.Errorf("a run of plan %s, and the entries %+v", run.Spec.PlanRef.Name, entries)
		}
	}
}

// TestTimeWithoutAPlan checks that the next plan of a cluster does not catch up on a teardown from before it existed.
func TestTimeWithoutAPlan(t *testing.T) {
	w := newWorld(t)
	s := w.office(allPlans)
	w.rename(false, func() { w.at("20:00", s) })
	w.at("20:10", s)
	w.runs(0)
	w.at("1 20:00", s)
	w.runs(1)
}

// TestDeletedRunsChangeNothing deletes each run as soon as it ends. It has its finalizer while the record lacks it.
func TestDeletedRunsChangeNothing(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.down["dev"] = true
	w.at("1 8:00", s)
	skipped := &v1beta1.SkippedCommit{Commit: "bad", Message: "it did not come up"}
	for _, next := range []struct{ fallback, at string }{{skipped.Message, "1 8:01"}, {"", "1 8:06"}} {
		runs := w.runs(1)
		runs[0].Status.StartedAt, runs[0].Status.FallbackCause = new(metav1.NewMicroTime(w.clock.Now())), next.fallback
		runs[0].Status.Pinned = &v1beta1.PinnedInputs{Commit: "bad"}
		runs[0].Status.Target = &v1beta1.Incarnation{Name: "dev", UID: "made"}
		w.refuse(runs, "TimedOut")
		w.down["dev"] = false
		run := &runs[0]
		w.edit(run, func() { run.Finalizers = []string{keys.FinalizerRun} })
		w.deleteRuns()
		for _, want := range []bool{true, false} {
			if schedules.Lacks(&w.record().Status.Schedules[0], run, w.clock.Now()) != want {
				t.Fatalf("the record lacks the run: %t", !want)
			}
			w.must(w.reconcile(s))
		}
		w.edit(run, func() { run.Finalizers = nil })
		w.restart()
		w.at(next.at, s)
		if got := w.runs(1)[0].Spec.Skipped; got == nil || *got != *skipped {
			t.Errorf("the run of %s skips %+v", next.at, got)
		}
	}
}

// TestDeletedRecord checks that a cluster that a user woke is not deleted again when the schedule loses its memory.
func TestDeletedRecord(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.at("20:00", s)
	w.finish()
	w.down["dev"] = false
	w.deleteRuns()
	w.must(w.c.Delete(t.Context(), w.record()))
	w.at("20:20", s)
	w.runs(0)
	w.at("1 20:00", s)
	w.runs(1)
}

// TestLockIsTakenMeanwhile lets a run take the lock between the read and the write of the schedule.
func TestLockIsTakenMeanwhile(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.must(w.reconcileSchedule(s))
	w.fail = func() error {
		w.fail = nil
		record := w.record()
		record.Spec.Holder = &v1beta1.RunIdentity{Name: "fast", UID: "fast"}
		return w.c.Update(t.Context(), record)
	}
	w.clock.SetTime(w.time("20:00"))
	w.must(w.reconcilePlans())
	w.outcome(s, teardown, "20:00", v1beta1.OutcomeRequested)
	if w.record().Spec.Holder == nil {
		t.Error("the lock is gone")
	}
}

// TestTwoSchedulesOfOnePlan checks that each has its own entry, which goes when it no longer selects the plan.
func TestTwoSchedulesOfOnePlan(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	drills := w.schedule("drills", func(s *v1beta1.RecoveryScheduleSpec) {
		s.PlanRef.Name, s.Teardown, s.Rebuild, s.Drill = "dev", nil, nil, &v1beta1.DrillTimes{Cron: "0 19 * * *"}
	})
	w.at("19:00", s, drills)
	w.at("20:00", s, drills)
	if w.remembered(drills).Drill == nil || w.remembered(drills).Teardown != nil || w.remembered(s).Drill != nil {
		t.Errorf("the record has %+v", w.record().Status)
	}
	w.edit(drills, func() { drills.Spec.PlanRef.Name = "another" })
	w.at("20:01", drills)
	if entries := w.record().Status.Schedules; len(entries) != 1 || entries[0].Name != s.Name {
		t.Errorf("the record has %+v", entries)
	}
}

// TestOnlyAffectedPlansAreTriggered checks that news of one plan do not cause work for the others.
func TestOnlyAffectedPlansAreTriggered(t *testing.T) {
	w := newWorld(t)
	s := w.office(allPlans)
	for _, step := range []struct {
		change func()
		want   string
	}{
		{func() { w.plan("qa", nil) }, "qa"},
		{func() { w.hold("23:00") }, ""},
		{func() { w.edit(s, func() { s.Spec.Teardown.Cron = "0 21 * * *" }) }, "dev qa"},
		{func() { w.edit(s, func() { s.Spec.Suspend = true }) }, "dev qa"},
	} {
		step.change()
		w.clock.Step(time.Minute)
		w.must(w.reconcileSchedule(s))
		if got := w.wokenPlans(); got != step.want {
			t.Errorf("triggered %q, want %q", got, step.want)
		}
	}
}

// TestEditThatIsNotReconciledYet checks that a plan does not act on a timetable whose start is not known yet.
func TestEditThatIsNotReconciledYet(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.edit(s, func() { s.Spec.Teardown.Cron = "30 11 * * *" })
	w.must(w.reconcilePlans())
	w.runs(0)
}

// TestANightOfAUserCountsOnce has a sleep and a wake between the times of two schedules.
func TestANightOfAUserCountsOnce(t *testing.T) {
	w := newWorld(t)
	first := w.office(allPlans)
	second := w.schedule("later", allPlans)
	w.at("12:01", first, second)
	for _, step := range []struct {
		at        string
		operation v1beta1.Operation
	}{{"13:00", v1beta1.OperationTeardown}, {"15:00", v1beta1.OperationRebuild}} {
		w.clock.SetTime(w.time(step.at))
		run := &v1beta1.RecoveryRun{Namespace: w.ns, GenerateName: "manual-"}
		run.Spec.PlanRef.Name, run.Spec.Operation = "dev", step.operation
		w.must(w.c.Create(t.Context(), run))
		w.finish()
		w.at(step.at, first, second)
	}
	entries := w.record().Status.Schedules
	if len(entries) != 2 || entries[0].Saved.Duration+entries[1].Saved.Duration != 2*time.Hour {
		t.Errorf("want two hours in total: %+v", entries)
	}
}
