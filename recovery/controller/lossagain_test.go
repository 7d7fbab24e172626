package controller

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// decided approves a run after a while, in which the world may change.
func decided(t *testing.T, operation v1beta1.Operation, after time.Duration, plan func(*v1beta1.RecoveryPlan), meanwhile func(*world)) *world {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		needsApproval(p)
		if plan != nil {
			plan(p)
		}
	})
	w.existing(earlier)
	w.requestBy("ada", "run", operation)
	run := w.until("run", "the approval", inPhase(v1beta1.PhaseApproval))
	if meanwhile != nil {
		meanwhile(w)
	}
	w.clock.Step(after)
	w.approve("grace", run, nil)
	return w
}

// TestLongApproval creates objects, or lets the cluster die, while the run waits for approval.
func TestLongApproval(t *testing.T) {
	lost := func(w *world) { w.engine.loss = losing() }
	excused := func(w *world) {
		w.engine.loss = losing()
		w.engine.loss.Total = 0
		for i := range w.engine.loss.Lost {
			w.engine.loss.Lost[i].Excuse = "the plan declares the cluster disposable"
		}
	}
	dead := func(w *world) { w.store.Workload(w.uid("dev")).Stop() }
	moved := func(w *world) { w.store.Workload(w.uid("dev")).SetIdentity("imposter") }
	skip := func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Drain.Policy = v1beta1.DrainSkip }
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		after     time.Duration
		plan      func(*v1beta1.RecoveryPlan)
		world     func(*world)
		reason    string
		looks     int
	}{
		"at once":                {operation: v1beta1.OperationTeardown, after: time.Minute, looks: 2},
		"at once, lost":          {operation: v1beta1.OperationTeardown, after: time.Minute, world: lost, reason: "WouldLose", looks: 2},
		"a day, nothing new":     {operation: v1beta1.OperationTeardown, after: 20 * time.Hour, looks: 2},
		"a day, not drained":     {operation: v1beta1.OperationTeardown, after: 20 * time.Hour, plan: skip, looks: 2},
		"a day, lost":            {operation: v1beta1.OperationTeardown, after: 20 * time.Hour, world: lost, reason: "WouldLose", looks: 2},
		"a day, lost, drainless": {operation: v1beta1.OperationTeardown, after: 20 * time.Hour, plan: skip, world: lost, reason: "WouldLose", looks: 2},
		"a day, rebuild, lost":   {operation: v1beta1.OperationRebuild, after: 20 * time.Hour, world: lost, reason: "WouldLose", looks: 2},
		"a day, disposable":      {operation: v1beta1.OperationTeardown, after: 20 * time.Hour, world: excused, looks: 2},
		"a day, dead":            {operation: v1beta1.OperationTeardown, after: 20 * time.Hour, world: dead, reason: "LossUnknown", looks: 1},
		"a day, dead, allowed":   {operation: v1beta1.OperationRebuild, after: 20 * time.Hour, plan: policy(func(l *v1beta1.LossPolicy) { l.Unreachable = v1beta1.UnreachableAllowRebuild }), world: dead, looks: 1},
		"a day, another cluster": {operation: v1beta1.OperationTeardown, after: 20 * time.Hour, world: moved, reason: "IdentityChanged", looks: 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := decided(t, test.operation, test.after, test.plan, test.world)
			run := w.finish("run")
			f := run.Status.Failure
			if test.reason == "" && f != nil || test.reason != "" && (f == nil || f.Reason != test.reason || f.Phase != v1beta1.PhaseTeardown) {
				t.Fatalf("failure %+v, want %q", f, test.reason)
			}
			if test.reason != "" && (len(w.deletes) > 0 || len(w.drains.stopped) > 0) {
				t.Error("the cluster was touched")
			}
			if w.engine.looks != test.looks {
				t.Errorf("it looked %d times, want %d", w.engine.looks, test.looks)
			}
			if test.looks == 2 && (run.Status.Loss == nil || run.Status.Loss.At == nil || run.Status.Loss.At.Sub(run.Status.StartedAt.Time) < test.after) {
				t.Errorf("loss %+v", run.Status.Loss)
			}
			if test.looks == 2 && w.engine.loss != nil {
				if r := w.report(run); r.Loss == nil || len(r.Loss.Lost) != 2 {
					t.Errorf("report %+v", r.Loss)
				}
			}
		})
	}
}

// TestOneMissedAnswerAfterAnApproval checks that one missing answer is no proof of death, however
// long the phase lasts.
func TestOneMissedAnswerAfterAnApproval(t *testing.T) {
	w := decided(t, v1beta1.OperationTeardown, 20*time.Hour, nil, nil)
	w.budget(perHour(0), func(s *v1beta1.TeardownBudgetSpec) { s.PlanSelector.MatchLabels = nil })
	w.until("run", "its turn", waitsFor(v1beta1.ReasonBudgetExceeded))
	w.engine.lossErr = errors.New("connection refused")
	w.clock.Step(10 * time.Minute)
	w.must(w.store.Store.Delete(t.Context(), w.budgeted()))
	w.until("run", "another try", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "connection refused")
	})
	w.engine.lossErr = nil
	if f := w.finish("run").Status.Failure; f != nil {
		t.Errorf("%+v", f)
	}
}

// TestRevivedDuringApproval checks that a cluster that was dead in the preflight does not
// count as dead a day later because of one missing answer.
func TestRevivedDuringApproval(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		needsApproval(p)
		p.Spec.Teardown.Loss.Unreachable = v1beta1.UnreachableAllowRebuild
	})
	w.existing(earlier)
	cluster := w.store.Workload(w.uid("dev"))
	cluster.SetDown(true)
	w.requestBy("ada", "run", v1beta1.OperationRebuild)
	run := w.until("run", "the approval", inPhase(v1beta1.PhaseApproval))
	w.engine.loss = losing()
	w.clock.Step(20 * time.Hour)
	w.approve("grace", run, nil)
	w.until("run", "another try", func(run *v1beta1.RecoveryRun) bool {
		return recovery.Current(run).Name == v1beta1.PhaseTeardown && run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "does not answer")
	})
	cluster.SetDown(false)
	if w.failsWith("run", "WouldLose", "ConfigMap shop/mine"); len(w.deletes) > 0 {
		t.Errorf("deleted: %v", w.deletes)
	}
}

// TestMissedInThePreflight checks that a cluster that answers again before the end of the preflight
// is drained.
func TestMissedInThePreflight(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	cluster := w.store.Workload(w.uid("dev"))
	cluster.SetDown(true)
	w.engine.onRender = func(int) error { cluster.SetDown(false); return nil }
	w.requestRun("run", v1beta1.OperationTeardown)
	run := w.finish("run")
	if p, d := run.Status.Previous, run.Status.Deletion.Drain; run.Status.Failure != nil || p.KubeSystemUID == "" || d == nil || d.Outcome != v1beta1.DrainComplete {
		t.Errorf("failure %+v, previous %+v", run.Status.Failure, p)
	}
}

// TestLargeCluster checks a cluster that takes longer to read than a preview is valid.
func TestLargeCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.engine.onLook = func() { w.clock.Step(150 * time.Second) }
	w.requestRun("run", v1beta1.OperationTeardown)
	if f := w.finish("run").Status.Failure; f != nil || w.engine.looks != 2 {
		t.Errorf("failure %+v after %d looks", f, w.engine.looks)
	}
}

// TestKillAfterALongApproval kills the controller at each write after the approval.
func TestKillAfterALongApproval(t *testing.T) {
	begin := func(t *testing.T) *world {
		return decided(t, v1beta1.OperationRebuild, 20*time.Hour, nil, nil)
	}
	killing{begin: begin, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
		if run.Status.Failure != nil || w.engine.looks < 2 {
			t.Errorf("failure %+v, %d looks", run.Status.Failure, w.engine.looks)
		}
	}}.everywhere(t)
}
