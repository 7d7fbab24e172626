package controller

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// rehearsing requests a drill of the failover from "plan" to "other", which keeps its copy.
func rehearsing(t *testing.T) *world {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		byHook(p)
		p.Spec.Failover.Fence.DrillURL = "https://drill.example.com/off"
		for i := range p.Spec.Failover.Switch {
			p.Spec.Failover.Switch[i].DrillURL = "https://drill.example.com/switch"
		}
	})
	w.other()
	w.existing(earlier)
	w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{
		Namespace: namespace, Name: "run",
		Spec: v1beta1.RecoveryRunSpec{
			PlanRef: v1beta1.PlanReference{Name: "other"}, Operation: v1beta1.OperationDrill,
			Drill: v1beta1.DrillRequest{Rehearses: &v1beta1.PlanReference{Name: "plan"}, Keep: &v1beta1.Duration{Duration: 10 * time.Second}},
		},
	}))
	return w
}

func onlyRehearsed(t *testing.T, w *world) {
	t.Helper()
	if left := w.clusters(); !slices.Equal(left, []string{"dev"}) || w.active() != nil {
		t.Errorf("clusters %v, active %+v", left, w.active())
	}
	for _, m := range w.posts {
		if !strings.HasPrefix(m.URL, "https://drill.") {
			t.Errorf("the drill called %s", m.URL)
		}
	}
}

func TestKeptRehearsalKilledAtEveryWrite(t *testing.T) {
	killing{begin: rehearsing, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
		onlyRehearsed(t, w)
		keep := recovery.Entered(run, v1beta1.PhaseKeep)
		if run.Status.Failure != nil || len(w.calls()) != 3 || keep == nil || keep.FinishedAt.Sub(keep.StartedAt.Time) < 10*time.Second {
			t.Errorf("failure %+v, calls %v, kept %+v", run.Status.Failure, w.calls(), keep)
		}
	}}.everywhere(t)
}

func TestRehearsalYieldsDuringItsSwitch(t *testing.T) {
	w := rehearsing(t)
	w.stopIn("run", v1beta1.PhaseSwitch)
	w.requestFor("other", "urgent", v1beta1.OperationRebuild)
	w.failsWith("run", v1beta1.ReasonInterrupted)
	onlyRehearsed(t, w)
}

// TestKeptDrillDoesNotHideLaterRuns checks that a plan has the result of a drill as its proof, and that of a
// teardown in the meantime as its last one.
func TestKeptDrillDoesNotHideLaterRuns(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{
		Namespace: namespace, Name: "drill",
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationDrill, Drill: v1beta1.DrillRequest{Keep: &v1beta1.Duration{Duration: time.Minute}}},
	}))
	w.until("drill", "the kept copy", recovery.Keeping)
	w.step("drill")
	w.requestRun("night", v1beta1.OperationTeardown)
	w.succeeds("night")
	w.succeeds("drill")
	if s := w.planned().Status; s.LastRun().Name != "night" || s.LastProof() == nil || s.LastProof().Name != "drill" {
		t.Errorf("last run %+v, last drill %+v", s.LastRun(), s.LastProof())
	}
}
