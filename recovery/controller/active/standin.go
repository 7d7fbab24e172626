package active

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// ObserveStandIn checks whether a teardown or a scheduled rebuild would delete a cluster that is active
// in place of another plan's. Users may rebuild such a cluster. The active-cluster records decide, because
// a mark is lost when the Cluster is recreated.
func (r *Records) ObserveStandIn(ctx context.Context, o *recovery.Observation, phase v1alpha1.Phase) error {
	run, previous := o.Run, o.Run.Status.Previous
	about := previous != nil && previous.DeleteRequestedAt == nil && (phase == v1alpha1.PhaseApproval || phase == v1alpha1.PhaseTeardown)
	if !about || !takesDown(run) {
		return nil
	}
	cluster := recovery.OutgoingSide(run).Cluster
	primaries, err := r.servedBy(ctx, run.Namespace, cluster, o.Cluster.Active)
	if err != nil {
		return err
	}
	records, err := r.ofPlans(ctx, run.Namespace, primaries)
	if recovery.AsFault(err) != nil {
		o.ActiveForAnother = true // the status of a plan names this cluster
		return nil
	}
	for _, s := range records {
		o.ActiveForAnother = o.ActiveForAnother || s != nil && s.Cluster == cluster
	}
	return err
}

// takesDown reports whether a run deletes a cluster for good or on a schedule.
func takesDown(run *v1alpha1.RecoveryRun) bool {
	return run.Spec.Operation == v1alpha1.OperationTeardown || run.Spec.Operation == v1alpha1.OperationRebuild && run.Spec.Schedule != nil
}

// servedBy returns the plans for which a cluster may be active in place of their own: those whose
// status names it or, if the Cluster is marked, all others, because a recreated plan has no status.
func (r *Records) servedBy(ctx context.Context, namespace, cluster string, marked bool) (primaries []primary, err error) {
	plans := &v1alpha1.RecoveryPlanList{}
	err = r.Pages(ctx, namespace, plans, func() {
		for i := range plans.Items {
			p := &plans.Items[i]
			if s := p.Status.Active; p.Spec.Cluster.Name != cluster && (marked || s != nil && s.Cluster == cluster) {
				primaries = append(primaries, primaryOf(p))
			}
		}
	})
	return primaries, err
}
