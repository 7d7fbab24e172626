package rebuilder

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// alignInherited suspends or resumes GitOps in the cluster of a failed run. Applying does not reach what only that run
// had, nor the fields that Suspend has set.
func (r *Rebuilder) alignInherited(ctx context.Context, run *v1beta1.RecoveryRun, target engine.Target) error {
	switch {
	case !recovery.Continues(run):
		return nil
	case run.Status.Pinned.Suspension != nil:
		return r.Engine.Suspend(ctx, target)
	}
	return r.Engine.Resume(ctx, target, func(manifests.ID) {})
}

// recordSuspended records whether GitOps is suspended in the cluster that a run has verified. That cannot wait for
// the end of the run, because a failover may be committed days later.
func (r *Rebuilder) recordSuspended(ctx context.Context, run *v1beta1.RecoveryRun) error {
	pinned := run.Status.Pinned
	if pinned.Suspension == nil && !recovery.Continues(run) || run.IsDrill() {
		return nil
	}
	if err := r.History.RememberResult(ctx, run); err != nil { // from now on, the record is about the new cluster
		return err
	}
	var suspended *v1beta1.SuspendedCluster
	if pinned.Suspension != nil {
		suspended = &v1beta1.SuspendedCluster{GitOpsSuspension: *pinned.Suspension, Commit: pinned.Commit}
	}
	side := recovery.IncomingSide(run)
	err := r.ChangeClusterRecord(ctx, run.Namespace, side.Cluster, func(record *v1beta1.ClusterRecordSpec) error {
		if record.Incarnation.UID != run.Status.Target.UID {
			return fmt.Errorf("record the suspension: the run has lost the lock of cluster %s", side.Cluster)
		}
		record.Incarnation.Suspended = suspended
		if suspended != nil { // only the checks of this plan may release it
			record.SetPlan(side.Plan)
		}
		return nil
	})
	if err != nil || suspended == nil {
		return err
	}
	// The end of a failover starts no check of its standby.
	plan, err := r.PlanNamed(ctx, run.Namespace, side.Plan)
	if plan == nil || verdict.Every(plan) == 0 || !verdict.Hurry(plan, r.Clock.Now()) {
		return err
	}
	if err := r.Client.Status().Update(ctx, plan); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("request a check of plan %s: %w", plan.Name, err)
	}
	return nil
}
