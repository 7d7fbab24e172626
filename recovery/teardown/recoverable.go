package teardown

import (
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// AtStake is what is known of the cluster that a run is about to delete.
type AtStake struct {
	// Incarnation is nil, or has no UID, when there is no Cluster.
	Incarnation *v1beta1.Incarnation
	// Loss is the result of the check for losses.
	Loss LossFound
	// NeverUp is true if the run that created the cluster failed before it was verified.
	NeverUp bool
}

// JudgeBlockers decides whether a run may delete a cluster despite blockers. It returns a Fault if
// not, otherwise a note for users, which may be empty.
func JudgeBlockers(run *v1beta1.RecoveryRun, d AtStake, blockers []v1beta1.Finding) (*recovery.Fault, string) {
	if len(blockers) == 0 {
		return nil, ""
	}
	first := fmt.Sprintf("%s: %s", blockers[0].Check, blockers[0].Message)
	if !d.Protected(run) || run.Spec.Ignores(v1beta1.OverrideUnrecoverable) {
		return nil, "a rebuild may fail: " + first
	}
	plan := recovery.IncomingSide(run).Plan
	fault := recovery.Faultf(v1beta1.ReasonUnrecoverable,
		"Cluster %s was not deleted, because it cannot be rebuilt (see refloat check %s): %s",
		d.Incarnation.Name, plan, first)
	return fault.WithRemedy(
		fmt.Sprintf("see all blockers: refloat check %s --now -n %s", plan, run.Namespace),
		"fix them, or delete the cluster anyway with --override unrecoverable --reason …"), ""
}

// Protected reports whether blockers prevent the deletion. They do not if the cluster is gone,
// being deleted, left by a failed run, or dead and rebuilt by a user: refusing would save nothing.
// A silent cluster may still work, so it is protected from schedules and policies.
func (d AtStake) Protected(run *v1beta1.RecoveryRun) bool {
	intent := recovery.IntentOf(run)
	inc := d.Incarnation
	switch {
	case !inc.HasCluster() || !intent.Deletes():
		return false
	case d.Loss.Preview == nil && d.Loss.Unreadable == "": // it never became a cluster
		return false
	case d.Loss.irrelevant(run):
		return false
	case d.NeverUp && run.Spec.Proposal == nil:
		return false
	case run.Spec.Schedule != nil || run.Spec.Proposal != nil:
		return true
	case run.IsTeardown():
		return true
	}
	return inc.KubeSystemUID != "" || !d.Loss.Silent && intent.Graceful()
}
