package controller

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// failedRebuild returns a world whose first rebuild failed in its waves.
func failedRebuild(t *testing.T) *world {
	w := newWorld(t)
	w.plan(nil)
	w.engine.frozen = madeUp()
	w.requestRun("first", v1beta1.OperationRebuild)
	w.engine.applyErr = recovery.Faultf("NotApplied", "Deployment shop/cart failed")
	if f := w.finish("first").Status.Failure; f == nil {
		t.Fatal("the first run did not fail")
	}
	w.engine.applyErr = nil
	return w
}

func (w *world) retry(name, of string) {
	w.t.Helper()
	run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationRebuild, Rebuild: v1beta1.RebuildRequest{RetryOf: of}}}
	run.Namespace, run.Name = namespace, name
	w.must(w.store.Store.Create(w.t.Context(), run))
}

// TestRetry continues with the cluster of a failed run, and kills the controller at every write.
func TestRetry(t *testing.T) {
	begin := func(t *testing.T) *world {
		w := failedRebuild(t)
		if w.engine.limits.Inherited {
			t.Error("a rebuild takes its own cluster for that of another run")
		}
		w.retry("second", "first")
		return w
	}
	finish := func(w *world) *v1beta1.RecoveryRun { return w.finish("second") }
	killing{begin: begin, drive: finish, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
		made := w.run("first").Status.Target.UID
		if run.Status.Failure != nil || run.Status.Target.UID != made || run.Status.Previous != nil || len(w.deletes) != 0 {
			t.Fatalf("%+v, target %+v, deleted %v", run.Status.Failure, run.Status.Target, w.deletes)
		}
		if !w.engine.limits.Inherited {
			t.Error("the retry takes for its own what the failed run applied")
		}
		if len(w.engine.asked.Frozen) == 0 {
			t.Error("what charts had made up was made up again")
		}
		if r := w.report(run); r.Retried == nil || r.Retried.Name != "first" {
			t.Errorf("report: %+v", r.Retried)
		}
		obs, err := w.r.Clusters.Observe(t.Context(), namespace, "dev")
		if err != nil || obs.Stamp.Run != run.UID {
			t.Errorf("the cluster has the stamp %+v, %v", obs.Stamp, err)
		}
	}}.everywhere(t)
}

func TestRetryRefused(t *testing.T) {
	for name, test := range map[string]struct {
		change func(w *world)
		refuse string
	}{
		"other manifests of the cluster": {func(w *world) { w.engine.clusterDigest = "another" }, "changed since it created Cluster dev"},
		"the cluster is gone":            {func(w *world) { w.requestRun("gone", v1beta1.OperationTeardown); w.finish("gone") }, "was deleted or is being deleted"},
		"the cluster was recreated":      {func(w *world) { w.requestRun("again", v1beta1.OperationRebuild); w.finish("again") }, "UID"},
		"it came up since":               {func(w *world) { w.retry("up", "first"); w.succeeds("up") }, "run up has since recovered Cluster dev"},
		"an unknown run":                 {func(w *world) { w.must(w.store.Store.Delete(w.t.Context(), w.run("first"))) }, "does not exist"},
		"bootstrap Secrets are gone": {func(w *world) {
			w.must(w.store.Store.Delete(w.t.Context(), &corev1.Secret{Namespace: namespace, Name: "age"}))
		}, "age"},
		"it does not render": {func(w *world) { w.engine.renderErr = recovery.Faultf("StateInvalid", "a.yaml:3: no kind") }, "a.yaml:3"},
	} {
		t.Run(name, func(t *testing.T) {
			w := failedRebuild(t)
			test.change(w)
			deleted := len(w.deletes)
			w.retry("second", "first")
			run := w.finish("second")
			if f := run.Status.Failure; f == nil || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, test.refuse) {
				t.Errorf("failure %+v, want %q", f, test.refuse)
			}
			if len(w.deletes) != deleted {
				t.Error("something was deleted")
			}
		})
	}
}

// TestVerifyPlan compares a cluster with the commit of the run that created it, for every
// operation.
func TestVerifyPlan(t *testing.T) {
	w := newWorld(t)
	w.plan(switches)
	w.other()
	verify := func(plan string) (notes []string, err error) {
		w.t.Helper()
		_, err = VerifyPlan(t.Context(), access.ForUser(w.store.Store, ""), VerifyOptions{
			Engine: w.engine, Namespace: namespace, Plan: plan, Note: func(n string) { notes = append(notes, n) },
		})
		return notes, err
	}
	w.requestRun("first", v1beta1.OperationRebuild)
	w.succeeds("first")
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	if _, err := verify("other"); err != nil {
		t.Errorf("after a failover: %v", err)
	}
	if _, err := verify("plan"); err == nil || !strings.Contains(err.Error(), "cluster dev is not running") {
		t.Errorf("of the cluster that is gone: %v", err)
	}
	w.requestRun("back", v1beta1.OperationFailback)
	w.succeeds("back")
	if _, err := verify("plan"); err != nil {
		t.Errorf("after a failback: %v", err)
	}
	w.engine.applyErr = recovery.Faultf("NotApplied", "Deployment shop/cart failed")
	w.requestRun("again", v1beta1.OperationRebuild)
	w.finish("again")
	if notes, err := verify("plan"); err != nil || len(notes) != 1 || !strings.Contains(notes[0], "run again, which failed in Waves") {
		t.Errorf("after a rebuild that failed: %v, notes %v", err, notes)
	}
}
