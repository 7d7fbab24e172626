package controller

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
)

// drillPhases are the phases of a drill with bootstrap Secrets, before its cleanup.
var drillPhases = []v1beta1.Phase{
	v1beta1.PhasePreflight, v1beta1.PhaseProvision, v1beta1.PhaseBootstrap, v1beta1.PhaseSecrets, v1beta1.PhaseWaves, v1beta1.PhaseVerify,
}

// stopIn drives a run into a phase and fails the first write there, so that a test can change
// something.
func (w *world) stopIn(name string, phase v1beta1.Phase) *v1beta1.RecoveryRun {
	w.t.Helper()
	entered, stopped := false, false
	w.fail = func(verb string, o client.Object) error {
		if entered && !stopped {
			stopped = true
			return errors.New("the API server is overloaded")
		}
		if run, ok := o.(*v1beta1.RecoveryRun); ok && verb == "update status" && inPhase(phase)(run) {
			entered = true
		}
		return nil
	}
	return w.until(name, string(phase), func(run *v1beta1.RecoveryRun) bool { return stopped && inPhase(phase)(run) })
}

// TestDrillEndedInAnyPhaseCleansUp ends a drill in each phase in every possible way, with the same
// controller and with a new one.
func TestDrillEndedInAnyPhaseCleansUp(t *testing.T) {
	ways := map[string]struct {
		end     func(*world)
		outcome v1beta1.DrillOutcome
		reason  string
	}{
		"cancelled": {func(w *world) {
			w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "enough"} })
		}, v1beta1.DrillInterrupted, "Cancelled"},
		"interrupted":   {func(w *world) { w.requestRun("urgent", v1beta1.OperationRebuild) }, v1beta1.DrillInterrupted, "Interrupted"},
		"by a failover": {func(w *world) { w.requestRun("urgent", "Failover") }, v1beta1.DrillInterrupted, "Interrupted"},
		"deleted":       {func(w *world) { w.must(w.store.Store.Delete(w.t.Context(), w.run("run"))) }, v1beta1.DrillInterrupted, "Cancelled"},
	}
	for name, way := range ways {
		for _, phase := range drillPhases {
			for _, replaced := range []bool{false, true} {
				t.Run(strings.Join([]string{name, string(phase), map[bool]string{true: "replaced", false: "same"}[replaced]}, "/"), func(t *testing.T) {
					t.Parallel()
					w := newWorld(t)
					w.plan(nil)
					inc := w.existing(earlier)
					w.requestRun("run", v1beta1.OperationDrill)
					drill := recovery.TargetName(w.stopIn("run", phase), "dev")
					if replaced {
						w.replace()
					}
					way.end(w)
					var last *v1beta1.RecoveryRun
					if name == "deleted" {
						for range 60 {
							w.step("run")
						}
					} else {
						last = w.finish("run")
					}
					if left := w.clusters(); len(left) != 1 || w.uid("dev") != inc.UID || w.deletes[inc.UID] != 0 {
						t.Errorf("clusters %v, and the live one has UID %s, before %s", left, w.uid("dev"), inc.UID)
					}
					if last == nil {
						return
					}
					f := last.Status.Failure
					if f == nil || f.Reason != way.reason || recovery.OutcomeOf(last) != way.outcome || last.Status.Phase != v1beta1.RunPhase(way.outcome) {
						t.Errorf("failure %+v, outcome %q, phase %q", f, recovery.OutcomeOf(last), last.Status.Phase)
					}
					if made := last.Status.Target != nil; made && !meta.IsStatusConditionTrue(last.Status.Conditions, v1beta1.ConditionCleanedUp) {
						t.Errorf("%s is not said to be cleaned up: %+v", drill, last.Status.Conditions)
					}
					if r := w.report(last); r.Outcome != way.outcome {
						t.Errorf("the report says %q", r.Outcome)
					}
				})
			}
		}
	}
}

// TestInterruptedDrillKilledAtEveryWrite kills the controller at each write between the
// interruption and the end, before and after the write takes effect.
func TestInterruptedDrillKilledAtEveryWrite(t *testing.T) {
	begin := func(t *testing.T) *world {
		w := newWorld(t)
		w.plan(nil)
		w.existing(earlier)
		w.requestRun("run", v1beta1.OperationDrill)
		w.stopIn("run", v1beta1.PhaseWaves)
		w.requestRun("urgent", v1beta1.OperationRebuild)
		return w
	}
	killing{begin: begin, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
		if recovery.OutcomeOf(run) != v1beta1.DrillInterrupted || !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionCleanedUp) {
			t.Errorf("outcome %q, conditions %+v", recovery.OutcomeOf(run), run.Status.Conditions)
		}
		if left := w.clusters(); !slices.Equal(left, []string{"dev"}) {
			t.Errorf("clusters %v", left)
		}
	}}.everywhere(t)
}

// TestUrgentRunNeedNotWaitForCleanup checks that a more urgent run gets the lock while a drill
// still deletes its cluster.
func TestUrgentRunNeedNotWaitForCleanup(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.requestRun("drill", v1beta1.OperationDrill)
	drill := w.stopIn("drill", v1beta1.PhaseWaves)
	w.store.HoldDeletion(drill.Status.Target.Name, true)
	w.requestRun("urgent", v1beta1.OperationRebuild)
	w.step("urgent")
	w.until("drill", "cleanup", inPhase(v1beta1.PhaseCleanup))
	for range 5 {
		w.step("drill")
	}
	if !slices.Contains(w.woken, "urgent") {
		t.Error("the urgent run is not told that the lock is free")
	}
	if run := w.finish("urgent"); run.Status.Failure != nil {
		t.Fatalf("the urgent run: %+v", run.Status.Failure)
	}
	if run := w.run("drill"); run.Status.FinishedAt != nil {
		t.Error("the drill ended although its cluster is still there")
	}
	w.store.HoldDeletion(drill.Status.Target.Name, false)
	if run := w.finish("drill"); recovery.OutcomeOf(run) != v1beta1.DrillInterrupted {
		t.Errorf("outcome %q", recovery.OutcomeOf(run))
	}
}

// TestVerifiedDrillIsNotInterrupted checks that a verified drill keeps its result.
func TestVerifiedDrillIsNotInterrupted(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("drill", v1beta1.OperationDrill)
	w.stopIn("drill", v1beta1.PhaseCleanup)
	w.requestRun("urgent", v1beta1.OperationRebuild)
	if run := w.finish("drill"); recovery.OutcomeOf(run) != v1beta1.DrillSucceeded {
		t.Errorf("outcome %q: %+v", recovery.OutcomeOf(run), run.Status.Failure)
	}
}

// TestDrillWhoseNameIsTaken checks that an existing cluster with the drill's name is left alone.
func TestDrillWhoseNameIsTaken(t *testing.T) {
	for name, stamp := range map[string]capi.Stamp{"without a mark": {}, "by another run": earlier} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.requestRun("run", v1beta1.OperationDrill)
			taken := recovery.TargetName(w.run("run"), "dev")
			m, err := template.Parse(fake.Sources(taken), taken, namespace)
			w.must(err)
			inc, err := w.store.Clusters(w.store.Store).Create(t.Context(), m, earlier)
			w.must(err)
			if stamp.Run == "" {
				w.edit(taken, func(c *clusterv1.Cluster) { c.Annotations = nil })
			}
			run := w.finish("run")
			if f := run.Status.Failure; f == nil || f.Reason != "RequestRefused" || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, "start another drill") {
				t.Errorf("failure %+v", f)
			}
			if w.uid(taken) != inc.UID || len(w.deletes) > 0 {
				t.Error("it was touched")
			}
		})
	}
}

func TestDrillThatMissesItsObjective(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) { p.Spec.Objective.RecoveryTime = &v1beta1.Duration{Duration: 1} })
	w.requestRun("drill", v1beta1.OperationDrill)
	if run := w.finish("drill"); recovery.OutcomeOf(run) != v1beta1.DrillMissed || run.Status.Failure != nil {
		t.Errorf("outcome %q, failure %+v", recovery.OutcomeOf(run), run.Status.Failure)
	}
}

// TestProfileIsAskedFor checks that only drills use the drill profile, unless the plan turns it
// off.
func TestProfileIsAskedFor(t *testing.T) {
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		policy    v1beta1.DrillPolicy
		want      bool
	}{
		"drill":        {v1beta1.OperationDrill, v1beta1.DrillPolicy{}, true},
		"drill as is":  {v1beta1.OperationDrill, v1beta1.DrillPolicy{Profile: v1beta1.ProfileNone}, false},
		"rebuild":      {v1beta1.OperationRebuild, v1beta1.DrillPolicy{}, false},
		"preserves it": {v1beta1.OperationDrill, v1beta1.DrillPolicy{Profile: v1beta1.ProfileQuarantine}, true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(func(p *v1beta1.RecoveryPlan) { p.Spec.Drill = test.policy })
			w.engine.drilled = []drill.Change{{Rule: "LoadBalancer", Change: "is of type ClusterIP"}}
			w.requestRun("run", test.operation)
			run := w.finish("run")
			if got := w.engine.asked.Drill != nil; got != test.want {
				t.Errorf("asked for the profile: %t", got)
			}
			if r := w.report(run); test.operation == v1beta1.OperationDrill && len(r.Drilled) != 1 {
				t.Errorf("the report says %v of it", r.Drilled)
			}
		})
	}
}

func TestCleanupNamesABorrowedResource(t *testing.T) {
	for operation, want := range map[v1beta1.Operation]bool{v1beta1.OperationDrill: true, v1beta1.OperationRebuild: false} {
		w := newWorld(t)
		w.plan(nil)
		w.existing(earlier)
		w.engine.sources = func(name string) []template.Source {
			borrower := fake.Sources(name)[1]
			borrower.Object.SetKind("HetznerCluster")
			borrower.Object.Object["spec"] = map[string]any{"controlPlaneLoadBalancer": map[string]any{"name": "spare-for-" + name}}
			return append(fake.Sources(name), borrower)
		}
		w.requestRun("run", operation)
		run, messages := w.finish("run"), ""
		for _, phase := range run.Status.Phases {
			messages += phase.Message + "\n"
		}
		if strings.Contains(messages, "its changes to spare") != want || strings.Contains(messages, "nothing is left") == want {
			t.Errorf("%s: %s%+v", operation, messages, run.Status.Failure)
		}
	}
}
