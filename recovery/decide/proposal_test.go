package decide

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// proposal makes the run one that a policy requested for the cluster that it would delete.
func proposal(o *recovery.Observation) {
	o.Run.Spec.Proposal = &v1beta1.Proposal{
		Name: "prod", UID: "policy-uid", OutageSince: metav1.NewMicroTime(t0), NeedsApproval: true,
	}
}

func outageOver(o *recovery.Observation) { o.OutageOver = "it answers" }

// TestOutageOver checks that a run that a policy requested touches nothing once its reason is gone,
// but finishes what it began.
func TestOutageOver(t *testing.T) {
	for name, c := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"it continues":                   {in(rebuilding, v1beta1.PhaseTeardown, proposal), recovery.RecordDelete},
		"it is over":                     {in(rebuilding, v1beta1.PhaseTeardown, proposal, outageOver), recovery.Fail},
		"over, though approved":          {in(rebuilding, v1beta1.PhaseTeardown, asking, proposal, approvedBy("grace"), outageOver), recovery.Fail},
		"not a proposal":                 {in(rebuilding, v1beta1.PhaseTeardown, outageOver), recovery.RecordDelete},
		"over once the deletion is sent": {in(rebuilding, v1beta1.PhaseTeardown, proposal, outageOver, requested, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.Wait},
		"a cluster that would be drained is not: the dead give nothing back": {in(rebuilding, v1beta1.PhaseTeardown, proposal, func(o *recovery.Observation) {
			o.Run.Status.Previous.KubeSystemUID = "system"
		}), recovery.RecordDelete},
	} {
		t.Run(name, func(t *testing.T) {
			d := Next(c.o)
			if step(d) != c.want {
				t.Fatalf("%s, want %s (%+v)", d.Action, c.want, d.Failure)
			}
			if d.Action == recovery.Fail && (d.Failure.Reason != "OutageOver" || !strings.Contains(d.Failure.Message, "nothing was deleted")) {
				t.Errorf("it fails with %+v", d.Failure)
			}
		})
	}
}

// TestAnotherClusterIsThere checks that no run drains, fences or deletes a Cluster that its request does not name.
func TestAnotherClusterIsThere(t *testing.T) {
	older := func(o *recovery.Observation) { o.Run.Spec.Expect.ClusterUID = "older" }
	for name, o := range map[string]recovery.Observation{
		"teardown": in(tearingDown, v1beta1.PhaseTeardown, older),
		"policy":   in(rebuilding, v1beta1.PhaseTeardown, proposal, older),
		"failover": takingOver(v1beta1.PhaseFence, older),
	} {
		if d := Next(o); d.Action != recovery.Fail || d.Failure.Reason != v1beta1.ReasonOvertaken {
			t.Errorf("%s: %s with %+v", name, d.Action, d.Failure)
		}
	}
}

func TestOutageOverSays(t *testing.T) {
	p := &v1beta1.Proposal{Name: "prod", UID: "policy-uid", OutageSince: metav1.NewMicroTime(t0)}
	policy := func(change func(*v1beta1.FailoverPolicy)) *v1beta1.FailoverPolicy {
		f := &v1beta1.FailoverPolicy{Name: "prod", UID: "policy-uid"}
		f.Status.Outages = []v1beta1.Outage{{ClusterUID: "old", Since: metav1.NewMicroTime(t0)}}
		change(f)
		return f
	}
	ended := metav1.NewMicroTime(t0.Add(time.Minute))
	for name, c := range map[string]struct {
		policy *v1beta1.FailoverPolicy
		says   string
	}{
		"it is not over":   {policy(func(*v1beta1.FailoverPolicy) {}), ""},
		"the policy went":  {nil, "no longer exists"},
		"another policy":   {policy(func(f *v1beta1.FailoverPolicy) { f.UID = "other" }), "no longer exists"},
		"it is over":       {policy(func(f *v1beta1.FailoverPolicy) { f.Status.LastOutage().OverAt = &ended }), "the outage ended at"},
		"another outage":   {policy(func(f *v1beta1.FailoverPolicy) { f.Status.LastOutage().Since = ended }), "no longer reports the outage"},
		"another cluster":  {policy(func(f *v1beta1.FailoverPolicy) { f.Status.LastOutage().ClusterUID = "new" }), "no longer reports the outage"},
		"no outage at all": {policy(func(f *v1beta1.FailoverPolicy) { f.Status.Outages = nil }), "no longer reports the outage"},
		"the breaker":      {policy(armedBy("BreakerOpen")), "because of BreakerOpen"},
		"cooling down":     {policy(armedBy("RateLimited")), ""},
	} {
		if got := consent.OutageOver(&v1beta1.RecoveryRunSpec{Proposal: p, Expect: v1beta1.Expectation{ClusterUID: "old"}}, c.policy); got == "" != (c.says == "") || !strings.Contains(got, c.says) {
			t.Errorf("%s: %q, want %q", name, got, c.says)
		}
	}
}

func armedBy(reason string) func(*v1beta1.FailoverPolicy) {
	return func(f *v1beta1.FailoverPolicy) {
		f.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionArmed, Status: metav1.ConditionFalse, Reason: reason, Message: "because of " + reason}}
	}
}

// TestProposalsWait checks that proposals wait for a user whatever the plan sets, and that unknown
// losses of a dead cluster do not end them.
func TestProposalsWait(t *testing.T) {
	o := in(rebuilding, v1beta1.PhasePreflight, proposal)
	if !recovery.NeedsApproval(o.Run) {
		t.Error("a proposal without approval needs one")
	}
	if teardown.LossCheckTimeout(o.Run, teardown.LossFound{}) != 0 {
		t.Error("a proposal waits to see that its cluster is silent")
	}
	found := teardown.LossFound{Unreadable: "no answer", Silent: true}
	if fault, note := teardown.JudgeLoss(o.Run, "dev", found); fault != nil || note == "" {
		t.Errorf("%v, %q", fault, note)
	}
	o.Run.Spec.Proposal.NeedsApproval = false
	if fault, _ := teardown.JudgeLoss(o.Run, "dev", found); fault == nil {
		t.Error("unknown data is lost without an approval")
	}
	if recovery.NeedsApproval(o.Run) {
		t.Error("an automatic run waits for an approval")
	}
}

// TestSeenAlive checks that a fence ends only because of facts about the cluster.
func TestSeenAlive(t *testing.T) {
	p, over := &v1beta1.Proposal{UID: "policy-uid"}, metav1.NewMicroTime(t0)
	policy := func(changes ...func(*v1beta1.FailoverPolicy)) *v1beta1.FailoverPolicy {
		f := &v1beta1.FailoverPolicy{Name: "prod", UID: "policy-uid"}
		f.Status.Outages = []v1beta1.Outage{{ClusterUID: "old"}}
		for _, change := range changes {
			change(f)
		}
		return f
	}
	ended := func(f *v1beta1.FailoverPolicy) { f.Status.LastOutage().OverAt = &over }
	healthy := func(f *v1beta1.FailoverPolicy) {
		f.Status.Conditions = append(f.Status.Conditions, metav1.Condition{Type: v1beta1.ConditionClusterHealthy, Status: metav1.ConditionTrue})
	}
	for name, c := range map[string]struct {
		policy *v1beta1.FailoverPolicy
		want   bool
	}{
		"dead":                     {policy(), false},
		"over, and healthy":        {policy(ended, healthy), true},
		"over: it was suspended":   {policy(ended), false},
		"the breaker is open":      {policy(armedBy("BreakerOpen")), false},
		"the policy is gone":       {nil, false},
		"another policy":           {policy(ended, healthy, func(f *v1beta1.FailoverPolicy) { f.UID = "other" }), false},
		"another cluster's outage": {policy(ended, healthy, func(f *v1beta1.FailoverPolicy) { f.Status.LastOutage().ClusterUID = "new" }), false},
	} {
		if got := failover.SeenAlive(&v1beta1.RecoveryRunSpec{Proposal: p, Expect: v1beta1.Expectation{ClusterUID: "old"}}, c.policy); (got != "") != c.want {
			t.Errorf("%s: %q", name, got)
		}
	}
}
