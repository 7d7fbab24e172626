package detect

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// RunFor returns the run for the current outage, with the evidence.
func RunFor(o Observation, plan *v1beta1.RecoveryPlan, reason string) *v1beta1.RecoveryRun {
	policy, outage := o.Policy, o.Policy.Status.LastOutage()
	run := &v1beta1.RecoveryRun{
		ObjectMeta: nextRun(policy, outage, plan.Name),
		Spec: v1beta1.RecoveryRunSpec{
			PlanRef: v1beta1.PlanReference{Name: plan.Name}, Operation: v1beta1.OperationRebuild,
			Expect: v1beta1.Expectation{Cluster: plan.Spec.Cluster.Name, ClusterUID: outage.ClusterUID},
			Reason: Clip("FailoverPolicy " + policy.Name + ": " + reason),
			Proposal: &v1beta1.Proposal{
				Name: policy.Name, UID: policy.UID,
				OutageSince:   outage.Since,
				NeedsApproval: !o.Automatic(),
			},
		},
	}
	for _, s := range Evidence(o) {
		line := fmt.Sprintf("Signal %s was %s since %s", s.Name, s.State, text.Timestamp(s.Since))
		if s.Message != "" {
			line += ": " + s.Message
		}
		run.Spec.Proposal.Evidence = append(run.Spec.Proposal.Evidence, Clip(line))
	}
	if to := policy.Spec.StandbyRef; to != nil {
		run.Spec.Operation = v1beta1.OperationFailover
		run.Spec.Failover = &v1beta1.FailoverRequest{To: *to}
		run.Spec.Expect.State = v1beta1.ExpectDead
	}
	return run
}

// RepetitionOf returns the run that uses a recovery point in the place of a failed one. If either the policy or
// the failed run needs an approval, it needs one of its own.
func RepetitionOf(o Observation, reason string) *v1beta1.RecoveryRun {
	policy, spec := o.Policy, recovery.Repetition(o.Failed)
	spec.Proposal.NeedsApproval = spec.Proposal.NeedsApproval || !o.Automatic()
	spec.Reason = Clip("FailoverPolicy " + policy.Name + ": " + reason)
	return &v1beta1.RecoveryRun{ObjectMeta: nextRun(policy, policy.Status.LastOutage(), spec.PlanRef.Name), Spec: spec}
}

func nextRun(policy *v1beta1.FailoverPolicy, outage *v1beta1.Outage, plan string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: policy.Namespace, Name: RunName(policy.UID, outage.ClusterUID, plan, outage.Since.Time, outage.Attempts+1),
		Labels: map[string]string{keys.LabelFailoverPolicy: string(policy.UID)},
	}
}

// Evidence returns the state of every signal as it is stored.
func Evidence(o Observation) []v1beta1.SignalStatus {
	var out []v1beta1.SignalStatus
	for _, s := range o.Samples {
		since := s.Since
		if since.IsZero() {
			since = o.Now
		}
		stored := metav1.NewMicroTime(since.Truncate(time.Microsecond))
		out = append(out, v1beta1.SignalStatus{Name: s.Name, State: s.State, Since: stored, Message: Clip(s.Message)})
	}
	return out
}
