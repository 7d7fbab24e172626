package recovery

import (
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// DefaultDataTimeout is for plans that were created without the API server's defaults.
const DefaultDataTimeout = time.Hour

// DataTimeout returns the time limit of a last backup or a restore; 0 if the plan has neither.
func DataTimeout(plan v1beta1.RecoveryPlanSpec) time.Duration {
	if plan.Data == nil {
		return 0
	}
	return orDefault(plan.Data.Timeout.Duration, DefaultDataTimeout)
}

// BacksUp reports whether a run takes a last backup of the cluster that it replaces, if that answers.
func BacksUp(scope Scope) bool {
	intent := scope.Intent
	return scope.Old.Spec.Data != nil && scope.Operation != v1beta1.OperationDrill && intent.Drains && intent.Deletes()
}

// AwaitsBackup reports whether the drain of a run has begun, and may release nothing yet.
func AwaitsBackup(run *v1beta1.RecoveryRun) bool {
	drain := PreviousDrain(run)
	return drain != nil && drain.FinishedAt == nil && !drain.BackedUp && BacksUp(ScopeOf(run))
}

// WritesStopped returns when writes to a cluster without a last backup stopped, as far as a run knows. A later
// time can only overstate the loss.
func WritesStopped(run *v1beta1.RecoveryRun) time.Time {
	switch s := run.Status; {
	case run.Spec.Proposal != nil:
		return run.Spec.Proposal.OutageSince.Time
	case s.Failover != nil && Entered(run, v1beta1.PhaseFence) != nil && IntentOf(run).Graceful():
		if fence := Entered(run, v1beta1.PhaseFence); fence.FinishedAt != nil {
			return fence.FinishedAt.Time
		}
	case s.Retried != nil:
		return s.Retried.StartedAt.Time
	}
	return run.Status.StartedAt.Time
}

// DataObjective compares the lost writes with the objective. An unknown loss misses it. The message is empty if
// there is nothing to compare.
func DataObjective(run *v1beta1.RecoveryRun) (met bool, message string) {
	if run.Status.Pinned == nil || RecoveredAt(run) == nil {
		return true, ""
	}
	limit, d := run.Status.Pinned.Plan.Objective.LostWrites, run.Status.Data
	switch {
	case limit == nil || run.Status.Target != nil && run.Status.Target.Simulated:
		return true, ""
	case d != nil && !d.Restored && run.Spec.Operation == v1beta1.OperationRebuild: // the first cluster had nothing to lose
		return true, ""
	case d == nil || d.LostWrites == nil:
		return false, "the lost writes were not measured, the objective is " + text.Duration(limit.Duration)
	}
	summary := fmt.Sprintf("lost the writes of %s, the objective is %s", text.Duration(d.LostWrites.Duration), text.Duration(limit.Duration))
	return d.LostWrites.Duration <= limit.Duration, summary
}

// KeptSecrets returns the IDs of the Secrets that a plan keeps.
func KeptSecrets(plan v1beta1.RecoveryPlanSpec) (ids []manifests.ID) {
	for _, s := range plan.KeptSecrets {
		ids = append(ids, manifests.ID{Kind: "Secret", Namespace: s.Namespace, Name: s.Name})
	}
	return ids
}
