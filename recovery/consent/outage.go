package consent

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// OutageOver returns why the outage that caused a run is over; empty if it is not. policy is nil if
// it does not exist.
func OutageOver(request *v1beta1.RecoveryRunSpec, policy *v1beta1.FailoverPolicy) string {
	p := request.Proposal
	if policy == nil || policy.UID != p.UID {
		return fmt.Sprintf("FailoverPolicy %s, which requested the run, no longer exists", p.Name)
	}
	outage := policy.Status.LastOutage()
	switch {
	case request.Skipped != nil && policy.Spec.Suspend:
		return fmt.Sprintf("FailoverPolicy %s is suspended", policy.Name)
	case request.Skipped != nil: // the outage ended when the first run deleted the dead cluster
		return ""
	case outage == nil || outage.ClusterUID != request.Expect.ClusterUID || !outage.Since.Equal(&p.OutageSince):
		return fmt.Sprintf("FailoverPolicy %s no longer reports the outage", policy.Name)
	case outage.OverAt != nil:
		return fmt.Sprintf("FailoverPolicy %s reports that the outage ended at %s", policy.Name, text.Timestamp(outage.OverAt))
	}
	// The breaker may have opened since the run was requested. An approver can override it.
	armed := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionArmed)
	if armed != nil && armed.Reason == v1beta1.ReasonBreakerOpen && !p.NeedsApproval {
		return armed.Message
	}
	return ""
}

// calledOff fails a run whose reason no longer exists, before anything is fenced or deleted.
func calledOff(o recovery.Observation) *recovery.Decision {
	p, f := o.Run.Spec.Proposal, o.Run.Status.Failover
	if p == nil {
		if recovery.IntentOf(o.Run).Old != recovery.DeadIfSilent || recovery.FenceBegan(o.Run) || o.OutageOver == "" {
			return nil
		}
		return new(recovery.Failed(o, NotDead(o.Run, recovery.OutgoingSide(o.Run).Cluster, o.OutageOver)))
	}
	why := o.OutageOver
	if o.Run.Status.Previous == nil && f != nil && !recovery.Repeats(o.Run) {
		why = "it no longer exists"
	}
	if why == "" {
		return nil
	}
	return new(recovery.Failedf(o, v1beta1.ReasonOutageOver,
		"the run was requested because cluster %s was dead, which no longer applies: %s; %s",
		recovery.OutgoingSide(o.Run).Cluster, why, notDeleted(o.Run)))
}

// Leaves reports whether a run has begun to take a cluster out of service.
func Leaves(run *v1beta1.RecoveryRun) bool {
	return recovery.DeletionRequested(run) || recovery.FenceBegan(run)
}

// NotDead refuses a run because its cluster answers.
func NotDead(run *v1beta1.RecoveryRun, cluster, why string) *recovery.Fault {
	if recovery.FailsOver(run) {
		return recovery.Faultf(v1beta1.ReasonLivesAgain,
			"Cluster %s is active and not dead: %s; nothing was changed. "+
				"Start the failover with --graceful to drain the cluster first, or with --ungraceful to take over without that (spec.expect.state)",
			cluster, why)
	}
	return recovery.Faultf(v1beta1.ReasonLivesAgain,
		"Cluster %s is not dead: %s; nothing was deleted. Start the rebuild without --ungraceful (spec.expect.state)",
		cluster, why)
}
