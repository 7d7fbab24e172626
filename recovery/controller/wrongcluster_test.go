package controller

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

// known creates a cluster that an earlier run created and identified.
func (w *world) known() capi.Incarnation {
	w.t.Helper()
	inc := w.existing(earlier)
	w.must(w.store.Clusters(w.store.Store).Pin(w.t.Context(), inc, "kube-system-of-"+inc.UID))
	return inc
}

// kubeconfigOf writes the kubeconfig of another cluster into the Secret of dev.
func (w *world) kubeconfigOf(other string) {
	w.t.Helper()
	from, to := &corev1.Secret{}, &corev1.Secret{}
	w.must(w.store.Store.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: other + "-kubeconfig"}, from))
	w.must(w.store.Store.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: "dev-kubeconfig"}, to))
	to.Data = from.Data
	w.must(w.store.Store.Update(w.t.Context(), to))
}

// TestKubeconfigOfAnotherCluster checks that dev is not judged by the other cluster, and that
// nothing is changed there.
func TestKubeconfigOfAnotherCluster(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		for _, during := range []bool{false, true} {
			w := newWorld(t)
			w.plan(nil)
			w.known()
			w.sibling("prod", true)
			if during {
				w.fail = func(_ string, o client.Object) error {
					if run, ok := o.(*v1beta1.RecoveryRun); ok && recovery.Current(run) != nil && recovery.Current(run).Name == v1beta1.PhaseTeardown {
						w.fail = nil
						w.kubeconfigOf("prod")
					}
					return nil
				}
			} else {
				w.kubeconfigOf("prod")
			}
			w.requestRun("run", operation)
			advises(t, w.failsWith("run", "IdentityChanged", "dev-kubeconfig"), w.clock.Now(), "kubectl delete secret dev-kubeconfig")
			if len(w.drains.stopped) != 0 || w.drains.drained != 0 || len(w.deletes) != 0 || len(w.clusters()) != 2 {
				t.Errorf("%s, swapped during the run %t: stopped %v, %d deletions", operation, during, w.drains.stopped, len(w.deletes))
			}
		}
	}
}

// TestCopiedClusterStays checks that a copy of a Cluster is not deleted, although it has the mark
// of the run that created the original.
func TestCopiedClusterStays(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.known()
	original := w.cluster("dev")
	w.sibling("copy", false)
	original.ObjectMeta = *original.ObjectMeta.DeepCopy()
	original.Name, original.UID, original.ResourceVersion, original.Finalizers = "copy", "", "", nil
	w.must(w.store.Store.Create(t.Context(), original))
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		w.requestFor("copy", strings.ToLower(string(operation)), operation)
		w.failsWith(strings.ToLower(string(operation)), "ForeignCluster", "refloat.dev/adopt="+string(w.uid("copy")))
	}
	if len(w.deletes) != 0 {
		t.Errorf("%d deletions", len(w.deletes))
	}
}

// ungraceful requests the rebuild of a cluster that a user declared dead.
func (w *world) ungraceful(name string) {
	w.t.Helper()
	run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationRebuild, RequestedBy: "ada", Expect: v1beta1.Expectation{State: v1beta1.ExpectUnreachable}}}
	run.Namespace, run.Name = namespace, name
	w.must(w.store.Store.Create(w.t.Context(), run))
}

// TestRebuildOfADeadCluster checks that the flag is enough, and that a run without it soon names
// it.
func TestRebuildOfADeadCluster(t *testing.T) {
	t.Run("without the flag", func(t *testing.T) {
		w := newWorld(t)
		w.plan(nil)
		w.store.Workload(w.known().UID).Stop()
		w.requestRun("run", v1beta1.OperationRebuild)
		run := w.failsWith("run", "LossUnknown", "--ungraceful")
		if took := run.Status.FinishedAt.Sub(run.Status.StartedAt.Time); took > 10*time.Second {
			t.Errorf("refused after %s", took)
		}
		if w.engine.renderings != 0 || len(w.deletes) != 0 {
			t.Errorf("%d renderings, %d deletions", w.engine.renderings, len(w.deletes))
		}
	})
	t.Run("with the flag", func(t *testing.T) {
		w := newWorld(t)
		w.plan(nil)
		w.store.Workload(w.known().UID).Stop()
		w.ungraceful("run")
		run := w.succeeds("run")
		if took := run.Status.FinishedAt.Sub(run.Status.StartedAt.Time); took > 30*time.Second || run.Status.Deletion.Drain != nil {
			t.Errorf("took %s, drain %+v", took, run.Status.Deletion.Drain)
		}
	})
	t.Run("that lost its data", func(t *testing.T) {
		w := newWorld(t)
		w.plan(nil)
		w.store.Workload(w.known().UID).SetIdentity("restored-empty")
		w.requestRun("first", v1beta1.OperationRebuild)
		w.failsWith("first", "IdentityChanged")
		w.ungraceful("run")
		w.succeeds("run")
	})
	t.Run("whose kubeconfig leads elsewhere", func(t *testing.T) {
		w := newWorld(t)
		w.plan(nil)
		w.known()
		w.sibling("prod", true)
		w.kubeconfigOf("prod")
		w.ungraceful("run")
		w.failsWith("run", "IdentityChanged", "dev-kubeconfig")
		if len(w.deletes) != 0 {
			t.Errorf("%d deletions", len(w.deletes))
		}
	})
	t.Run("that is alive", func(t *testing.T) {
		w := newWorld(t)
		w.plan(nil)
		w.known()
		w.ungraceful("run")
		w.failsWith("run", v1beta1.ReasonLivesAgain, "its API server answers")
		if len(w.deletes) != 0 {
			t.Errorf("%d deletions", len(w.deletes))
		}
	})
	t.Run("that is alive and lost its kubeconfig", func(t *testing.T) {
		w := newWorld(t)
		w.plan(func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Loss.Unreachable = v1beta1.UnreachableAllowRebuild })
		w.store.Workload(w.known().UID).Deny() // as an API server does without credentials
		lost := w.secret("dev-kubeconfig")
		lost.Data = nil // the fake would create a deleted Secret again
		w.must(w.store.Store.Update(t.Context(), lost))
		w.ungraceful("run")
		w.failsWith("run", v1beta1.ReasonLivesAgain, "answers")
		w.requestRun("plain", v1beta1.OperationRebuild) // it answers, so what it holds counts
		w.failsWith("plain", "LossUnknown", "answers")
		if len(w.deletes) != 0 {
			t.Errorf("%d deletions", len(w.deletes))
		}
	})
	t.Run("that may not be deleted", func(t *testing.T) {
		w := newWorld(t)
		w.plan(func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Policy = v1beta1.TeardownForbidden })
		w.store.Workload(w.known().UID).Stop()
		w.ungraceful("run")
		w.failsWith("run", "TeardownForbidden")
		advises(t, w.run("run"), w.clock.Now(), "spec.teardown.policy")
	})
	t.Run("that needs approval", func(t *testing.T) {
		w := newWorld(t)
		w.plan(func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Policy = v1beta1.TeardownNeedsApproval })
		inc := w.known()
		w.store.Workload(inc.UID).SetDown(true)
		w.ungraceful("run")
		w.until("run", "an approval", func(run *v1beta1.RecoveryRun) bool {
			return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "refloat run approve")
		})
	})
	t.Run("that lives again", func(t *testing.T) {
		w := newWorld(t)
		w.plan(nil)
		inc := w.known()
		w.store.Workload(inc.UID).SetDown(true)
		w.fail = func(_ string, o client.Object) error {
			if run, ok := o.(*v1beta1.RecoveryRun); ok && recovery.Current(run) != nil && recovery.Current(run).Name == v1beta1.PhaseTeardown {
				w.store.Workload(inc.UID).SetDown(false)
			}
			return nil
		}
		w.ungraceful("run")
		w.failsWith("run", v1beta1.ReasonLivesAgain, "its API server answers")
		if len(w.deletes) != 0 {
			t.Errorf("%d deletions", len(w.deletes))
		}
	})
}
