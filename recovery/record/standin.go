package record

import (
	"context"
	"maps"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/schedules"
)

// ObserveStandIn checks whether a teardown or a scheduled rebuild would delete a cluster that is active
// in place of another. Users may rebuild such a cluster. The records of the clusters decide, because a
// mark is lost when the Cluster is recreated, and a plan can be deleted.
func (r *Records) ObserveStandIn(ctx context.Context, o *recovery.Observation, phase v1beta1.Phase) error {
	run, previous := o.Run, o.Run.Status.Previous
	about := previous != nil && !recovery.DeletionRequested(run) && (phase == v1beta1.PhaseApproval || phase == v1beta1.PhaseTeardown)
	if !about || !takesDown(run) {
		return nil
	}
	cluster := recovery.OutgoingSide(run).Cluster
	roles, err := r.rolesNaming(ctx, run.Namespace, cluster)
	if err != nil {
		return err
	}
	// The mark counts if no record explains it, because that record was deleted. A primary has the mark after a failback.
	maps.DeleteFunc(roles, func(_ string, s *v1beta1.ActiveRole) bool { return s == nil })
	o.ActiveForAnother = o.Cluster.Active && len(roles) == 0
	delete(roles, cluster)
	routine := run.Spec.Schedule != nil || schedules.IsSleep(run)
	for _, s := range roles {
		// After an unfinished failover, users may be on the new cluster already. Only an operator can know.
		if s.Cluster == cluster || s.Pending.Cluster == cluster && routine {
			o.ActiveForAnother = true
		}
	}
	return nil
}

// takesDown reports whether a run deletes a cluster for good or on a schedule.
func takesDown(run *v1beta1.RecoveryRun) bool {
	return run.IsTeardown() || run.Spec.Operation == v1beta1.OperationRebuild && run.Spec.Schedule != nil
}
