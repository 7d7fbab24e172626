//go:build e2e

package stories

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// noBreaker is for the policies of parallel tests. The breaker counts the clusters of all policies, and would open if two
// tests killed theirs at the same time.
var noBreaker = v1alpha1.BreakerRule{MaxUnhealthyClusters: new(intstr.FromString("100%"))}

// awaitPolicy watches a policy until holds returns true.
func awaitPolicy(t *testing.T, name, what string, holds func(*v1alpha1.FailoverPolicy) bool) *v1alpha1.FailoverPolicy {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	c := managementClient(t)
	last := &v1alpha1.FailoverPolicy{}
	for ctx.Err() == nil {
		w, err := c.Watch(ctx, &v1alpha1.FailoverPolicyList{}, &client.ListOptions{
			Namespace: "default", FieldSelector: fields.OneTermEqualSelector("metadata.name", name)})
		if err != nil {
			t.Fatal(err)
		}
		for event := range w.ResultChan() {
			if policy, ok := event.Object.(*v1alpha1.FailoverPolicy); ok {
				if last = policy; holds(policy) {
					w.Stop()
					return policy
				}
			}
		}
	}
	t.Fatalf("policy %s: waited in vain for %s; status: %+v", name, what, last.Status)
	return nil
}

func reason(kind, want string) func(*v1alpha1.FailoverPolicy) bool {
	return func(p *v1alpha1.FailoverPolicy) bool {
		c := meta.FindStatusCondition(p.Status.Conditions, kind)
		return c != nil && c.Reason == want
	}
}

func proposes(p *v1alpha1.FailoverPolicy) bool {
	return p.Status.Outage != nil && p.Status.Outage.OverAt == nil && p.Status.Outage.Run != ""
}

// TestExtendedPolicyProposes watches a cluster. Its death creates a run, which is withdrawn when the cluster works again.
// The run after the second death is approved and fails over to the cluster of another plan. Every Cluster must be
// deleted once. A webhook must learn of the outages and proposals, and of their ends.
func TestExtendedPolicyProposes(t *testing.T) {
	const primary, spare = "lighthouse", "beacon"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, primary, "", "state"), "--confirm", primary)
	c := managementClient(t)
	likewise(t, c, primary, spare)
	policy := &v1alpha1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: primary}}
	policy.Spec = v1alpha1.FailoverPolicySpec{
		PlanRef:   v1alpha1.PlanReference{Name: primary},
		Unhealthy: v1alpha1.UnhealthyRule{RecoverFor: &metav1.Duration{Duration: 2 * time.Second}},
		Cooldown:  &metav1.Duration{},
		Action:    v1alpha1.FailoverAction{Operation: v1alpha1.FailoverToStandby, To: &v1alpha1.PlanReference{Name: spare}},
	}
	if err := c.Create(t.Context(), policy); err != nil {
		t.Fatal(err)
	}
	awaitPolicy(t, primary, "a healthy cluster", reason(v1alpha1.ConditionClusterHealthy, "Alive"))

	gets := notified(t, primary).gets
	revive := keepDead(t, primary)
	died := time.Now()
	first := awaitPolicy(t, primary, "a proposal", proposes).Status.Outage.Run
	t.Logf("proposed %s after the death", time.Since(died).Round(10*time.Millisecond))
	await(t, first, "the approval", inPhase(v1alpha1.PhaseApproval))
	gets("Outage open", "ApprovalWaiting open")
	revive()
	awaitPolicy(t, primary, "the end of the outage", func(p *v1alpha1.FailoverPolicy) bool { return p.Status.Outage.OverAt != nil })
	// The run may see the end of the outage before it sees that the policy has cancelled it.
	if r := await(t, first, "the end", finished); r.Status.Failure == nil || r.Status.Failure.Reason != "Cancelled" && r.Status.Failure.Reason != "OutageOver" {
		t.Errorf("the run of a cluster that lives: %+v", r.Status.Failure)
	}
	gets("Outage closed", "ApprovalWaiting closed")
	before := clusterUID(t, primary)

	revive = keepDead(t, primary)
	second := awaitPolicy(t, primary, "another proposal", func(p *v1alpha1.FailoverPolicy) bool { return proposes(p) && p.Status.Outage.Run != first }).Status.Outage.Run
	run := await(t, second, "the approval", func(r *v1alpha1.RecoveryRun) bool {
		return inPhase(v1alpha1.PhaseApproval)(r) && r.Status.Waiting != nil
	})
	proposal := run.Spec.Proposal
	if e := proposal.Evidence; len(e) != 1 || e[0].State != v1alpha1.SignalFailing || proposal.ClusterUID != run.Status.Previous.UID {
		t.Errorf("the proposal is %+v", proposal)
	}
	if clusterUID(t, primary) != before {
		t.Fatal("the cluster was replaced without an approval")
	}
	awaitPolicy(t, primary, "the reason AwaitingApproval", func(p *v1alpha1.FailoverPolicy) bool {
		return meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionArmed).Reason == "AwaitingApproval"
	})
	box.run(t, "get", "policies", primary, "-n", "default").says(t, 0, "False", "AwaitingApproval", second)
	gets("Outage open", "ApprovalWaiting open")
	box.must(t, "run", "approve", primary, "-n", "default", "--reason", "it is dead")
	r := await(t, second, "the end", finished)
	revive()
	if !succeeded(r) {
		t.Fatalf("the failover failed: %+v", r.Status.Failure)
	}
	assertGone(t, primary)
	if s := served(t, c, primary); s.Plan != spare {
		t.Errorf("the plan says %+v", s)
	}
	awaitPolicy(t, primary, "the end of the outage", func(p *v1alpha1.FailoverPolicy) bool { return p.Status.Outage.OverAt != nil })
	gets("Outage closed", "ApprovalWaiting closed")
	out := box.must(t, "report", second, "-n", "default").stdout
	for _, want := range []string{"it is dead", "api-server", "downtime"} {
		if !strings.Contains(out, want) {
			t.Errorf("the report says nothing of %q:\n%s", want, out)
		}
	}
	if r := box.run(t, "teardown", spare, "-n", "default", "--confirm", spare); r.code != 1 || !strings.Contains(r.stderr, "is active for another plan") {
		t.Errorf("a teardown of the active cluster: %d\n%s", r.code, r.stderr)
	}
	box.must(t, "teardown", spare, "-n", "default", "--confirm", spare, "--override=holds", "--reason", "the test is over")
	if err := c.Delete(t.Context(), policy); err != nil {
		t.Fatal(err)
	}
	audit := readAudit(t, filepath.Join(box.dir, "management"))
	if p, s := deletionsOf(audit, primary), deletionsOf(audit, spare); p != 1 || s != 1 {
		t.Errorf("Clusters were deleted %d and %d times, want once each", p, s)
	}
}

// TestExtendedLastCluster checks that a budget protects the last cluster of a group from deletion.
func TestExtendedLastCluster(t *testing.T) {
	parallel(t)
	const name = "last"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	c, before := managementClient(t), clusterUID(t, name)
	plan := &v1alpha1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	if err := c.Patch(t.Context(), plan, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"group":"last"}}}`))); err != nil {
		t.Fatal(err)
	}
	budget := &v1alpha1.TeardownBudget{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "one-serves"}}
	budget.Spec = v1alpha1.TeardownBudgetSpec{
		PlanSelector: metav1.LabelSelector{MatchLabels: map[string]string{"group": "last"}}, MaxDown: &intstr.IntOrString{}, WaitFor: &metav1.Duration{},
	}
	if err := c.Create(t.Context(), budget); err != nil {
		t.Fatal(err)
	}
	if r := box.run(t, "teardown", name, "-n", "default", "--confirm", name); r.code != 1 || !strings.Contains(r.stderr, "at most 0 of 1 clusters may be down") {
		t.Errorf("teardown of the last cluster: exit code %d\n%s", r.code, r.stderr)
	}
	if clusterUID(t, name) != before {
		t.Fatal("the last cluster was replaced")
	}
	if err := c.Delete(t.Context(), budget); err != nil {
		t.Fatal(err)
	}
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
}
