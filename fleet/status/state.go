package status

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/states"
)

// maxReason limits messages of Cluster API, in bytes.
const maxReason = 300

// state returns the state of a plan's cluster, and the reason if it is Outage, Unhealthy or Unknown.
func (x *index) state(plan *v1beta1.RecoveryPlan, runs []*v1beta1.RecoveryRun) (states.State, string) {
	cluster := x.clusters[key(plan.Namespace, plan.Spec.Cluster.Name)]
	elsewhere := plan.Spec.Cluster.ManagementClusterSecretRef != nil
	deleting := slices.ContainsFunc(runs, func(r *v1beta1.RecoveryRun) bool { return deletes(r, plan.Name) })
	policy := x.outages[key(plan.Namespace, plan.Name)]
	gone := x.gone(plan)
	switch {
	case slices.ContainsFunc(runs, func(r *v1beta1.RecoveryRun) bool { return creates(r, plan.Name) }):
		return states.Starting, ""
	case gone && policy != nil && detect.Unresolved(policy) != nil && plan.FailedOverTo() == "":
		return states.Outage, "the Cluster is gone, and failover policy " + policy.Name + " reports an outage"
	case gone:
		return states.Down, ""
	case deleting:
		return states.Stopping, ""
	case policy != nil && (elsewhere || cluster == nil || policy.Status.LastOutage().ClusterUID == cluster.UID):
		return states.Outage, "failover policy " + policy.Name + " reports an outage"
	case elsewhere:
		return states.Unknown, "it is on another management cluster"
	case cluster == nil:
		return states.Unknown, "cannot list clusters"
	}
	return health(cluster, x.records[key(cluster.Namespace, cluster.Name)].Spec.FailedCommit)
}

// gone reports whether the cluster of a plan is known not to exist.
func (x *index) gone(plan *v1beta1.RecoveryPlan) bool {
	visible := plan.Spec.Cluster.ManagementClusterSecretRef == nil && !x.clustersHidden
	return visible && x.clusters[key(plan.Namespace, plan.Spec.Cluster.Name)] == nil
}

// health returns the state of a cluster that exists and that no run changes.
func health(cluster *clusterv1.Cluster, failed *v1beta1.FailedCommit) (states.State, string) {
	available := meta.FindStatusCondition(cluster.Status.Conditions, clusterv1.ClusterAvailableCondition)
	switch {
	case cluster.DeletionTimestamp != nil:
		return states.Stopping, ""
	case failed != nil && failed.ClusterUID == cluster.UID:
		return states.Unhealthy, "its rebuild " + failed.Run + " failed"
	case available == nil && ptr.Deref(cluster.Spec.Paused, false): // such as after a restore
		return states.Unknown, "the Cluster is paused, so Cluster API has not checked it"
	case available == nil || available.Status == metav1.ConditionTrue: // old versions of Cluster API do not set it
		return states.Up, ""
	case available.Status == metav1.ConditionFalse:
		return states.Unhealthy, "not available: " + text.Line(cmp.Or(available.Message, available.Reason), maxReason)
	}
	return states.Unknown, "Cluster API cannot tell: " + text.Line(cmp.Or(available.Message, available.Reason), maxReason)
}

// incoming returns the plan whose cluster a run would create.
func incoming(run *v1beta1.RecoveryRun) string {
	if f := run.Spec.Failover; f != nil {
		return f.To.Name
	}
	return run.Spec.PlanRef.Name
}

func changesCluster(run *v1beta1.RecoveryRun) bool {
	return !run.IsDrill()
}

// creates reports whether a run is creating the cluster of a plan.
func creates(run *v1beta1.RecoveryRun, plan string) bool {
	phases := []v1beta1.Phase{
		v1beta1.PhaseProvision, v1beta1.PhaseBootstrap, v1beta1.PhaseSecrets, v1beta1.PhaseWaves, v1beta1.PhaseVerify,
	}
	return changesCluster(run) && incoming(run) == plan && slices.Contains(phases, recovery.PhaseOf(run)) &&
		run.Status.RecoveredAt == nil && run.Status.Failure == nil
}

// deletes reports whether a run is draining or deleting the cluster of a plan.
func deletes(run *v1beta1.RecoveryRun, plan string) bool {
	return changesCluster(run) && incoming(run) == plan && recovery.PhaseOf(run) == v1beta1.PhaseTeardown && run.Status.Failure == nil
}
