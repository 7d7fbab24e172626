package record

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

// Continues returns the UID of the Cluster with which a run continues an unfinished failover; empty if there is none,
// so that an existing cluster has to be a matching standby. If the failed run ended before it pinned the UID, its
// mark on the found Cluster proves that it created it.
func Continues(pending v1beta1.PendingFailover, clusterDigest string, found capi.Observation) types.UID {
	created := pending.ClusterUID == "" && found.Stamp.Run == pending.Run.UID
	if pending.ClusterDigest == clusterDigest && (created || pending.ClusterUID == found.UID) {
		return found.UID
	}
	return ""
}

// Outgoing returns which plan has to be fenced for another one to take over. The next run either
// completes or undoes an unfinished transition.
func Outgoing(primary string, s *v1beta1.ActiveRole, to string) (string, *recovery.Fault) {
	from := primary
	if s != nil {
		from = s.Plan
	}
	switch {
	case s == nil || s.Pending.Plan == "" || s.Pending.Plan == to:
	case to == s.Plan:
		from = s.Pending.Plan
	default:
		return "", recovery.Faultf(v1beta1.ReasonActiveConflict,
			"the failover of run %s from plan %s to plan %s is unfinished: first fail over to %s to complete it, or to %s to undo it",
			s.Pending.Run.Name, s.Plan, s.Pending.Plan, s.Pending.Plan, s.Plan)
	}
	if from == to {
		return "", recovery.Faultf(v1beta1.ReasonActiveConflict, "the cluster of plan %s is already active; nothing was done", to)
	}
	return from, nil
}

// PlanOfActive returns the plan of a cluster that the active-cluster record names. recorded was its plan
// when the record was written, and plans are those for the cluster now. A plan can be renamed or given
// another cluster, and a fence must still reach the cluster that serves users. With a Fault, the name is only the likeliest one.
func PlanOfActive(cluster, recorded string, plans []v1beta1.RecoveryPlan) (string, *recovery.Fault) {
	switch {
	case slices.ContainsFunc(plans, func(p v1beta1.RecoveryPlan) bool { return p.Name == recorded }):
		return recorded, nil
	case len(plans) == 1:
		return plans[0].Name, nil
	}
	likeliest := recorded
	if len(plans) > 0 {
		likeliest = plans[0].Name
	}
	return likeliest, recovery.Faultf(v1beta1.ReasonPlanNotFound,
		"cluster %s took over with plan %s, which no longer exists or is for another cluster now; nothing was done. "+
			"Apply that plan with spec.cluster.name %s, then start another run",
		cluster, recorded, cluster)
}

// Outdated reports whether the record of a plan's cluster lacks a failover that the plan's status has. The record
// was then deleted, edited or restored from an older backup, or the plan names another cluster now.
func Outdated(plan *v1beta1.RecoveryPlan, s *v1beta1.ActiveRole) bool {
	last := plan.Status.Active
	switch {
	case last == nil:
		return false
	case last.Plan == plan.Name && last.Cluster != plan.Spec.Cluster.Name: // it got another cluster after its failback
		return false
	case s == nil:
		return true
	}
	return s.Epoch < last.Epoch || s.Epoch == last.Epoch && s.Cluster != last.Cluster
}

// clusterRenamed returns a Fault if the last failover of a plan is still in effect under another name of
// its cluster. records are those of the clusters for which the standby in the plan's status took over.
func clusterRenamed(plan *v1beta1.RecoveryPlan, records map[string]*v1beta1.ActiveRole) *recovery.Fault {
	for _, cluster := range slices.Sorted(maps.Keys(records)) {
		if s := records[cluster]; s != nil && cluster != plan.Spec.Cluster.Name && s.Run == plan.Status.Active.Run {
			return recovery.Faultf(v1beta1.ReasonActiveUnknown,
				"cluster %s is active for plan %s, whose spec.cluster.name was %s then. "+
					"Set that name again and fail back, or create the plan again if both clusters may run",
				s.Cluster, plan.Name, cluster)
		}
	}
	return nil
}

// lostFailover says how to repair a record that is Outdated.
func lostFailover(plan *v1beta1.RecoveryPlan) *recovery.Fault {
	last := plan.Status.Active
	return recovery.Faultf(v1beta1.ReasonActiveUnknown,
		"ClusterRecord %s lacks the failover of run %s, probably because it was deleted, edited or restored; if cluster %s is still active, "+
			"run: kubectl patch clusterrecord %[1]s -n %[4]s --type merge "+
			`-p '{"spec":{"active":{"run":%[2]q,"cluster":%[3]q,"plan":%[5]q,"epoch":%[6]d,"pending":null}}}'`,
		plan.Spec.Cluster.Name, last.Run, last.Cluster, plan.Namespace, last.Plan, last.Epoch)
}

// Idle reports whether an unfinished transition created nothing for the new cluster and sent no
// users there. That cluster may be an unchanged standby and must not be deleted. It is false if that is unknown.
func Idle(s *v1beta1.ActiveRole, from string) bool {
	return s != nil && s.Pending.Plan == from && s.Pending.Stage == v1beta1.StageUntouched
}

// firstStage returns the stage in which a failover to a cluster begins. However often the same one is begun, undoing it
// must not touch a cluster that all its runs left alone.
func firstStage(before v1beta1.PendingFailover, cluster string) v1beta1.FailoverStage {
	switch same := before.Cluster == cluster; {
	case before.Plan == "", same && before.Stage == v1beta1.StageUntouched:
		return v1beta1.StageBegun
	case same && endUnknown(before):
		return v1beta1.StageUnknown
	}
	return v1beta1.StageTouched
}

func endUnknown(pending v1beta1.PendingFailover) bool {
	return pending.Stage == v1beta1.StageBegun || pending.Stage == v1beta1.StageUnknown
}

// blindUndo refuses to undo a failover without a recorded end. A fence could delete an unchanged standby, and without
// one, two clusters could serve users.
func blindUndo(primary *v1beta1.RecoveryPlan, s *v1beta1.ActiveRole, from string) *recovery.Fault {
	if s == nil || s.Pending.Plan != from || !endUnknown(s.Pending) {
		return nil
	}
	return recovery.Faultf(v1beta1.ReasonActiveUnknown,
		"it is unknown whether the unfinished failover created cluster %s or sent users to it, probably because a backup was restored; "+
			"nothing was done. Set spec.active.pending.stage to Touched if it did, so that the cluster is fenced, or else to Untouched: "+
			"kubectl edit clusterrecord %s -n %s",
		s.Pending.Cluster, primary.Spec.Cluster.Name, primary.Namespace)
}

// Bound returns why a cluster cannot take part in a failover: it is active, or about to be, for another
// primary cluster, whose users a fence would cut off. records are those of the other primaries.
func Bound(cluster string, records map[string]*v1beta1.ActiveRole) *recovery.Fault {
	for _, primary := range slices.Sorted(maps.Keys(records)) {
		if s := records[primary]; s != nil && (s.Cluster == cluster || s.Pending.Cluster == cluster) {
			return recovery.Faultf(v1beta1.ReasonActiveConflict,
				"cluster %s is active for the users of cluster %s, or about to be (epoch %d), and a failover here could stop it. "+
					"Fail back to %[2]s first, or delete its plan and its ClusterRecord if it is gone for good",
				cluster, primary, s.Epoch)
		}
	}
	return nil
}

// ActiveElsewhere returns a Fault if another plan's cluster is active in place of this plan's, or
// is about to be; nil if none is.
func ActiveElsewhere(plan string, s *v1beta1.ActiveRole) *recovery.Fault {
	switch {
	case s == nil:
		return nil
	case s.Plan != plan:
		return recovery.Faultf(v1beta1.ReasonNotActive,
			"plan %s has been active for plan %s since run %s (epoch %d), and a rebuild would bring back the fenced cluster; "+
				"fail back instead (refloat failover back %s)",
			s.Plan, plan, s.Run, s.Epoch, plan)
	case s.Pending.Plan != "" && s.Pending.Plan != plan:
		return recovery.Faultf(v1beta1.ReasonNotActive,
			"run %s fenced plan %s for a failover to plan %s (epoch %d) and is unfinished; "+
				"fail over to %[3]s to complete it, or undo it (refloat failover back %[2]s)",
			s.Pending.Run.Name, plan, s.Pending.Plan, s.Epoch)
	}
	return nil
}
