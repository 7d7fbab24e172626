package failover

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// A drill rehearses a failover with a record of its own, which has only the addresses for drills. It has no
// status.failover and no previous cluster, so nothing that fences or deletes one applies to it.

// WhyNoRehearsal returns why the failover from one plan to another cannot be rehearsed; nil if it can.
func WhyNoRehearsal(from, to *v1beta1.RecoveryPlan) *recovery.Fault {
	if from.Spec.Cluster.Name == to.Spec.Cluster.Name {
		return sameCluster(from, to)
	}
	if active := from.Status.Active; active != nil && active.Plan != from.Name {
		return recovery.Faultf(v1beta1.ReasonCannotRehearse,
			"plan %s has failed over to plan %s, so there is no failover to rehearse; fail back first",
			from.Name, active.Plan)
	}
	if _, lacking := drillHooks(from.Spec.Failover); len(lacking) > 0 {
		return recovery.Faultf(v1beta1.ReasonCannotRehearse,
			"a drill calls no real hook, so plan %s needs a drillURL in %s", from.Name, strings.Join(lacking, " and "))
	}
	return nil
}

// drillHooks returns a policy that calls the hooks for drills and deletes nothing, and the fields of the hooks that have
// none. The directories of a switch are left out, because the preflight applies them as a dry run.
func drillHooks(real *v1beta1.PlanFailover) (policy v1beta1.PlanFailover, lacking []string) {
	policy.Fence.Method = v1beta1.FenceHook
	if real == nil {
		return policy, nil
	}
	if hook := recovery.FenceHook(&v1beta1.FailoverRecord{Policy: *real}); hook != nil {
		policy.Fence.Hook = &v1beta1.Hook{URL: real.Fence.DrillURL, SecretRef: hook.SecretRef, Timeout: hook.Timeout}
		if real.Fence.DrillURL == "" {
			lacking = append(lacking, "spec.failover.fence")
		}
	}
	for i, s := range real.Switch {
		if s.Apply != nil {
			continue
		}
		policy.Switch = append(policy.Switch, v1beta1.SwitchHook{Name: s.Name, URL: s.DrillURL, SecretRef: s.SecretRef, Timeout: s.Timeout})
		if s.DrillURL == "" {
			lacking = append(lacking, fmt.Sprintf("spec.failover.switch[%d]", i))
		}
	}
	return policy, lacking
}

// RecordRehearsal pins the hooks that a drill calls.
func RecordRehearsal(run *v1beta1.RecoveryRun, from, to *v1beta1.RecoveryPlan) {
	policy, _ := drillHooks(from.Spec.Failover.DeepCopy())
	run.Status.Rehearsal = &v1beta1.FailoverRecord{Policy: policy, PrimaryCluster: from.Spec.Cluster.Name, From: sideOf(from), To: sideOf(to)}
}

// Rehearse calls the hooks of the phase Fence or Switch of a drill.
func Rehearse(o recovery.Observation) recovery.Decision {
	call, fences := PendingCall(o.Run), recovery.Current(o.Run).Name == v1beta1.PhaseFence
	next := func() recovery.Decision {
		return calling(o, call, func(f *recovery.Fault) recovery.Decision { return recovery.Failed(o, f) })
	}
	switch f := o.Run.Status.Rehearsal; {
	case call != nil && fences:
		return next()
	case call != nil:
		return steps.OnTarget(o, next)
	case !fences:
		return recovery.Decision{Action: recovery.Advance, Message: "the drill hooks of the switch answered"}
	case f.Policy.Fence.Hook != nil:
		return recovery.Decision{
			Action:  recovery.Advance,
			Message: "the drill hook of the fence answered; Cluster " + f.From.Cluster + " was not touched",
		}
	default:
		return recovery.Decision{
			Action:  recovery.Advance,
			Message: "a failover would delete Cluster " + f.From.Cluster + " now; the recovery time does not include that",
		}
	}
}
