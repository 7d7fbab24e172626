package controller

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// turnedDown drives a run to its end and checks that it failed before it touched anything.
func (w *world) turnedDown(name, reason string, says ...string) *v1beta1.RecoveryRun {
	w.t.Helper()
	before := len(w.deletes)
	run := w.failsWith(name, reason, says...)
	if len(w.deletes) != before {
		w.t.Errorf("run %s deleted a cluster", name)
	}
	return run
}

// insist requests a rebuild of a cluster that was just rebuilt.
func (w *world) insist(name string) {
	w.t.Helper()
	w.must(w.store.Store.Create(w.t.Context(), &v1beta1.RecoveryRun{
		Namespace: namespace, Name: name,
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationRebuild, Rebuild: v1beta1.RebuildRequest{Again: true}},
	}))
}

// TestCreatedAgain deletes a run and applies its file again, as users, GitOps tools and backups do.
// The run is refused even if the plan was created again or lost its status.
func TestCreatedAgain(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("march", v1beta1.OperationRebuild)
	w.succeeds("march")
	again := func() {
		t.Helper()
		w.must(w.store.Store.Delete(t.Context(), w.run("march")))
		w.must(w.store.Store.Delete(t.Context(), &corev1.ConfigMap{Namespace: namespace, Name: "march-report"})) // as the garbage collector does
		w.clock.Step(48 * time.Hour)
		w.requestRun("march", v1beta1.OperationRebuild)
		if run := w.turnedDown("march", v1beta1.ReasonDuplicateRun); !strings.Contains(run.Status.Failure.Message, "another name") {
			t.Errorf("it does not say what to do: %s", run.Status.Failure.Message)
		}
	}
	again()
	again()

	old := w.planNow()
	w.must(w.store.Store.Delete(t.Context(), old))
	created := &v1beta1.RecoveryPlan{Spec: old.Spec}
	created.Namespace, created.Name = old.Namespace, old.Name
	w.must(w.store.Store.Create(t.Context(), created))
	again()

	w.requestRun("june", v1beta1.OperationRebuild)
	w.succeeds("june")
	again()
}

// TestRestoredRun restores runs as backups and moves do: with their annotations but without their
// status. The plan has no status either.
func TestRestoredRun(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.requestRun("queued", v1beta1.OperationTeardown)
	w.until("queued", "the finalizer", func(run *v1beta1.RecoveryRun) bool { return len(run.Finalizers) > 0 })
	restored := w.run("queued").DeepCopy()
	restored.Name, restored.UID, restored.ResourceVersion, restored.Finalizers = "restored", "", "", nil
	restored.Status = v1beta1.RecoveryRunStatus{}
	w.must(w.store.Store.Create(t.Context(), restored))
	w.turnedDown("restored", v1beta1.ReasonDuplicateRun)
}

// TestSecondRebuild requests a rebuild twice: while the first one is running, and when it has just
// ended.
func TestSecondRebuild(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.clock.Step(time.Minute)
	w.requestRun("first", v1beta1.OperationRebuild)
	w.requestRun("second", v1beta1.OperationRebuild)
	w.until("first", "the deletion", func(*v1beta1.RecoveryRun) bool { return len(w.clusters()) == 0 })
	w.requestRun("third", v1beta1.OperationTeardown)
	w.step("second")
	w.succeeds("first")
	w.turnedDown("second", "Overtaken")
	w.turnedDown("third", "ClusterExists")

	w.clock.Step(time.Minute)
	w.requestRun("fourth", v1beta1.OperationRebuild)
	w.turnedDown("fourth", "JustRebuilt")
	w.insist("fifth")
	w.succeeds("fifth")

	w.clock.Step(2 * time.Hour)
	w.requestRun("nightly", v1beta1.OperationRebuild)
	w.succeeds("nightly")
}

// TestCreatedAgainFarAway creates a plan and its run again, as Flux does, while the management
// cluster that knows the run does not answer for a moment.
func TestCreatedAgainFarAway(t *testing.T) {
	w := newWorld(t)
	w.abroad()
	w.plan(madeElsewhere)
	w.requestRun("march", v1beta1.OperationRebuild)
	w.succeeds("march")
	w.must(w.store.Store.Delete(t.Context(), w.run("march")))
	w.must(w.store.Store.Delete(t.Context(), &corev1.ConfigMap{Namespace: namespace, Name: "march-report"}))
	old := w.planNow()
	w.must(w.store.Store.Delete(t.Context(), old))
	created := &v1beta1.RecoveryPlan{Spec: old.Spec}
	created.Namespace, created.Name = old.Namespace, old.Name
	w.must(w.store.Store.Create(t.Context(), created))
	w.clock.Step(48 * time.Hour)
	w.lost = true
	w.requestRun("march", v1beta1.OperationRebuild)
	for range 3 {
		_ = w.reconcile("march") // the message says that the management cluster does not answer
	}
	w.lost = false
	w.turnedDown("march", v1beta1.ReasonDuplicateRun)
}

// TestPlanDeletedBeforeTheChecks checks that a run fails if its plan is gone, because it is then
// unknown whether the cluster can be rebuilt.
func TestPlanDeletedBeforeTheChecks(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationTeardown)
	w.engine.onRender = func(int) error {
		if plan := w.planNow(); plan != nil {
			w.must(w.store.Store.Delete(t.Context(), plan))
			w.engine.onRender = nil
		}
		return nil
	}
	w.turnedDown("run", "PlanNotFound")
}

func (w *world) clusterRecord(cluster string) v1beta1.ClusterRecordSpec {
	w.t.Helper()
	record, err := w.r.ClusterRecord(w.t.Context(), namespace, cluster)
	w.must(err)
	return record
}
