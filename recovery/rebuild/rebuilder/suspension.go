package rebuilder

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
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
	case run.Status.Retried == nil:
		return nil
	case run.Status.Pinned.Suspension != nil:
		return r.Engine.Suspend(ctx, target)
	}
	return r.Engine.Resume(ctx, target, func(manifests.ID) {})
}

// recordSuspended tells the plan whether GitOps is suspended in the cluster that a run has verified. That cannot wait for
// the end of the run, because a failover may be committed days later.
func (r *Rebuilder) recordSuspended(ctx context.Context, run *v1beta1.RecoveryRun) error {
	pinned := run.Status.Pinned
	if pinned.Suspension == nil && run.Status.Retried == nil || run.Spec.Operation == v1beta1.OperationDrill {
		return nil
	}
	plan, err := r.PlanNamed(ctx, run.Namespace, recovery.IncomingSide(run).Plan)
	if err != nil || plan == nil {
		return err
	}
	var now *v1beta1.SuspendedCluster
	if pinned.Suspension != nil {
		now = &v1beta1.SuspendedCluster{GitOpsSuspension: *pinned.Suspension, ClusterUID: run.Status.Target.UID, Commit: pinned.Commit}
	}
	if equality.Semantic.DeepEqual(plan.Status.Suspended, now) {
		return nil
	}
	plan.Status.Suspended = now
	if verdict.Every(plan) > 0 { // the end of a failover starts no check of its standby
		verdict.Hurry(plan, r.Clock.Now())
	}
	if err := r.Client.Status().Update(ctx, plan); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("record the suspension in the status of plan %s: %w", plan.Name, err)
	}
	return nil
}
