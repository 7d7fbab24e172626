package controller

import (
	"context"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestLeaderThatWakes lets a frozen leader take a run over from its successor, and exit. The
// successor takes the run back after longer than a lease.
func TestLeaderThatWakes(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("run", v1beta1.OperationRebuild)
	w.store.HoldProvisioning("dev", "wait")
	run := w.until("run", "the cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
	w.store.HoldProvisioning("dev", "")
	run.Status.Epoch++
	w.must(w.store.Store.Status().Update(t.Context(), run))
	began := w.clock.Now()
	w.until("run", "a claim", func(now *v1beta1.RecoveryRun) bool { return now.Status.Epoch > run.Status.Epoch })
	if took := w.clock.Since(began); took < 15*time.Second || took > 30*time.Second {
		t.Errorf("the run was taken back after %s", took)
	}
	if f := w.finish("run").Status.Failure; f != nil {
		t.Errorf("failure %+v", f)
	}
}

// TestReplacedProcessStartsNoWork lets another process take the run over while this one gets access
// to the new cluster. make test-real SUITE=chaos found this at Failover:freeze-late:50.
func TestReplacedProcessStartsNoWork(t *testing.T) {
	for _, phase := range []v1beta1.Phase{v1beta1.PhaseSecrets, v1beta1.PhaseWaves, v1beta1.PhaseVerify} {
		w := newWorld(t)
		w.plan(nil)
		w.requestRun("run", v1beta1.OperationRebuild)
		writes := 0 // when the process was replaced
		w.r.AssumeRole = func(_ context.Context, admin *rest.Config, _ capi.Role, _ ...rbacv1.PolicyRule) (*rest.Config, error) {
			if run := w.run("run"); writes == 0 && inPhase(phase)(run) {
				run.Status.Epoch++
				w.must(w.store.Store.Status().Update(t.Context(), run))
				writes = w.writes
			}
			return admin, nil
		}
		w.until("run", "the takeover", func(*v1beta1.RecoveryRun) bool { return writes > 0 })
		if verified := w.engine.verifications > 0; verified || w.writes != writes {
			t.Errorf("%s: the replaced process made %d more writes; verified: %t", phase, w.writes-writes, verified)
		}
	}
}
