package failover

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/rebuild"
)

// A drill that rehearses a failover has no status.failover and no previous cluster, so nothing that fences or deletes
// one applies to it. Its calls have only the addresses for drills.

// WhyNoRehearsal returns why the failover from one plan to another cannot be rehearsed; nil if it can.
func WhyNoRehearsal(from, to *v1beta1.RecoveryPlan) *recovery.Fault {
	if from.Spec.Cluster.Name == to.Spec.Cluster.Name {
		return sameCluster(from, to)
	}
	if active := from.FailedOverTo(); active != "" {
		return recovery.Faultf(v1beta1.ReasonCannotRehearse,
			"plan %s has failed over to plan %s, so there is no failover to rehearse; fail back first",
			from.Name, active)
	}
	if lacking := withoutDrillURL(from.Spec.Failover); len(lacking) > 0 {
		return recovery.Faultf(v1beta1.ReasonCannotRehearse,
			"a drill calls no real hook, so plan %s needs a drillURL in %s", from.Name, strings.Join(lacking, " and "))
	}
	return nil
}

// withoutDrillURL returns the fields of the hooks that a drill cannot call.
func withoutDrillURL(policy *v1beta1.PlanFailover) (fields []string) {
	if policy == nil {
		return nil
	}
	if recovery.FencesByHook(policy.Fence) && policy.Fence.DrillURL == "" {
		fields = append(fields, "spec.failover.fence")
	}
	for i, s := range policy.Switch {
		if s.Apply == "" && s.DrillURL == "" {
			fields = append(fields, fmt.Sprintf("spec.failover.switch[%d]", i))
		}
	}
	return fields
}

// Rehearse calls the hooks of the phase Fence or Switch of a drill.
func Rehearse(o recovery.Observation) recovery.Decision {
	advance := func(message string) recovery.Decision {
		return recovery.Decision{Action: recovery.Advance, Message: message}
	}
	if recovery.Current(o.Run).Name == v1beta1.PhaseSwitch {
		if d := requireAll(o, recovery.SwitchCalls(o.Run)...); d != nil {
			return rebuild.OnTarget(o, *d)
		}
		return advance("the drill hooks of the switch answered")
	}
	call, cluster := recovery.FenceCall(o.Run), o.Run.Status.Pinned.FromPlan.Cluster.Name
	if call == nil {
		return advance("a failover would delete Cluster " + cluster + " now; the recovery time does not include that")
	}
	if d := requireAll(o, *call); d != nil {
		return *d
	}
	return advance("the drill hook of the fence answered; Cluster " + cluster + " was not touched")
}
