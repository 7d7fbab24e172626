package failover

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// MayRevive reports whether the old cluster was declared dead and all attempts to stop it failed.
// If it already answered when a user's failover began, that user wants it stopped.
func MayRevive(run *v1beta1.RecoveryRun) bool {
	p := run.Status.Previous
	if !recovery.AskedUnfenced(run) || recovery.IntentOf(run).Graceful() {
		return false
	}
	if p == nil || recovery.DeletionRequested(run) {
		return false
	}
	if call := recovery.FenceRecord(run); call != nil && call.Outcome == v1beta1.CallDone {
		return false
	}
	return run.Spec.Proposal != nil || p.KubeSystemUID == ""
}

// HoldsBack reports whether a run waits to see if the cluster that it could not fence is alive.
func HoldsBack(run *v1beta1.RecoveryRun) bool {
	return MayRevive(run) && run.Status.Waiting != nil && run.Status.Waiting.Reason == v1beta1.ReasonMayBeAlive
}

// FenceAttempt returns the state of this process's attempt to call the fence hook.
func FenceAttempt(o recovery.Observation) recovery.WorkState {
	if call := recovery.OpenCall(o.Run); call == nil || call.Step != v1beta1.CallFence {
		return recovery.WorkNone
	}
	return o.Jobs[recovery.JobCall].State
}

// EndRevived ends a failover whose old cluster has been alive for SilenceTimeout, because a single
// answer proves little. It waits while a hook is being called, which may stop the cluster.
func EndRevived(o recovery.Observation) *recovery.Decision {
	from, hook := recovery.OutgoingSide(o.Run), FenceAttempt(o)
	if o.Revived.Why == "" || !MayRevive(o.Run) || hook == recovery.WorkRunning || hook == recovery.WorkReady {
		return nil
	}
	if since := o.Revived.Since; since.IsZero() || o.Now.Before(since.Add(recovery.SilenceTimeout)) {
		waiting := fmt.Sprintf("Cluster %s to prove that it is alive again; it is not fenced meanwhile: %s", from.Cluster, o.Revived.Why)
		return &recovery.Decision{Action: recovery.Wait, Reason: v1beta1.ReasonMayBeAlive, Waiting: waiting, Again: 5 * recovery.LookAgain}
	}
	return new(recovery.Failedf(o, v1beta1.ReasonLivesAgain,
		"Cluster %s could not be fenced and is alive again: %s; it was not deleted. %s",
		from.Cluster, o.Revived.Why, recovery.LeftOpen(o.Run)))
}

// SeenAlive returns why the policy that requested a run sees its cluster alive again; empty if it
// does not. Changes of the policy itself prove nothing.
func SeenAlive(request *v1beta1.RecoveryRunSpec, policy *v1beta1.FailoverPolicy) string {
	p := request.Proposal
	if p == nil || policy == nil || policy.UID != p.UID {
		return ""
	}
	outage := policy.Status.LastOutage()
	if outage == nil || outage.ClusterUID != request.Expect.ClusterUID || outage.OverAt == nil {
		return ""
	}
	if !meta.IsStatusConditionTrue(policy.Status.Conditions, v1beta1.ConditionClusterHealthy) {
		return ""
	}
	return fmt.Sprintf("FailoverPolicy %s reports that it is alive", policy.Name)
}
