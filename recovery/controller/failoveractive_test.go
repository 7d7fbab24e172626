package controller

import (
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery/record"
)

// TestUndoLeavesTheStandby undoes a failover that was cancelled during its fence, without touching
// the standby, which never became active.
func TestUndoLeavesTheStandby(t *testing.T) {
	for name, change := range map[string]func(*v1beta1.RecoveryPlan){"deletes": nil, "by a hook": byHook} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(change)
			w.other()
			w.requestRun("first", v1beta1.OperationRebuild)
			w.succeeds("first")
			dev := w.uid("dev")
			w.requestFor("other", "standby", v1beta1.OperationRebuild)
			w.succeeds("standby")
			spare := w.uid("spare")
			w.requestRun("over", v1beta1.OperationFailover)
			w.fail = func(_ string, o client.Object) error {
				if _, isRecord := o.(*v1beta1.ClusterRecord); o != nil && !isRecord && o.GetName() == "dev" {
					return errKilled // the Cluster cannot be marked
				}
				return nil
			}
			w.until("over", "the epoch", func(*v1beta1.RecoveryRun) bool { return w.active() != nil && w.active().Pending.Plan == "other" })
			w.fail = nil
			w.revise("over", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "false alarm"} })
			w.failsWith("over", "Cancelled")
			w.deleteFinishedRuns()
			w.requestRun("back", v1beta1.OperationFailback)
			run := w.succeeds("back")
			if w.uid("spare") != spare || w.uid("dev") != dev || len(w.deletes) > 0 || slices.Contains(w.calls(), "fence") || !w.serves("plan", 2) {
				t.Errorf("deleted %v, calls %v, %+v serves", w.deletes, w.calls(), w.active())
			}
			if f := run.Status.Failover; f.Fence != v1beta1.FenceNothing {
				t.Errorf("fence %+v", f)
			}
		})
	}
}

// TestActiveForAnother checks that a cluster that is active for another primary is neither fenced nor
// used for a failover, also after the plan of that primary or one of the records was deleted.
func TestActiveForAnother(t *testing.T) {
	for _, deleted := range []client.Object{
		&v1beta1.RecoveryPlan{Namespace: namespace, Name: "plan"},
		recordOf("spare"),
		recordOf("dev"),
	} {
		w := newWorld(t)
		w.plan(nil)
		w.other()
		w.existing(earlier)
		w.requestRun("over", v1beta1.OperationFailover)
		w.succeeds("over")
		third := &v1beta1.RecoveryPlan{Namespace: namespace, Name: "third", Spec: w.planNow().Spec}
		third.Spec.Cluster.Name = "third"
		w.must(w.store.Store.Create(t.Context(), third))
		w.must(w.store.Store.Delete(t.Context(), deleted))
		for from, to := range map[string]string{"third": "other", "other": "third"} {
			w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{Namespace: namespace, Name: from, Spec: v1beta1.RecoveryRunSpec{
				PlanRef: v1beta1.PlanReference{Name: from}, Operation: v1beta1.OperationFailover,
				Failover: &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: to}}, Expect: v1beta1.Expectation{State: v1beta1.ExpectDead},
			}}))
			w.turnedDown(from, "ActiveConflict", "a failover here could stop it")
		}
	}
}

// TestActiveRecordChangedByAnotherRun checks that a run ends before it touches anything if the epoch
// changed since its preflight.
func TestActiveRecordChangedByAnotherRun(t *testing.T) {
	w := newWorld(t)
	w.plan(needsApproval)
	w.other()
	old := w.existing(earlier)
	w.requestBy("ada", "over", v1beta1.OperationFailover)
	w.until("over", "the question", inPhase(v1beta1.PhaseApproval))
	w.setActive("plan", "dev", 7)
	w.approve("grace", w.run("over"), nil)
	w.failsWith("over", "ActiveUnknown", "changed during the preflight")
	if w.uid("dev") != old.UID || w.active().Epoch != 7 {
		t.Error("something was touched")
	}
}

// TestTeardownOfActiveCluster checks that a cluster that is active in place of another plan's is kept,
// unless a user overrides holds. After the failback, the primary plan's cluster can be deleted as
// before.
func TestTeardownOfActiveCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	spare := w.uid("spare")
	down := func(name, plan, cluster string, change func(*v1beta1.RecoveryRun)) {
		run := &v1beta1.RecoveryRun{
			Namespace: namespace, Name: name,
			Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: plan}, Operation: v1beta1.OperationTeardown, Expect: v1beta1.Expectation{Cluster: cluster, ClusterUID: w.uid(cluster)}},
		}
		if change != nil {
			change(run)
		}
		w.must(w.store.Store.Create(t.Context(), run))
	}
	down("down", "other", "spare", nil)
	w.failsWith("down", "ActiveConflict", "cluster spare", "Fail back")
	if w.uid("spare") != spare {
		t.Fatal("it was touched")
	}
	again := &v1beta1.RecoveryRun{Namespace: namespace, Name: "again",
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "other"}, Operation: v1beta1.OperationRebuild}}
	w.must(w.store.Store.Create(t.Context(), again))
	w.succeeds("again") // a user fixed it, and it is active as before
	down("down-again", "other", "spare", nil)
	w.failsWith("down-again", "ActiveConflict", "cluster spare", "Fail back")
	w.requestRun("back", v1beta1.OperationFailback)
	w.succeeds("back")
	down("primary", "plan", "dev", nil)
	w.succeeds("primary")
}

// TestRebuildByAnotherPlan checks that no other plan can rebuild a cluster that a failover fenced.
func TestRebuildByAnotherPlan(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	twin := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "plan"}, twin))
	twin.ResourceVersion, twin.UID, twin.Name = "", "", "twin"
	w.must(w.store.Store.Create(t.Context(), twin))
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{Namespace: namespace, Name: "up",
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "twin"}, Operation: v1beta1.OperationRebuild}}))
	w.failsWith("up", "NotActive", "plan other has been active for plan twin")
}

// TestElsewhere checks that schedules learn why a rebuild would be refused.
func TestElsewhere(t *testing.T) {
	w := newWorld(t)
	ask := func(want ...string) {
		t.Helper()
		says, err := record.NewReplaced(w.store.Store)(t.Context(), &v1beta1.RecoveryPlan{Namespace: namespace, Name: "plan",
			Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev"}}})
		w.must(err)
		for _, part := range want {
			if !strings.Contains(says, part) {
				t.Errorf("says %q, want %q", says, part)
			}
		}
		if len(want) == 0 && says != "" {
			t.Errorf("says %q", says)
		}
	}
	ask()
	w.setActive("third", "third", 1)
	ask("plan third has been active", "refloat failover back plan")
	w.setActive("plan", "dev", 2)
	ask()
}

// TestStandbyIsVerifiedWithItsInventory checks that the comparison before the fence is as strict as the
// one after it, when the old cluster is gone.
func TestStandbyIsVerifiedWithItsInventory(t *testing.T) {
	w := newWorld(t)
	w.plan(needsApproval)
	w.other()
	w.existing(earlier)
	w.requestFor("other", "standby", v1beta1.OperationRebuild)
	w.succeeds("standby")
	w.must(w.r.FactsOf(namespace, "spare").RecordInventory(t.Context(), &verify.Inventory{ClusterID: "spare"}))
	w.requestBy("ada", "over", v1beta1.OperationFailover)
	w.until("over", "the question", inPhase(v1beta1.PhaseApproval))
	if w.engine.settings.Inventory == nil {
		t.Error("the preflight verified the standby without its inventory")
	}
}

func TestBlindUndoIsRefused(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.requestFor("other", "standby", v1beta1.OperationRebuild)
	w.succeeds("standby")
	undo := func(name string, stage v1beta1.FailoverStage) {
		w.must(w.r.ChangeClusterRecord(t.Context(), namespace, "dev", func(spec *v1beta1.ClusterRecordSpec) error {
			spec.Active = &v1beta1.ActiveRole{
				Plan: "plan", Cluster: "dev", Epoch: 1,
				Pending: v1beta1.PendingFailover{Plan: "other", Cluster: "spare", Stage: stage},
			}
			return nil
		}))
		w.requestRun(name, v1beta1.OperationFailback)
	}
	undo("blind", v1beta1.StageBegun)
	w.failsWith("blind", v1beta1.ReasonActiveUnknown, "kubectl edit clusterrecord dev")
	undo("told", v1beta1.StageUntouched)
	w.succeeds("told")
	if len(w.deletes) > 0 {
		t.Errorf("deleted %v", w.deletes)
	}
}
