package controller

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/fake"
	"github.com/refloat-dev/refloat/recovery"
)

// overlapping returns a world in which the old cluster takes long to delete, and the new one can be
// created in that time.
func overlapping(t *testing.T, change func(*v1alpha1.RecoveryPlan)) *world {
	w := newWorld(t)
	w.plan(func(p *v1alpha1.RecoveryPlan) {
		switches(p)
		p.Spec.Failover.Create = v1alpha1.CreateDuringFence
		if change != nil {
			change(p)
		}
	})
	w.other()
	w.existing(earlier)
	w.store.HoldDeletion("dev", true)
	return w
}

// many reconciles many times, to show that something does not happen.
func (w *world) many(name string) {
	w.t.Helper()
	for range 30 {
		w.step(name)
	}
}

func made(run *v1alpha1.RecoveryRun) bool {
	return run.Status.Target != nil && run.Status.Target.UID != ""
}

// TestCreatedAhead checks that the new cluster comes up while the old one is being deleted, and that
// nothing is applied to it before the old one is gone.
func TestCreatedAhead(t *testing.T) {
	w := overlapping(t, nil)
	w.requestRun("over", v1alpha1.OperationFailover)
	w.until("over", "the new cluster", made)
	w.many("over")
	if got := w.clusters(); !slices.Equal(got, []string{"dev", "spare"}) || !inPhase(v1alpha1.PhaseFence)(w.run("over")) {
		t.Fatalf("clusters %v, %+v", got, w.run("over").Status.Phases)
	}
	if len(w.engine.wrote) > 0 || len(w.posts) > 0 {
		t.Errorf("applied %v, called %v while the old side was there", w.engine.wrote, w.calls())
	}
	w.store.HoldDeletion("dev", false)
	run := w.succeeds("over")
	if got, want := w.phases(run), "Preflight Fence Provision Bootstrap Waves Verify Switch Commit"; got != want {
		t.Errorf("phases %s, want %s", got, want)
	}
	if message := run.Status.Phases[1].Message; !strings.Contains(message, "Cluster spare was created meanwhile") {
		t.Errorf("the fence says %q", message)
	}
}

// TestNotCreatedAhead checks that clusters that cannot exist at the same time are created one after
// the other.
func TestNotCreatedAhead(t *testing.T) {
	authority := func(name string) []capi.Source {
		ca := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": name + "-ca"}}}
		return append(fake.Sources(name), capi.Source{From: "cluster.yaml:50", Object: ca})
	}
	for name, test := range map[string]struct {
		plan    func(*v1alpha1.RecoveryPlan)
		sources func(string) []capi.Source
	}{
		"the plan says so": {plan: func(p *v1alpha1.RecoveryPlan) {
			p.Spec.Failover.Create = v1alpha1.CreateAfterFence
		}},
		"it does not say": {plan: func(p *v1alpha1.RecoveryPlan) {
			p.Spec.Failover.Create = ""
		}},
		"they have the same CA keys": {sources: authority},
	} {
		t.Run(name, func(t *testing.T) {
			w := overlapping(t, test.plan)
			w.engine.sources = test.sources
			w.requestRun("over", v1alpha1.OperationFailover)
			w.until("over", "the deletion", func(run *v1alpha1.RecoveryRun) bool {
				return run.Status.Previous != nil && run.Status.Previous.DeleteRequestedAt != nil
			})
			w.many("over")
			if got := w.clusters(); !slices.Equal(got, []string{"dev"}) {
				t.Errorf("clusters %v before the old one was gone", got)
			}
			w.store.HoldDeletion("dev", false)
			w.succeeds("over")
		})
	}
}

// TestCreatedAheadFails checks that the fence continues if the cluster cannot be created early, and
// that the cluster is created after it.
func TestCreatedAheadFails(t *testing.T) {
	w := overlapping(t, nil)
	w.fail = func(verb string, o client.Object) error {
		if cluster, ok := o.(*unstructured.Unstructured); ok && verb == "create" && cluster.GetKind() == "Cluster" {
			return errors.New("the quota is exhausted")
		}
		return nil
	}
	w.requestRun("over", v1alpha1.OperationFailover)
	w.until("over", "the attempt", func(run *v1alpha1.RecoveryRun) bool {
		return run.Status.Failover != nil && run.Status.Failover.AheadAt != nil
	})
	w.many("over")
	if run := w.run("over"); made(run) || run.Status.Failure != nil || !inPhase(v1alpha1.PhaseFence)(run) {
		t.Fatalf("%+v", run.Status)
	}
	w.fail = nil
	w.store.HoldDeletion("dev", false)
	w.succeeds("over")
}

// TestUndoneAfterCreatedAhead undoes a failover: the cluster that was created early is deleted, and
// the old one comes back.
func TestUndoneAfterCreatedAhead(t *testing.T) {
	w := overlapping(t, nil)
	w.requestRun("over", v1alpha1.OperationFailover)
	w.until("over", "the new cluster", made)
	spare := w.uid("spare")
	w.revise("over", func(s *v1alpha1.RecoveryRunSpec) { s.Cancel = &v1alpha1.Cancellation{Reason: "false alarm"} })
	w.failsWith("over", "Cancelled", "refloat failover back plan")
	w.store.HoldDeletion("dev", false)
	w.must(w.store.Settle(t.Context()))
	w.requestRun("back", v1alpha1.OperationFailback)
	w.succeeds("back")
	if got := w.clusters(); !slices.Equal(got, []string{"dev"}) || w.deletes[spare] != 1 || !w.serves("plan", 2) {
		t.Errorf("clusters %v, deleted %v, %+v serves", got, w.deletes, w.active())
	}
}

// TestOldSideCameBack recreates the old Cluster while it is fenced, as a GitOps controller may do.
// The failover can be requested again, and continues with the cluster that was created early.
func TestOldSideCameBack(t *testing.T) {
	w := overlapping(t, nil)
	w.requestRun("over", v1alpha1.OperationFailover)
	w.until("over", "the new cluster", made)
	spare := w.uid("spare")
	w.store.HoldDeletion("dev", false)
	w.must(w.store.Settle(t.Context()))
	w.existing(capi.Stamp{Run: "gitops", Epoch: 1})
	w.failsWith("over", "IdentityChanged")
	w.requestRun("again", v1alpha1.OperationFailover)
	w.succeeds("again")
	if w.uid("spare") != spare || !w.serves("other", 2) {
		t.Errorf("clusters %v, %+v serves", w.clusters(), w.active())
	}
}

// TestKillAhead kills the controller at each write of a failover whose clusters overlap.
func TestKillAhead(t *testing.T) {
	begin := func(t *testing.T) *world {
		w := overlapping(t, nil)
		w.writes = 0
		w.requestRun("run", v1alpha1.OperationFailover)
		return w
	}
	drive := func(w *world) *v1alpha1.RecoveryRun {
		w.many("run")
		w.edit("dev", func(*clusterv1.Cluster) {}) // it still exists
		w.store.HoldDeletion("dev", false)
		return w.finish("run")
	}
	killing{begin: begin, drive: drive, right: func(t *testing.T, w *world, run *v1alpha1.RecoveryRun) {
		if recovery.ResultOf(run) != v1alpha1.ResultSucceeded || !w.serves("other", 1) || len(w.calls()) != 2 {
			t.Errorf("%+v, %+v serves, calls %v", run.Status.Failure, w.active(), w.calls())
		}
	}}.everywhere(t)
}
