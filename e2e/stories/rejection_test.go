//go:build e2e

package stories

import (
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// TestExtendedRejectedProposal lets a user who has only the role refloat-approver reject a proposal, by the name of its
// plan. The policy has no cooldown and an attempt left, so only the rejection keeps it from another run.
func TestExtendedRejectedProposal(t *testing.T) {
	const name, user = "rejected", "only-approver"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	c, before := managementClient(t), clusterUID(t, name)
	_, err := kubernetes.NewForConfigOrDie(box.management(t)).RbacV1().RoleBindings("default").Create(t.Context(), &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{GenerateName: user}, Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: user}},
		RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "refloat-approver"},
	}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	policy := &v1alpha1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	policy.Spec = v1alpha1.FailoverPolicySpec{PlanRef: v1alpha1.PlanReference{Name: name}, Cooldown: &metav1.Duration{}}
	policy.Spec.Unhealthy.For, policy.Spec.Unhealthy.RecoverFor = &metav1.Duration{Duration: 3 * time.Second}, &metav1.Duration{Duration: time.Second}
	if err := c.Create(t.Context(), policy); err != nil {
		t.Fatal(err)
	}
	awaitPolicy(t, name, "a healthy cluster", reason(v1alpha1.ConditionClusterHealthy, "Alive"))
	revive := keepDead(t, name)
	defer revive()
	id := awaitPolicy(t, name, "a proposal", proposes).Status.Outage.Run
	await(t, id, "the approval", waitsFor("to approve"))

	approver := func(args ...string) result { return box.run(t, append(args, "-n", "default", "--as", user)...) }
	approver("run", "reject", name).says(t, 2, "--reason is required")
	approver("run", "reject", name, "--reason", "the network team is on it").says(t, 0, id)
	await(t, id, "the end", finished)
	if p := awaitPolicy(t, name, "the reason CalledOff", reason(v1alpha1.ConditionArmed, v1alpha1.ReasonCalledOff)); p.Status.Outage.Attempts != 1 {
		t.Errorf("the policy started another run: %+v", p.Status.Outage)
	}
	out := approver("report", name).stdout
	if !strings.Contains(strings.Join(strings.Fields(out), " "), "rejected by "+user+": the network team is on it") {
		t.Errorf("the report lacks the user or the reason:\n%s", out)
	}
	approver("run", "approve", name).says(t, 2, "run "+id+" does not need approval")
	if clusterUID(t, name) != before {
		t.Error("the cluster was replaced")
	}
	revive()
	awaitPolicy(t, name, "the end of the outage", reason(v1alpha1.ConditionClusterHealthy, "Alive"))
	if err := c.Delete(t.Context(), policy); err != nil {
		t.Fatal(err)
	}
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
}
