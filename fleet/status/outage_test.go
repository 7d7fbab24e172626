package status_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/status"
)

func TestOutage(t *testing.T) {
	type changes = []func(*objects)
	since := now.Add(-5 * time.Minute)
	standby := func(in *objects) { in.Policies[0].Spec.StandbyRef = &v1beta1.PlanReference{Name: "spare"} }
	for name, test := range map[string]struct {
		changes changes
		want    string
	}{
		"no run":     {nil, "Outage: refloat rebuild --ungraceful dev -n fleet"},
		"a standby":  {changes{standby}, "Outage: refloat failover dev -n fleet"},
		"a proposal": {changes{standby, running(v1beta1.OperationFailover, v1beta1.PhaseApproval)}, "Outage: refloat run approve r -n fleet"},
		"a drill":    {changes{standby, running(v1beta1.OperationDrill, v1beta1.PhaseWaves)}, "Outage: refloat failover dev -n fleet"},
		"recovering": {changes{running(v1beta1.OperationRebuild, v1beta1.PhaseWaves)}, "Starting: refloat why r -n fleet"},
		"the policy is about to act": {changes{standby, func(in *objects) {
			in.Policies[0].Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionArmed, Status: metav1.ConditionTrue}}
		}}, "Outage: refloat why dev -n fleet"},
		"the run failed": {changes{func(in *objects) {
			last := in.Policies[0].Status.LastOutage()
			last.Run, last.Result = "first", v1beta1.AttemptFailed
		}}, "Outage: refloat why first -n fleet"},
		"the Cluster is gone": {changes{down, func(in *objects) {
			in.Policies[0].Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionArmed, Reason: v1beta1.ReasonNoCluster}}
		}}, "Outage: refloat rebuild dev -n fleet"},
		"failed over": {changes{down, func(in *objects) { in.Plans[0].Status.Active = &v1beta1.ActiveStatus{Plan: "spare"} }}, "Down"},
		"resolved": {changes{down, func(in *objects) {
			in.Policies[0].Status.LastOutage().ResolvedAt = &metav1.MicroTime{Time: now}
		}}, "Down"},
	} {
		in := office(append(changes{outage("dev-eu")}, test.changes...)...)
		in.Policies[0].Status.LastOutage().Since.Time = since
		c := status.Build(in, now).Find("fleet", "dev")
		got := string(c.State)
		if c.Outage != nil && c.Outage.Since.Equal(since) {
			got += ": " + c.Outage.Command
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestActiveStandbyHasItsCommit(t *testing.T) {
	in := office(func(in *objects) {
		recordOf(in).Incarnation.Run = "over"
		in.Failovers = []v1beta1.RecoveryRun{{ObjectMeta: named("over")}}
		in.Failovers[0].Status.RecoveredAt = &metav1.MicroTime{Time: now}
		in.Failovers[0].Status.Pinned = &v1beta1.PinnedInputs{Commit: "c0ffee"}
	})
	if c := status.Build(in, now).Find("fleet", "dev"); c.Commit != "c0ffee" || c.Details().Rebuilt == nil {
		t.Errorf("commit %q, details %+v", c.Commit, c.Details().Rebuilt)
	}
}

func TestDisprovedBlockerIsNotShown(t *testing.T) {
	in := office()
	s := &in.Plans[0].Status
	s.Conditions = []metav1.Condition{{Type: v1beta1.ConditionRecoverable, Status: metav1.ConditionFalse}}
	s.Check = &v1beta1.CheckStatus{CheckedAt: &metav1.Time{Time: now.Add(-time.Minute)}, Findings: []v1beta1.Finding{
		{Severity: v1beta1.SeverityBlocker, Message: "no key"}, {Severity: v1beta1.SeverityWarning, Message: "no mirror"},
	}}
	s.LastRuns = []v1beta1.LastRun{{Result: v1beta1.ResultSucceeded, Proves: true, FinishedAt: metav1.NewTime(now)}}
	c := status.Build(in, now).Find("fleet", "dev")
	if c.Recoverable != metav1.ConditionUnknown || c.Problem() != "" || len(c.Blockers) != 1 || c.Blockers[0].Message != "no mirror" {
		t.Errorf("recoverable %s, problem %q, findings %v", c.Recoverable, c.Problem(), c.Blockers)
	}
}
