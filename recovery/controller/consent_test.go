package controller

import (
	"slices"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

// TestDemandForEveryPlan checks that a run waits for approval although its plan does not require it.
func TestDemandForEveryPlan(t *testing.T) {
	w := newWorld(t)
	w.configure = func(o *Options) { o.Demand = &recovery.Demand{} }
	w.replace()
	w.plan(nil)
	inc := w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
	w.requestBy("ada", "run", v1beta1.OperationTeardown)
	run := w.until("run", "approval", inPhase(v1beta1.PhaseApproval))
	w.approve("ada", run, nil)
	for range 5 {
		w.step("run")
	}
	if !slices.Contains(w.clusters(), "dev") {
		t.Fatal("the cluster was deleted without approval")
	}
	w.approve("grace", run, nil)
	if done := w.finish("run"); done.Status.Failure != nil || w.deletes[inc.UID] != 1 {
		t.Errorf("failure %+v, deletions %v", done.Status.Failure, w.deletes)
	}
}

// TestApprovalsWithoutPolicies checks that approvals do not count while the admission policies are
// missing, and that the plan says so.
func TestApprovalsWithoutPolicies(t *testing.T) {
	w := newWorld(t)
	w.plan(needsApproval)
	inc := w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{Name: "refloat-approver"}
	w.must(w.store.Store.Get(t.Context(), client.ObjectKeyFromObject(binding), binding))
	w.must(w.store.Store.Delete(t.Context(), binding))
	w.requestBy("ada", "run", v1beta1.OperationTeardown)
	run := w.until("run", "approval", inPhase(v1beta1.PhaseApproval))
	w.approve("grace", run, nil)
	w.until("run", "the reason", func(run *v1beta1.RecoveryRun) bool {
		return strings.Contains(run.Status.Waiting.For, "ValidatingAdmissionPolicyBinding refloat-approver is missing")
	})
	if len(w.deletes) > 0 {
		t.Fatal("an approval counted although any user may have created it")
	}
	trusted := func(request string) *metav1.Condition {
		t.Helper()
		plan := w.planned()
		metav1.SetMetaDataAnnotation(&plan.ObjectMeta, keys.AnnotationCheck, request)
		w.must(w.store.Store.Update(t.Context(), plan))
		w.evaluate()
		return meta.FindStatusCondition(w.planned().Status.Conditions, v1beta1.ConditionApprovalsTrusted)
	}
	if c := trusted("first"); c == nil || c.Status != metav1.ConditionFalse || !strings.Contains(c.Message, "refloat-approver is missing") {
		t.Errorf("the plan says %+v", c)
	}
	binding.ObjectMeta = metav1.ObjectMeta{Name: binding.Name}
	w.must(w.store.Store.Create(t.Context(), binding))
	if c := trusted("second"); c == nil || c.Status != metav1.ConditionTrue {
		t.Errorf("the plan says %+v", c)
	}
	w.until("run", "the reason", func(run *v1beta1.RecoveryRun) bool { // any user could have requested and approved it
		return strings.Contains(run.Status.Waiting.For, "was installed after the run was created")
	})
	w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "again"} })
	w.finish("run")
	w.requestBy("ada", "second", v1beta1.OperationTeardown)
	w.approve("grace", w.until("second", "approval", inPhase(v1beta1.PhaseApproval)), nil)
	if done := w.finish("second"); done.Status.Failure != nil || w.deletes[inc.UID] != 1 {
		t.Errorf("failure %+v, deletions %v", done.Status.Failure, w.deletes)
	}
}

// TestCheckedAgainAfterApproval checks again after the approval what the preflight found, because
// it may be gone.
func TestCheckedAgainAfterApproval(t *testing.T) {
	for name, test := range map[string]struct {
		change       func(*world)
		reason, says string
	}{
		"a bootstrap Secret is gone": {func(w *world) { w.must(w.store.Store.Delete(w.t.Context(), w.secret("age"))) }, "SecretUnusable", "age"},
		"the plan forbids it": {func(w *world) {
			plan := w.planned()
			plan.Spec.Teardown.Policy = v1beta1.TeardownForbidden
			w.must(w.store.Store.Update(w.t.Context(), plan))
		}, "TeardownForbidden", "now forbids deleting Cluster dev"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(needsApproval)
			w.existing(earlier)
			w.requestBy("ada", "run", v1beta1.OperationRebuild)
			run := w.until("run", "approval", inPhase(v1beta1.PhaseApproval))
			test.change(w)
			w.approve("grace", run, nil)
			w.failsWith("run", test.reason, test.says)
			if len(w.deletes) > 0 {
				t.Errorf("deletions %v", w.deletes)
			}
		})
	}
}
