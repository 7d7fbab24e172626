//go:build real

package stories

import (
	"context"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestOneAccountAlone tries to delete a cluster that needs approval with a single account: with its
// own schedule, through a service account, and while an admission policy is missing.
func TestOneAccountAlone(t *testing.T) {
	const name = "foureyes"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "  teardown: {policy: NeedsApproval}\n", "state"), "--confirm", name)
	before := clusterUID(t, name)
	eve := as(t, "eve")
	schedule := createSchedule(t, eve, name, func(schedule *v1beta1.RecoverySchedule, next time.Time) {
		schedule.Annotations = map[string]string{keys.AnnotationChangedBy: "eve"}
		schedule.Spec = timetable(name, next, next.Add(6*time.Hour))
	})
	run := await(t, nextOf(t, managementClient(t), schedule, nil).Name, "the approval", func(r *v1beta1.RecoveryRun) bool {
		return inPhase(v1beta1.PhaseApproval)(r) && r.Status.Waiting != nil
	})
	approve := func(user, says string) {
		t.Helper()
		approval := approvalOf(run, user)
		approval.Name = "by-" + strings.ReplaceAll(user, ":", "-")
		if err := as(t, user).Create(t.Context(), approval); err != nil {
			t.Fatal(err)
		}
		await(t, run.Name, says, waitsFor(says))
		if clusterUID(t, name) != before {
			t.Fatalf("%s alone deleted the cluster", user)
		}
	}
	approve("eve", "eve last changed RecoverySchedule "+schedule.Name)
	approve("system:serviceaccount:default:default", "service account default/default cannot approve")

	restore := withoutBinding(t, "refloat-approver")
	approve("grace", "ValidatingAdmissionPolicyBinding refloat-approver is missing")
	box.run(t, "check", name, "-n", "default", "--now")
	plan := &v1beta1.RecoveryPlan{}
	if err := eve.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: name}, plan); err != nil {
		t.Fatal(err)
	}
	if c := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionApprovalsTrusted); c == nil || c.Status != metav1.ConditionFalse {
		t.Errorf("the plan says of approvals that do not count: %+v", c)
	}
	restore()
	// Without the policy, any user could have requested and approved this run.
	await(t, run.Name, "the reason", waitsFor("was installed after the run was created"))
	box.must(t, "run", "cancel", run.Name, "-n", "default", "--reason", "again")
	run = await(t, start(t, "teardown", name, "-n", "default", "--confirm", name), "the approval", inPhase(v1beta1.PhaseApproval))
	if err := as(t, "grace").Create(t.Context(), approvalOf(run, "grace")); err != nil {
		t.Fatal(err)
	}
	if r := await(t, run.Name, "the end", finished); !succeeded(r) || r.Status.Approval.ApprovedBy != "grace" {
		t.Errorf("approved by another person: %+v", r.Status)
	}
	assertGone(t, name)
}

// withoutBinding deletes the binding of a policy. restore creates it again.
func withoutBinding(t *testing.T, name string) (restore func()) {
	t.Helper()
	api := kubernetes.NewForConfigOrDie(box.management(t)).AdmissionregistrationV1().ValidatingAdmissionPolicyBindings()
	was, err := api.Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if err := api.Delete(t.Context(), name, metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	restored := false
	restore = func() {
		if restored {
			return
		}
		restored = true
		again := &admissionv1.ValidatingAdmissionPolicyBinding{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: was.Spec}
		if _, err := api.Create(context.WithoutCancel(t.Context()), again, metav1.CreateOptions{}); err != nil {
			t.Errorf("install binding %s again: %v", name, err)
		}
	}
	t.Cleanup(restore)
	return restore
}
