package controller

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

// requestBy creates a run that a user requested.
func (w *world) requestBy(user, name string, operation v1beta1.Operation) {
	w.t.Helper()
	w.must(w.store.Store.Create(w.t.Context(), &v1beta1.RecoveryRun{
		Namespace: namespace, Name: name,
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: operation, RequestedBy: user, Failover: takesOver(operation), Expect: expectedBy(operation)},
	}))
}

func (w *world) approve(user string, run *v1beta1.RecoveryRun, change func(*v1beta1.RunApproval)) {
	w.t.Helper()
	a := &v1beta1.RunApproval{
		Namespace: namespace, Name: run.Name + "-" + user,
		Spec: v1beta1.RunApprovalSpec{
			RunRef: v1beta1.RunReference{Name: run.Name}, Digest: recovery.AwaitedDigest(run), ApprovedBy: user,
		},
	}
	if change != nil {
		change(a)
	}
	w.must(w.store.Store.Create(w.t.Context(), a))
}

func (w *world) revise(name string, change func(*v1beta1.RecoveryRunSpec)) {
	w.t.Helper()
	run := w.run(name)
	change(&run.Spec)
	w.must(w.store.Store.Update(w.t.Context(), run))
}

func needsApproval(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Policy = v1beta1.TeardownNeedsApproval }

func inPhase(phase v1beta1.Phase) func(*v1beta1.RecoveryRun) bool {
	return func(run *v1beta1.RecoveryRun) bool {
		n := len(run.Status.Phases)
		return n > 0 && run.Status.Phases[n-1].Name == phase && run.Status.Phases[n-1].FinishedAt == nil
	}
}

// TestNothingIsDeletedBeforeApproval adds several approvals that do not count, and then
// one that does.
func TestNothingIsDeletedBeforeApproval(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		t.Run(string(operation), func(t *testing.T) {
			w := newWorld(t)
			w.plan(needsApproval)
			inc := w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
			w.requestBy("ada", "run", operation)
			run := w.until("run", "approval", inPhase(v1beta1.PhaseApproval))
			w.approve("ada", run, nil)
			w.approve("eve", run, func(a *v1beta1.RunApproval) { a.Spec.Digest = "sha256:0" })
			w.approve("old", run, func(a *v1beta1.RunApproval) { at := metav1.NewTime(w.clock.Now()); a.Spec.ExpiresAt = &at })
			for range 5 {
				w.step("run")
			}
			w.replace() // a restart does not make one of them count
			for range 5 {
				w.step("run")
			}
			if !slices.Contains(w.clusters(), "dev") || len(w.deletes) > 0 {
				t.Fatal("the cluster was deleted without approval")
			}
			w.approve("grace", run, nil)
			done := w.finish("run")
			if done.Status.Failure != nil || w.deletes[inc.UID] != 1 {
				t.Errorf("failure %+v, deletions %v", done.Status.Failure, w.deletes)
			}
			if a := done.Status.Approval; a.ApprovedBy != "grace" || a.ApprovedAt == nil {
				t.Errorf("record %+v", a)
			}
		})
	}
}

func TestNoApprovalWithoutCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(needsApproval)
	w.requestBy("ada", "run", v1beta1.OperationRebuild)
	w.finish("run")
	w.requestBy("ada", "drill", v1beta1.OperationDrill)
	for _, name := range []string{"run", "drill"} {
		if done := w.finish(name); done.Status.Failure != nil || done.Status.Approval != nil {
			t.Errorf("%s: failure %+v, approval %+v", name, done.Status.Failure, done.Status.Approval)
		}
	}
}

func TestHeldClusterIsLeftAlone(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
	w.must(w.store.Store.Create(t.Context(), &v1beta1.Hold{
		Namespace: namespace, Name: "load-test",
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "plan"}, Reason: "a load test runs", Until: new(metav1.NewTime(w.clock.Now().Add(time.Hour)))},
	}))
	w.requestRun("refused", v1beta1.OperationTeardown)
	f := w.finish("refused").Status.Failure
	if f == nil || f.Reason != "Held" || !strings.Contains(f.Message, "a load test runs") || len(w.deletes) > 0 {
		t.Fatalf("failure %+v, deletions %v", f, w.deletes)
	}
	w.clock.Step(time.Hour)
	w.requestRun("later", v1beta1.OperationTeardown)
	if f := w.finish("later").Status.Failure; f != nil {
		t.Errorf("after the hold: %+v", f)
	}
}

func TestCancelledDrillCleansUp(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("run", v1beta1.OperationDrill)
	w.store.HoldProvisioning(recovery.TargetName(w.run("run"), "dev"), "no quota")
	w.until("run", "the cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
	w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "wrong cluster"} })
	run := w.finish("run")
	if f := run.Status.Failure; f == nil || f.Reason != "Cancelled" || !strings.Contains(f.Message, "wrong cluster") {
		t.Errorf("failure %+v", f)
	}
	if left := w.clusters(); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

// TestApprovalThatIsWithdrawn deletes an approval, or lets it expire, while the run still waits for
// a slot. Nothing is deleted.
func TestApprovalThatIsWithdrawn(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*world, *v1beta1.RunApproval)
		says   string
	}{
		"deleted": {func(w *world, a *v1beta1.RunApproval) { w.must(w.store.Store.Delete(w.t.Context(), a)) }, "it was deleted"},
		"expired": {func(w *world, _ *v1beta1.RunApproval) { w.clock.Step(21 * time.Minute) }, "it expired at"},
		"stands":  {func(*world, *v1beta1.RunApproval) {}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(func(p *v1beta1.RecoveryPlan) { needsApproval(p); labeled(p) })
			w.existing(earlier)
			w.budget(perHour(0))
			w.requestBy("ada", "run", v1beta1.OperationTeardown)
			run := w.until("run", "approval", inPhase(v1beta1.PhaseApproval))
			approval := &v1beta1.RunApproval{}
			w.approve("grace", run, func(a *v1beta1.RunApproval) {
				at := metav1.NewTime(w.clock.Now().Add(20 * time.Minute))
				a.Spec.ExpiresAt, approval = &at, a
			})
			w.until("run", "a slot", waitsFor(v1beta1.ReasonBudgetExceeded))
			test.change(w, approval)
			w.must(w.store.Store.Delete(t.Context(), w.budgeted()))
			f := w.finish("run").Status.Failure
			if test.says == "" && f != nil || test.says != "" && (f == nil || f.Reason != "ApprovalRequired" || !strings.Contains(f.Message, test.says) || len(w.deletes) > 0) {
				t.Errorf("failure %+v, %d deletes", f, len(w.deletes))
			}
		})
	}
}
