package failover

import (
	"maps"
	"slices"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// Remembered rebuilds a deleted run that left a transition open from the active-cluster record; nil if the
// record does not have enough data.
func Remembered(s *recovery.Active, to v1alpha1.FailoverSide) *v1alpha1.RecoveryRun {
	if s.PendingDigest == "" || s.PendingSince.IsZero() {
		return nil
	}
	run := &v1alpha1.RecoveryRun{}
	run.Name, run.UID = s.PendingName, s.PendingRun
	run.Status = v1alpha1.RecoveryRunStatus{
		StartedAt: recovery.Micro(s.PendingSince), FinishedAt: recovery.Micro(s.PendingSince),
		Failure:  &v1alpha1.Failure{Phase: v1alpha1.PhaseProvision, Reason: v1alpha1.ReasonRunDeleted},
		Failover: &v1alpha1.FailoverRecord{To: to},
		Pinned:   &v1alpha1.PinnedInputs{ClusterDigest: s.PendingDigest},
		Target:   &v1alpha1.Incarnation{Name: to.Cluster}, // the mark on the Cluster shows whether the run created it
	}
	return run
}

// ActiveLeaseName returns the name of the Lease with the active-cluster record of a primary cluster. The dots
// keep it apart from the locks of clusters.
func ActiveLeaseName(cluster string) string {
	return recovery.Bounded("refloat.active."+cluster, recovery.MaxReportName)
}

// Outgoing returns which plan has to be fenced for another one to take over. The next run either
// completes or undoes an unfinished transition.
func Outgoing(primary string, s *recovery.Active, to string) (string, *recovery.Fault) {
	from := primary
	if s != nil {
		from = s.Plan
	}
	switch {
	case s == nil || s.Pending == "" || s.Pending == to:
	case to == s.Plan:
		from = s.Pending
	default:
		return "", recovery.Faultf(v1alpha1.ReasonTransitionOpen,
			"the failover of run %s from plan %s to plan %s is unfinished: first fail over to %s to complete it, or to %s to undo it",
			s.PendingName, s.Plan, s.Pending, s.Pending, s.Plan)
	}
	if from == to {
		return "", recovery.Faultf(v1alpha1.ReasonAlreadyActive, "the cluster of plan %s is already active; nothing was done", to)
	}
	return from, nil
}

// PlanOfActive returns the plan of a cluster that the active-cluster record names. recorded was its plan
// when the record was written, and plans are those for the cluster now. A plan can be renamed or given
// another cluster, and a fence must still reach the cluster that serves users.
func PlanOfActive(cluster, recorded string, plans []v1alpha1.RecoveryPlan) (string, *recovery.Fault) {
	switch {
	case slices.ContainsFunc(plans, func(p v1alpha1.RecoveryPlan) bool { return p.Name == recorded }):
		return recorded, nil
	case len(plans) == 1:
		return plans[0].Name, nil
	}
	return "", recovery.Faultf(v1alpha1.ReasonPlanNotFound,
		"cluster %s took over with plan %s, which no longer exists or is for another cluster now; nothing was done. "+
			"Apply that plan with spec.cluster.name %s, then start another run",
		cluster, recorded, cluster)
}

// ClusterRenamed returns a Fault if the last failover of a plan is still in effect under another name of
// its cluster. records are those of the clusters for which the standby in the plan's status took over.
func ClusterRenamed(plan *v1alpha1.RecoveryPlan, records map[string]*recovery.Active) *recovery.Fault {
	for _, cluster := range slices.Sorted(maps.Keys(records)) {
		if s := records[cluster]; s != nil && cluster != plan.Spec.Cluster.Name && s.Run == plan.Status.Active.Run {
			return recovery.Faultf(v1alpha1.ReasonNotActive,
				"cluster %s is active for plan %s, whose spec.cluster.name was %s then (Lease %s). "+
					"Set that name again and fail back, or delete the Lease if both clusters may run",
				s.Cluster, plan.Name, cluster, s.Lease)
		}
	}
	return nil
}

// Idle reports whether an unfinished transition created nothing for the new cluster and sent no
// users there. That cluster may be an unchanged standby and must not be deleted. It is false if
// unknown, because the run that opened the transition is gone or continued an earlier one.
func Idle(s *recovery.Active, from string, opened *v1alpha1.RecoveryRun) bool {
	if s == nil || s.Pending == "" || s.Pending != from || opened == nil || opened.UID != s.PendingRun {
		return false
	}
	for _, phase := range []v1alpha1.Phase{v1alpha1.PhaseProvision, v1alpha1.PhaseSwitch, v1alpha1.PhaseCommit} {
		if recovery.Entered(opened, phase) != nil {
			return false
		}
	}
	return s.PendingIdle
}

// Bound returns why a cluster cannot take part in a failover: it is active, or about to be, for another
// primary cluster, whose users a fence would cut off. records are those of the other primaries.
func Bound(cluster string, records map[string]*recovery.Active) *recovery.Fault {
	for _, primary := range slices.Sorted(maps.Keys(records)) {
		if s := records[primary]; s != nil && (s.Cluster == cluster || s.PendingCluster == cluster) {
			return recovery.Faultf(v1alpha1.ReasonActiveForAnother,
				"cluster %s is active for the users of cluster %s, or about to be (Lease %s, epoch %d), and a failover here could stop it. "+
					"Fail back to %[2]s first, or delete the Lease if %[2]s no longer uses failover",
				cluster, primary, s.Lease, s.Epoch)
		}
	}
	return nil
}

// ActiveElsewhere returns a Fault if another plan's cluster is active in place of this plan's, or
// is about to be; nil if none is.
func ActiveElsewhere(plan string, s *recovery.Active) *recovery.Fault {
	switch {
	case s == nil:
		return nil
	case s.Plan != plan:
		return recovery.Faultf(v1alpha1.ReasonNotActive,
			"plan %s has been active for plan %s since run %s (epoch %d), and this run would bring back the fenced cluster; "+
				"fail back instead (refloat failover back %s)",
			s.Plan, plan, s.Run, s.Epoch, plan)
	case s.Pending != "" && s.Pending != plan:
		return recovery.Faultf(v1alpha1.ReasonNotActive,
			"run %s fenced plan %s for a failover to plan %s (epoch %d) and is unfinished; "+
				"fail over to %[3]s to complete it, or undo it (refloat failover back %[2]s)",
			s.PendingName, plan, s.Pending, s.Epoch)
	}
	return nil
}
