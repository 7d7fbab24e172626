package controller_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	teardown = v1beta1.DirectionTeardown
	rebuild  = v1beta1.DirectionRebuild
)

// TestADay tears a cluster down and rebuilds it. Nothing is written in between.
func TestADay(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	version := w.version(s)
	for _, at := range []string{"12:00", "13:00", "19:59"} {
		w.at(at, s)
	}
	if w.version(s) != version {
		t.Errorf("written although nothing happened: %s, %s", version, w.version(s))
	}
	if again := w.again["dev"]; !again.Equal(w.time("20:00")) {
		t.Errorf("to be called up at %s", again)
	}
	w.at("20:00", s)
	run := w.runs(1)[0]
	if run.Spec.Operation != v1beta1.OperationTeardown || run.Spec.Schedule.UID != s.UID || run.Labels[keys.LabelSchedule] != string(s.UID) {
		t.Errorf("run %+v", run.Spec)
	}
	if run.Spec.RequestedBy == "" {
		t.Error("spec.requestedBy is empty, so the run cannot be approved")
	}
	w.outcome(s, teardown, "20:00", v1beta1.OutcomeRequested)
	version = w.version(s)
	w.at("20:01", s)
	if w.version(s) != version {
		t.Error("written although nothing happened")
	}
	w.finish()
	w.at("20:10", s)
	version = w.version(s) // with the result of the run
	w.at("21:00", s)
	if w.version(s) != version {
		t.Error("written although nothing happened since the run ended")
	}
	w.at("1 8:00", s)
	w.outcome(s, rebuild, "1 8:00", v1beta1.OutcomeRequested)
	w.runs(2)
	w.tells("")
}

func TestSuspendAndResume(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.edit(s, func() { s.Spec.Suspend = true })
	w.at("19:00", s)
	w.condition(s, v1beta1.ConditionReady, metav1.ConditionFalse, "Suspended", "are skipped")
	w.at("20:00", s)
	w.edit(s, func() { s.Spec.Suspend = false })
	w.at("20:30", s)
	w.condition(s, v1beta1.ConditionReady, metav1.ConditionTrue, "AsExpected", "1 plan")
	w.runs(0)
	w.at("1 20:00", s)
	w.runs(1)
}

func TestEditedSchedule(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.edit(s, func() { s.Spec.Teardown.Cron = "30 11 * * *" })
	w.at("12:01", s)
	w.runs(0)
	w.edit(s, func() { s.Spec.Teardown.Cron = "30 12 * * *" })
	w.at("12:10", s)
	w.runs(0)
	w.at("12:30", s)
	w.runs(1)
}

func TestLabelComesLater(t *testing.T) {
	w := newWorld(t)
	plan := w.plan("dev", nil)
	s := w.schedule("all", func(s *v1beta1.RecoveryScheduleSpec) {
		s.PlanRef, s.PlanSelector = nil, &metav1.LabelSelector{MatchLabels: map[string]string{"tier": "dev"}}
	})
	w.at("12:00", s)
	w.condition(s, v1beta1.ConditionReady, metav1.ConditionFalse, "PlanNotFound", "no plan")
	w.edit(plan, func() { plan.Labels = map[string]string{"tier": "dev"} })
	w.at("20:10", s)
	w.runs(0)
	if s.Status.PlanCount != 1 {
		t.Errorf("%d plans", s.Status.PlanCount)
	}
	w.at("1 20:00", s)
	w.runs(1)
}

func (w *world) hold(until string) *v1beta1.Hold {
	w.t.Helper()
	h := &v1beta1.Hold{
		Namespace: w.ns, Name: "release",
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Until: new(metav1.NewTime(w.time(until))), Reason: "release night"},
	}
	w.must(w.c.Create(w.t.Context(), h))
	return h
}

func (w *world) postponed(s *v1beta1.RecoverySchedule, until, says string) {
	w.t.Helper()
	p := w.remembered(s).Postponed
	if p == nil || !p.Until.Time.Equal(w.time(until)) || !strings.Contains(p.Message, says) {
		w.t.Errorf("postponed: %+v, want until %s, %q", p, w.time(until), says)
	}
}

// nextTeardown checks the next teardown in the status, which takes holds into account.
func (w *world) nextTeardown(s *v1beta1.RecoverySchedule, at string) {
	w.t.Helper()
	if next := s.Status.NextTeardown; next == nil || !next.Time.Equal(w.time(at)) {
		w.t.Errorf("next teardown %s, want %s", next, w.time(at))
	}
}

// TestAnotherClusterIsActive checks that no rebuild starts for a cluster that a failover fenced, until
// after the failback.
func TestAnotherClusterIsActive(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.down["dev"], w.elsewhere = true, map[string]string{"dev": "plan standby has been active for plan dev"}
	w.at("1 8:00", s)
	w.outcome(s, rebuild, "1 08:00", v1beta1.OutcomeSkipped)
	w.tells("plan standby has been active for plan dev")
	w.runs(0)
	w.elsewhere = nil
	w.at("2 8:00", s)
	w.runs(1)
}

// TestBrokenIsRecreated checks that a rebuild may delete a cluster that the last rebuild left
// broken. A rebuild after a teardown must not delete an existing cluster.
func TestBrokenIsRecreated(t *testing.T) {
	for _, broken := range []bool{true, false} {
		w := newWorld(t)
		s := w.office(nil)
		if broken {
			failed := &v1beta1.RecoveryRun{Namespace: s.Namespace, Name: "failed"}
			failed.Spec = v1beta1.RecoveryRunSpec{PlanRef: *s.Spec.PlanRef, Operation: v1beta1.OperationRebuild}
			w.must(w.c.Create(t.Context(), failed))
			at := metav1.NewMicroTime(w.time("12:00"))
			failed.Status.StartedAt, failed.Status.FinishedAt = &at, &at
			failed.Status.Target = &v1beta1.Incarnation{Name: "dev", UID: "made"}
			failed.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseWaves, Reason: "TimedOut", Message: "too late"}
			w.must(w.c.Status().Update(t.Context(), failed))
		} else {
			w.down[s.Spec.PlanRef.Name] = true
		}
		w.at("1 8:00", s)
		for _, run := range w.runs(map[bool]int{true: 2, false: 1}[broken]) {
			if run.Spec.Schedule != nil && (run.Spec.Expect.ClusterUID != "") != broken {
				t.Errorf("broken %t: it deletes Cluster %q", broken, run.Spec.Expect.ClusterUID)
			}
		}
	}
}

// TestGoodAfterAFailover checks that a cluster counts as good after a successful failover to it,
// although its last rebuild failed.
func TestGoodAfterAFailover(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	ended := func(name string, operation v1beta1.Operation, at string, change func(*v1beta1.RecoveryRun)) {
		run := &v1beta1.RecoveryRun{Namespace: s.Namespace, Name: name}
		run.Spec = v1beta1.RecoveryRunSpec{PlanRef: *s.Spec.PlanRef, Operation: operation}
		change(run)
		status := run.Status
		w.must(w.c.Create(t.Context(), run))
		end := metav1.NewMicroTime(w.time(at))
		run.Status = status
		run.Status.StartedAt, run.Status.FinishedAt = &end, &end
		run.Status.Target = &v1beta1.Incarnation{Name: "dev", UID: "made"}
		w.must(w.c.Status().Update(t.Context(), run))
	}
	ended("failed", v1beta1.OperationRebuild, "12:00", func(r *v1beta1.RecoveryRun) {
		r.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseWaves, Reason: "TimedOut", Message: "too late"}
	})
	ended("over", v1beta1.OperationFailover, "13:00", func(r *v1beta1.RecoveryRun) {
		r.Spec.PlanRef.Name, r.Spec.Failover = "primary", &v1beta1.FailoverRequest{To: *s.Spec.PlanRef}
	})
	w.at("1 8:00", s)
	w.runs(2)
}

// TestRefusedIsNotBroken checks that a cluster does not count as broken when its rebuild failed
// before it changed anything, or when it was created after the broken one was torn down.
func TestRefusedIsNotBroken(t *testing.T) {
	for name, runs := range map[string][]v1beta1.RecoveryRun{
		"held": {{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild}, Status: v1beta1.RecoveryRunStatus{
			Previous: &v1beta1.Incarnation{Name: "dev", UID: "old"}, Target: &v1beta1.Incarnation{Name: "dev"},
			Failure: &v1beta1.Failure{Phase: v1beta1.PhaseTeardown, Reason: "Held", Message: "a demo"},
		}}},
		"torn down since": {{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild}, Status: v1beta1.RecoveryRunStatus{
			Target:  &v1beta1.Incarnation{Name: "dev", UID: "made"},
			Failure: &v1beta1.Failure{Phase: v1beta1.PhaseWaves, Reason: "TimedOut", Message: "too late"},
		}}, {Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationTeardown}}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			s := w.office(nil)
			for i := range runs {
				run, status := &runs[i], runs[i].Status
				run.Namespace, run.Name, run.Spec.PlanRef = s.Namespace, fmt.Sprintf("run-%d", i), *s.Spec.PlanRef
				w.must(w.c.Create(t.Context(), run))
				at := metav1.NewMicroTime(w.time("12:00").Add(time.Duration(i) * time.Minute))
				run.Status = status
				run.Status.StartedAt, run.Status.FinishedAt = &at, &at
				w.must(w.c.Status().Update(t.Context(), run))
			}
			w.at("1 8:00", s)
			w.outcome(s, rebuild, "1 8:00", v1beta1.OutcomeUnchanged)
			w.runs(len(runs))
		})
	}
}

// TestScheduledDrill checks that a drill starts once, regardless of holds, and appears in the
// record.
func TestScheduledDrill(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) { s.Drill = &v1beta1.DrillTimes{Cron: "30 12 * * *"} })
	w.at("12:00", s)
	if next := s.Status.NextDrill; next == nil || !next.Equal(&metav1.Time{Time: w.time("12:30")}) {
		t.Errorf("next drill %v", next)
	}
	if again := w.again["dev"]; again.After(w.time("12:30")) {
		t.Errorf("to be called up at %s", again)
	}
	w.at("12:30", s)
	w.at("12:31", s)
	run := w.runs(1)[0]
	if run.Spec.Operation != v1beta1.OperationDrill || run.Spec.Schedule.UID != s.UID {
		t.Errorf("run %+v", run.Spec)
	}
	if known := w.remembered(s).Drill; known == nil || known.Outcome != v1beta1.OutcomeRequested || known.Run != run.Name {
		t.Errorf("recorded %+v", known)
	}
	w.at("20:00", s) // the active drill blocks nothing
	w.runs(2)
}

// TestDrillAfterOneThatCannotCleanUp checks that a drill waits for another drill, but not for one
// that cannot finish its cleanup.
func TestDrillAfterOneThatCannotCleanUp(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) {
		s.Teardown, s.Rebuild, s.Drill = nil, nil, &v1beta1.DrillTimes{Cron: "30 12 * * *"}
	})
	w.at("12:00", s)
	w.at("12:30", s)
	stuck := &w.runs(1)[0]
	w.at("1 12:30", s)
	w.runs(1)
	stuck.Status.Conditions = []metav1.Condition{{
		Type: v1beta1.ConditionCleanedUp, Status: metav1.ConditionFalse, Reason: "TimedOut", LastTransitionTime: metav1.Time{Time: w.time("1 12:40")},
	}}
	w.must(w.c.Status().Update(t.Context(), stuck))
	w.at("1 13:00", s)
	w.runs(2)
}

func TestRunNamesEarlierAuthors(t *testing.T) {
	for last, want := range map[string][]string{"root": {"root", "ada"}, "": nil} {
		w := newWorld(t)
		s := w.office(nil)
		w.edit(s, func() {
			s.Annotations = map[string]string{keys.AnnotationChangedBy: last, keys.AnnotationEarlierAuthors: "ada"}
		})
		w.at("19:00", s)
		w.at("20:00", s)
		if got := w.runs(1)[0].Spec.Schedule.Authors; !slices.Equal(got, want) {
			t.Errorf("the run has the authors %q, want %q", got, want)
		}
	}
}
