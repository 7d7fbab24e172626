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
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// noBreaker is for the policies of parallel tests. The breaker counts the clusters of all policies, and would open if two
// tests killed theirs at the same time.
var noBreaker = new(intstr.FromString("100%"))

// awaitPolicy watches a policy until holds returns true.
func awaitPolicy(t *testing.T, name, what string, holds func(*v1beta1.FailoverPolicy) bool) *v1beta1.FailoverPolicy {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	c := managementClient(t)
	last := &v1beta1.FailoverPolicy{}
	for ctx.Err() == nil {
		w, err := c.Watch(ctx, &v1beta1.FailoverPolicyList{}, &client.ListOptions{
			Namespace: "default", FieldSelector: fields.OneTermEqualSelector("metadata.name", name)})
		if err != nil {
			t.Fatal(err)
		}
		for event := range w.ResultChan() {
			if policy, ok := event.Object.(*v1beta1.FailoverPolicy); ok {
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

func reason(kind, want string) func(*v1beta1.FailoverPolicy) bool {
	return func(p *v1beta1.FailoverPolicy) bool {
		c := meta.FindStatusCondition(p.Status.Conditions, kind)
		return c != nil && c.Reason == want
	}
}

func proposes(p *v1beta1.FailoverPolicy) bool {
	return p.Status.LastOutage() != nil && p.Status.LastOutage().OverAt == nil && p.Status.LastOutage().Run != ""
}

// TestPolicy lets a watched cluster die three times, and then its standby. Each death creates a run. A webhook must learn of the outages
// and proposals, and of their ends.
func TestPolicy(t *testing.T) {
	parallel(t)
	s := newStory(t, "lighthouse", map[string]string{"state/a.yaml": aNamespace}, "")
	likewise(t, managementClient(t), s.name, beacon)
	// The policy has no cooldown and more than one attempt, so only a rejection keeps it from another run.
	policy := &v1beta1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: s.name}}
	policy.Spec = v1beta1.FailoverPolicySpec{
		PlanRef:              v1beta1.PlanReference{Name: s.name},
		Unhealthy:            v1beta1.UnhealthyRule{RecoverFor: &v1beta1.Duration{Duration: 2 * time.Second}},
		Cooldown:             &v1beta1.Duration{},
		MaxUnhealthyClusters: noBreaker,
	}
	check(t, managementClient(t).Create(t.Context(), policy))
	awaitPolicy(t, s.name, "a healthy cluster", reason(v1beta1.ConditionClusterHealthy, "AsExpected"))
	chat := notified(t, s.name)

	s.stepWithoutDeletion(t, "a user rejects a rebuild", func(t *testing.T, s *story) { proposalIsRejected(t, s, chat) })
	patchByHand(t, managed(t, planAPI, "FailoverPolicy", s.name), `{"spec":{"standbyRef":{"name":"`+beacon+`"}}}`)
	s.stepWithoutDeletion(t, "the cluster works again", func(t *testing.T, s *story) { proposalIsWithdrawn(t, s, chat) })
	s.step(t, "a user approves a failover", func(t *testing.T, s *story) { proposalIsApproved(t, s, chat) })
	check(t, managementClient(t).Delete(t.Context(), policy))
}

// beacon is the standby in TestPolicy.
const beacon = "beacon"

// outage stops the API server of a cluster, and returns the run that its policy proposes.
func outage(t *testing.T, name string, chat *inbox) *v1beta1.RecoveryRun {
	t.Helper()
	box.must(t, "sandbox", "break", name)
	id := awaitPolicy(t, name, "a proposal", proposes).Status.LastOutage().Run
	run := await(t, id, "the approval", waitsFor("to approve"))
	chat.gets(t, "Outage open", "ApprovalWaiting open")
	return run
}

func outageIsOver(p *v1beta1.FailoverPolicy) bool { return p.Status.LastOutage().OverAt != nil }

func proposalIsWithdrawn(t *testing.T, s *story, chat *inbox) {
	run := outage(t, s.name, chat)
	box.must(t, "sandbox", "break", s.name, "--undo")
	awaitPolicy(t, s.name, "the end of the outage", outageIsOver)
	// The run may see the end of the outage before it sees that the policy has cancelled it.
	failure := await(t, run.Name, "the end", finished).Status.Failure
	if failure == nil || failure.Reason != "Cancelled" && failure.Reason != "OutageOver" {
		t.Errorf("the run of a cluster that lives: %+v", failure)
	}
	chat.gets(t, "Outage closed", "ApprovalWaiting closed")
}

// proposalIsRejected has a user with only the role refloat-approver, who gives the name of the plan.
func proposalIsRejected(t *testing.T, s *story, chat *inbox) {
	const user = "only-approver"
	applyByHand(t, "kubectl", `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: `+user+`},
  roleRef: {kind: ClusterRole, name: refloat-approver}, subjects: [{kind: User, name: `+user+`}]}`, "")
	approver := func(args ...string) result { return box.run(t, append(args, "--as", user)...) }

	run := outage(t, s.name, chat)
	approver("run", "reject", s.name).says(t, 2, "--reason is required")
	approver("run", "reject", s.name, "--reason", "the network team is on it").says(t, 0, run.Name)
	await(t, run.Name, "the end", finished)
	chat.gets(t, "ApprovalWaiting closed")
	policy := awaitPolicy(t, s.name, "the reason CalledOff", reason(v1beta1.ConditionArmed, v1beta1.ReasonCalledOff))
	if policy.Status.LastOutage().Attempts != 1 {
		t.Errorf("the policy started another run: %+v", policy.Status.LastOutage())
	}
	out := approver("report", s.name, "-v").stdout
	if !strings.Contains(strings.Join(strings.Fields(out), " "), "rejected by "+user+": the network team is on it") {
		t.Errorf("the report lacks the user or the reason:\n%s", out)
	}
	approver("run", "approve", s.name).says(t, 2, "run "+run.Name+" does not need approval")

	box.must(t, "sandbox", "break", s.name, "--undo")
	awaitPolicy(t, s.name, "the end of the outage", outageIsOver)
	chat.gets(t, "Outage closed")
}

// proposalIsApproved fails over to the standby. Each Cluster must be deleted once.
func proposalIsApproved(t *testing.T, s *story, chat *inbox) {
	before := clusterUID(t, s.name)
	run := outage(t, s.name, chat)
	proposal := run.Spec.Proposal
	if e := proposal.Evidence; len(e) != 1 || !strings.Contains(e[0], "was Failing") || run.Spec.Expect.ClusterUID != run.Status.Previous.UID {
		t.Errorf("the proposal is %+v", proposal)
	}
	awaitPolicy(t, s.name, "the reason ApprovalRequired", reason(v1beta1.ConditionArmed, "ApprovalRequired"))
	box.run(t, "get", "policies", s.name).says(t, 0, "False", "ApprovalRequired", run.Name)
	box.run(t, "why", "policy/"+s.name).says(t, 0, "Outage", "ApprovalRequired")
	if clusterUID(t, s.name) != before {
		t.Fatal("the cluster was replaced without an approval")
	}

	consequences := []string{"Cluster " + s.name + " will be deleted", "Cluster beacon will take over, and has to be created", "never been proven"}
	box.run(t, "why", s.name).says(t, 0, consequences...)
	box.run(t, "run", "approve", s.name).says(t, 2, append(consequences, "--confirm "+s.name)...)
	box.must(t, "run", "approve", s.name, "--confirm", s.name, "--reason", "it is dead")
	run = await(t, run.Name, "the end", finished)
	if !succeeded(run) {
		t.Fatalf("the failover failed: %+v", run.Status.Failure)
	}
	assertGone(t, s.name)
	if active := served(t, managementClient(t), s.name); active.Plan != beacon {
		t.Errorf("the plan says %+v", active)
	}
	awaitPolicy(t, s.name, "the end of the outage", outageIsOver)
	chat.gets(t, "Outage closed", "ApprovalWaiting closed")
	box.run(t, "report", run.Name, "-v").says(t, 0, "it is dead", "api-server", "downtime")

	// The policy now watches the standby.
	awaitPolicy(t, s.name, "a healthy standby", reason(v1beta1.ConditionClusterHealthy, "AsExpected"))
	box.must(t, "sandbox", "break", beacon)
	second := awaitPolicy(t, s.name, "a proposal", proposes).Status.LastOutage()
	if second.Plan != beacon {
		t.Errorf("the second outage is %+v", second)
	}
	box.must(t, "sandbox", "break", beacon, "--undo")
	await(t, second.Run, "the end", finished)

	box.run(t, "teardown", beacon, "--confirm", beacon).says(t, 1, "is active for another plan")
	box.must(t, "teardown", beacon, "--confirm", beacon, "--override=holds", "--reason", "the test is over")
	audit := readAudit(t, filepath.Join(box.dir, "management"))
	for _, name := range []string{s.name, beacon} {
		if n := deletionsOf(audit, name); n != 1 {
			t.Errorf("Cluster %s was deleted %d times, want once", name, n)
		}
	}
}
