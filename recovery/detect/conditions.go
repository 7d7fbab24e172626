package detect

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// healthy returns the ClusterHealthy condition.
func healthy(o Observation, v Verdict) metav1.Condition {
	c := metav1.Condition{Type: v1beta1.ConditionClusterHealthy, Status: metav1.ConditionUnknown}
	switch {
	case o.Problem != "":
		c.Reason, c.Message = o.ProblemReason, o.Problem
	case o.Policy.Spec.Suspend:
		c.Reason, c.Message = v1beta1.ReasonSuspended, "the policy is suspended; nothing is probed"
	case o.Unreadable != "":
		c.Reason, c.Message = v1beta1.ReasonManagementSilent, o.Unreadable
	case o.Cluster == "":
		c.Reason, c.Message = v1beta1.ReasonNoCluster, "the cluster does not exist"
	case Current(o.Policy) != nil:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, v1beta1.ReasonOutage, Summarize(o.Samples)
	case v.Alive:
		c.Status, c.Reason = metav1.ConditionTrue, v1beta1.ReasonAsExpected
		c.Message = "enough signals of plan " + o.Policy.Spec.PlanRef.Name + " are healthy"
	case v.Dead:
		c.Reason, c.Message = v1beta1.ReasonSuspected, Summarize(o.Samples)
	default:
		c.Reason, c.Message = v1beta1.ReasonUnknown, Summarize(o.Samples)
	}
	return c
}

// armed returns the Armed condition: whether a run would follow an outage. The attempts count only
// during an outage.
func armed(o Observation, outage *v1beta1.Outage, dead bool) metav1.Condition {
	c := metav1.Condition{Type: v1beta1.ConditionArmed, Status: metav1.ConditionFalse}
	c.Reason, c.Message = disarmed(o, dead)
	if c.Reason == "" && outage != nil {
		c.Reason, c.Message = whyNoFurtherRun(o, outage)
	}
	switch {
	case c.Reason != "":
	case o.Now.Before(cooledDown(o)):
		c.Reason = v1beta1.ReasonRateLimited
		c.Message = "the policy started a run recently; the next one can start at " + text.Timestamp(cooledDown(o))
	default:
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, v1beta1.ReasonWatching, "an outage starts a run"
	}
	return c
}

// disarmed returns what blocks all runs; empty when nothing does. An unsure breaker blocks only
// when the cluster looks dead. Reasons that also cancel an active run come first.
func disarmed(o Observation, dead bool) (reason, message string) {
	switch {
	case o.Problem != "":
		return o.ProblemReason, o.Problem
	case o.Policy.Spec.Suspend:
		return v1beta1.ReasonSuspended, "the policy is suspended"
	case o.Unreadable != "":
		return v1beta1.ReasonManagementSilent, o.Unreadable
	case o.Cluster == "":
		return v1beta1.ReasonNoCluster, "the cluster does not exist"
	case !o.Breaker.Since.IsZero():
		return v1beta1.ReasonBreakerOpen, o.Breaker.Why
	case o.Barrier.Reason != "":
		return o.Barrier.Reason, o.Barrier.Message
	case o.CannotAct != "":
		return o.CannotActReason, o.CannotAct
	case dead && o.Breaker.Unsure:
		return v1beta1.ReasonUnknown, o.Breaker.Why
	}
	return "", ""
}

// whyNoFurtherRun returns why the current outage causes no further run, or none yet; empty when it may cause
// one.
func whyNoFurtherRun(o Observation, outage *v1beta1.Outage) (reason, message string) {
	attempts := o.Policy.Spec.MaxAttempts
	if attempts <= 0 {
		attempts = DefaultMaxAttempts
	}
	switch {
	case o.Run != nil && o.Run.Finished && o.Run.Cancelled:
		return v1beta1.ReasonCalledOff,
			fmt.Sprintf("run %s was rejected, cancelled or deleted, so no more runs are started for this outage", o.Run.Name)
	case o.Run != nil && !o.Run.Finished && o.Run.AwaitsApproval:
		return v1beta1.ReasonApprovalRequired, fmt.Sprintf("run %s is waiting for approval: refloat run approve %[1]s", o.Run.Name)
	case o.Run != nil && !o.Run.Finished:
		return v1beta1.ReasonRunInProgress, fmt.Sprintf("run %s is in progress for this outage", o.Run.Name)
	case outage.Attempts >= attempts:
		return v1beta1.ReasonRateLimited,
			fmt.Sprintf("%d runs were started for this outage, which is the maximum (spec.maxAttempts); continue manually", outage.Attempts)
	}
	return "", ""
}
