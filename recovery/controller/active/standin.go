package active

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// ObserveStandIn checks whether a teardown or a scheduled rebuild would delete a cluster that is active
// in place of another. Users may rebuild such a cluster. The records of the clusters decide, because a
// mark is lost when the Cluster is recreated, and a plan can be deleted.
func (r *Records) ObserveStandIn(ctx context.Context, o *recovery.Observation, phase v1alpha1.Phase) error {
	run, previous := o.Run, o.Run.Status.Previous
	about := previous != nil && previous.DeleteRequestedAt == nil && (phase == v1alpha1.PhaseApproval || phase == v1alpha1.PhaseTeardown)
	if !about || !takesDown(run) {
		return nil
	}
	cluster := recovery.OutgoingSide(run).Cluster
	record, err := r.ClusterRecord(ctx, run.Namespace, cluster)
	if err != nil {
		return err
	}
	if o.Cluster.Active && len(record.Primaries) == 0 { // the record was deleted, unless this is a primary after a failback
		own, _, err := r.lease(ctx, run.Namespace, primary{plan: cluster, cluster: cluster})
		o.ActiveForAnother = own == nil
		return err
	}
	records, err := r.ofClusters(ctx, run.Namespace, record.Primaries)
	if recovery.AsFault(err) != nil {
		o.ActiveForAnother = true // a damaged record may name this cluster
		return nil
	}
	for _, s := range records {
		// After an unfinished failover, users may be on the new cluster already. Only a person can know.
		if s != nil && (s.Cluster == cluster || s.PendingCluster == cluster && run.Spec.Schedule != nil) {
			o.ActiveForAnother = true
		}
	}
	return err
}

// takesDown reports whether a run deletes a cluster for good or on a schedule.
func takesDown(run *v1alpha1.RecoveryRun) bool {
	return run.Spec.Operation == v1alpha1.OperationTeardown || run.Spec.Operation == v1alpha1.OperationRebuild && run.Spec.Schedule != nil
}
