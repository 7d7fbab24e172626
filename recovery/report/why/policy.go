package why

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/states"
)

// OfPolicy explains what a failover policy knows about its cluster, and whether it starts a run. During an outage,
// run is the unfinished run for that cluster, which the policy or a user may have started. It is nil if there is none.
func OfPolicy(policy *v1beta1.FailoverPolicy, run *v1beta1.RecoveryRun) Answer {
	a := Answer{Plan: policy.Spec.PlanRef.Name, State: states.Unknown, Cause: "no controller has checked the policy"}
	if healthy := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionClusterHealthy); healthy != nil {
		a.Cause = healthy.Message
		if healthy.Status == metav1.ConditionTrue {
			a.State = states.Up
		}
	}
	if armed := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionArmed); armed != nil {
		a.Reason, a.Next = armed.Reason, armed.Message
	}
	if outage := detect.Unresolved(policy); outage != nil {
		step := detect.NextStep(policy, outage, run)
		a.Plan, a.Run, a.State, a.Since = detect.PlanOf(policy, outage), outage.Run, states.Outage, &outage.Since.Time
		a.Do = []string{step.WithRole() + ": " + step.Command}
	}
	return a
}
