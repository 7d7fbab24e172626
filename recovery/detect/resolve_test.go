package detect_test

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/detect"
)

// TestOutageIsResolved checks when an outage ends for users. Its dead cluster has been replaced by one that answers.
func TestOutageIsResolved(t *testing.T) {
	type observation = *detect.Observation
	rebuild := func(o observation) *v1beta1.RecoveryRunStatus {
		run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild}}
		run.Name, run.Status.Target, o.Since = "r", &v1beta1.Incarnation{UID: "new"}, append(o.Since, run)
		o.MadeByRun = true
		return &run.Status
	}
	fenced := func(o observation) {
		*o = outage(dead(100), 2)
		o.Barrier.Reason = v1beta1.ReasonNotActive
	}
	const open, reopens = "stays open", "opens again"
	for name, test := range map[string]struct {
		change func(observation)
		want   string
	}{
		"there is no cluster yet": {func(o observation) { o.Cluster, o.Samples = "", nil }, open},
		"the waves are applied":   {func(o observation) { rebuild(o) }, open},
		"the rebuild failed": {func(o observation) {
			s := rebuild(o)
			s.FinishedAt, s.Failure = recovery.Micro(at(95)), &v1beta1.Failure{}
		}, open},
		"the failed run is deleted":    {func(o observation) { rebuild(o); o.Since = nil }, open},
		"the verifying run is deleted": {func(o observation) { rebuild(o); o.Since, o.Verified = nil, true }, "which a run has verified"},
		"it is verified":               {func(o observation) { rebuild(o).RecoveredAt = recovery.Micro(at(95)) }, "verified after rebuild r. The downtime was 1m35s."},
		"a retry verified it":          {func(o observation) { rebuild(o); rebuild(o).RecoveredAt = recovery.Micro(at(95)) }, "is verified"},
		"users are not switched yet": {func(o observation) {
			s := rebuild(o)
			o.Since[0].Spec.Operation, s.RecoveredAt = v1beta1.OperationFailover, recovery.Micro(at(95))
			s.Failover, s.Pinned = &v1beta1.FailoverRecord{}, &v1beta1.PinnedInputs{}
			s.Pinned.FromPlan.Failover = &v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{}}}
		}, open},
		"another tool created it": {func(observation) {}, "Refloat has not verified"},
		"the old one answers":     {func(o observation) { o.Cluster = "uid" }, "answers again. The downtime was 1m30s."},
		"a user deleted it": {func(o observation) {
			rebuild(o).FinishedAt, o.Cluster, o.Samples = recovery.Micro(at(95)), "", nil
			o.Since[0].Spec.Operation = v1beta1.OperationTeardown
		}, "down on purpose"},
		"the policy is suspended":    {func(o observation) { o.Policy.Spec.Suspend = true }, "may still be down"},
		"a hook fenced the dead one": {fenced, "another plan is active"},
		"the dead one is active again": {func(o observation) {
			fenced(o)
			o.Barrier.Reason, o.Policy.Status.LastOutage().ResolvedAt = "", recovery.Micro(at(95))
		}, reopens},
	} {
		o := before(alive(100, 90), false)
		o.Cluster, o.Policy.Status.LastOutage().ResolvedAt = "new", nil
		test.change(&o)
		got := open
		if d := detect.Decide(o); d.Action == detect.Resolve && d.Message == "" {
			got = reopens
		} else if d.Action == detect.Resolve {
			got = d.Message
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
}

// TestLimitedPolicyKeepsWatching checks that an outage is recorded even if the policy cannot do what it says.
func TestLimitedPolicyKeepsWatching(t *testing.T) {
	o := dead(100)
	o.Policy.Spec.Mode, o.CannotActReason, o.CannotAct = v1beta1.FailoverAutomatic, v1beta1.ReasonWouldFail, "the plan forbids it"
	if d := detect.Decide(o); d.Action != detect.Confirm {
		t.Errorf("a policy that can start no run does not record the outage: %+v", d)
	}
	if d := detect.Decide(outage(o, 0)); d.Action != detect.Rest || d.Armed.Reason != v1beta1.ReasonWouldFail {
		t.Errorf("it starts a run: %+v", d)
	}
	o.CannotAct, o.ProposesOnly = "", "it has a single signal"
	if d := detect.Decide(o); d.Action != detect.Request || !detect.RunFor(o, &v1beta1.RecoveryPlan{}, "").Spec.Proposal.NeedsApproval {
		t.Errorf("a policy that cannot act by itself does not propose a run: %+v", d)
	}
}
