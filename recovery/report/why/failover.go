package why

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// takeover returns the command that starts the failover again.
func (by adviser) takeover(run *v1beta1.RecoveryRun) string {
	if run.Spec.Operation == v1beta1.OperationFailback || run.Spec.Failover == nil {
		return by.refloat("failover back", run.Spec.PlanRef.Name)
	}
	as := "--ungraceful" // otherwise a cluster that looks alive by now would not be taken over
	if recovery.IntentOf(run).Graceful() {
		as = "--graceful"
	}
	return by.refloat("failover", run.Spec.PlanRef.Name, "--to", run.Spec.Failover.To.Name, as)
}

// undo returns the command that makes the previously active cluster active again.
func (by adviser) undo(run *v1beta1.RecoveryRun) string {
	if f := run.Status.Failover; f != nil && f.FromPlan != run.Spec.PlanRef.Name {
		return by.refloat("failover", run.Spec.PlanRef.Name, "--to", f.FromPlan)
	}
	return by.refloat("failover back", run.Spec.PlanRef.Name)
}

// aboutUnfinishedFailover returns advice for a failover that was stopped after it began to take the old cluster out
// of service; nil for other runs.
func (by adviser) aboutUnfinishedFailover(run *v1beta1.RecoveryRun) []string {
	if !recovery.FenceBegan(run) ||
		!slices.Contains([]string{v1beta1.ReasonCancelled, v1beta1.ReasonOutageOver}, run.Status.Failure.Reason) {
		return nil
	}
	return []string{
		"to complete the failover, start it again: " + by.takeover(run),
		"or return to the old cluster, which is recreated if it is gone: " + by.undo(run),
	}
}

// ofTakeover returns the remedies for failures that only occur in failovers, or in hooks; nil for other reasons.
func (by adviser) ofTakeover(run *v1beta1.RecoveryRun) []string {
	if f := run.Status.Failure; f.Reason == v1beta1.ReasonHookFailed && f.Phase == v1beta1.PhaseBootstrap { // an announcement
		return []string{"fix the hook of the hub in the message: spec.hubs of plan " + recovery.IncomingSide(run).Plan, by.again(run)}
	}
	request := "then start the failover again: " + by.takeover(run)
	switch run.Status.Failure.Reason {
	case v1beta1.ReasonNotActive:
		return []string{"to return to the cluster of this plan: " + by.refloat("failover back", run.Spec.PlanRef.Name)}
	case v1beta1.ReasonActiveConflict:
		return []string{
			"see which plan is active: kubectl get recoveryplan " + run.Spec.PlanRef.Name + " -n " + run.Namespace + " -o yaml (status.active)",
		}
	case v1beta1.ReasonLivesAgain:
		return []string{"to keep the old cluster active: " + by.undo(run), "to fail over anyway: " + by.takeover(run)}
	case v1beta1.ReasonHookFailed:
		return []string{
			"fix the hook or directory in the message: spec.failover of plan " + run.Spec.PlanRef.Name,
			request + " (completed steps are not repeated)",
		}
	case v1beta1.ReasonActiveUnknown:
		cluster := "CLUSTER"
		if f := run.Status.Failover; f != nil {
			cluster = f.PrimaryCluster
		}
		return []string{"before you start another run, see which plan is active: kubectl get clusterrecord " +
			cluster + " -n " + run.Namespace + " -o yaml"}
	}
	return nil
}

// afterTakeover describes what a failed failover leaves behind.
func afterTakeover(run *v1beta1.RecoveryRun) string {
	from, to := recovery.SidesOf(run)
	drain := recovery.PreviousDrain(run)
	if !recovery.FenceBegan(run) {
		return "; nothing was fenced"
	}
	var left string
	switch {
	case recovery.DeletionRequested(run) && meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionFenced):
		left = fmt.Sprintf("Cluster %s of plan %s is deleted", from.Cluster, from.Plan)
	case drain != nil && drain.ResumedAt != nil:
		left = fmt.Sprintf("Cluster %s of plan %s was drained but not deleted: %s", from.Cluster, from.Plan, drain.Message)
	case recovery.DeletionRequested(run):
		left = fmt.Sprintf("the deletion of Cluster %s was already requested", from.Cluster)
	case meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionFenced):
		left = fmt.Sprintf("Cluster %s of plan %s is fenced", from.Cluster, from.Plan)
	default:
		left = fmt.Sprintf("Cluster %s of plan %s may or may not be fenced", from.Cluster, from.Plan)
	}
	if t := run.Status.Target; t.HasCluster() {
		left += fmt.Sprintf("; Cluster %s of plan %s exists but is not active", to.Cluster, to.Plan)
	}
	return "; " + left
}

// duringTakeover returns advice for a failover that is waiting; nil for other runs.
func (by adviser) duringTakeover(run *v1beta1.RecoveryRun) []string {
	switch {
	case failover.HoldsBack(run):
		return []string{
			"wait: if the old cluster is alive, the run ends and does not change it",
			"if the old cluster does not work, stop it manually, then continue: " + by.refloat("run approve", run.Name, "--unfenced --reason …"),
			by.orEnd(run),
		}
	case recovery.AskedUnfenced(run):
		return []string{"stop the old cluster manually: power it off, or disconnect its network",
			"then continue: " + by.refloat("run approve", run.Name, "--unfenced --reason …"), by.orEnd(run)}
	}
	return nil
}
