package consent

import (
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

// SharingPlans returns the other plans for the same cluster. What protects the cluster in one plan also
// protects it from runs of the others.
func SharingPlans(plans []v1beta1.RecoveryPlan, plan, cluster string) []v1beta1.RecoveryPlan {
	var sharing []v1beta1.RecoveryPlan
	for i := range plans {
		if p := &plans[i]; p.Name != plan && p.Spec.Cluster.Name == cluster && p.DeletionTimestamp == nil && !p.Temporary() {
			sharing = append(sharing, *p)
		}
	}
	return sharing
}

// JudgeSharingPlans refuses a deletion that another plan of the cluster forbids, or for which only that
// plan requires an approval.
func JudgeSharingPlans(sharing []v1beta1.RecoveryPlan, own v1beta1.TeardownRule) *recovery.Fault {
	for i := range sharing {
		other := &sharing[i]
		switch rule := other.Spec.Teardown.Policy; {
		case rule == v1beta1.TeardownForbidden:
			return recovery.Faultf(v1beta1.ReasonTeardownForbidden,
				"plan %s is also for cluster %s and forbids its teardown (spec.teardown.policy)",
				other.Name, other.Spec.Cluster.Name)
		case rule == v1beta1.TeardownNeedsApproval && own != rule:
			return recovery.Faultf(v1beta1.ReasonTeardownForbidden,
				"plan %s is also for cluster %s and requires approval for its teardown; set spec.teardown.policy of this plan to NeedsApproval, too",
				other.Name, other.Spec.Cluster.Name)
		}
	}
	return nil
}

// JudgeUnnamed decides about a cluster that several plans are for, while no Cluster says whose it is.
// A Cluster that exists has to be handed to one of them. Otherwise, the plan that had it keeps it.
func JudgeUnnamed(plan string, obs capi.Observation, record v1beta1.ClusterRecordSpec, sharing []v1beta1.RecoveryPlan) *recovery.Fault {
	for i := range sharing {
		switch other := sharing[i].Name; {
		case obs.Exists:
			return recovery.Faultf(v1beta1.ReasonForeignCluster,
				"Cluster %s names no plan, and plan %s is also for it. If it belongs to plan %s, say so: %s",
				obs.Incarnation, other, plan, capi.HandOverCommand(obs.Incarnation, plan))
		case other == record.Plan():
			return recovery.Faultf(v1beta1.ReasonForeignCluster,
				"cluster %s is down, and belongs to plan %s. "+
					"If plan %s is a copy, give it its own spec.cluster.name. If it replaces plan %[2]s, delete that plan",
				obs.Name, other, plan)
		}
	}
	return nil
}
