package history

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/promotion"
	"github.com/refloat-dev/refloat/recovery/record"
)

// RememberRequest stores the run in the record of its cluster before anything else.
func (s *Store) RememberRequest(ctx context.Context, o recovery.Observation) error {
	return s.ChangeClusterRecord(ctx, o.Plan.Namespace, o.Plan.Spec.Cluster.Name, func(spec *v1beta1.ClusterRecordSpec) (err error) {
		spec.FailedCommit, err = record.FailedCommit(ctx, s.Access, spec, o.Plan)
		consent.Remember(spec, o.Run)
		return err
	})
}

// RememberResult stores what a run did in the records of its clusters. It comes before the run finishes and frees
// its locks, so the next run finds it there.
func (s *Store) RememberResult(ctx context.Context, run *v1beta1.RecoveryRun) error {
	if run.Status.Previous == nil && run.Status.Target == nil && run.Status.Failover == nil {
		return nil
	}
	if err := promotion.RecordDeletion(ctx, s.Access, run); err != nil {
		return err
	}
	clusters := []string{recovery.OutgoingSide(run).Cluster, recovery.IncomingSide(run).Cluster}
	if f := run.Status.Failover; f != nil && !slices.Contains(clusters, f.PrimaryCluster) {
		clusters = append(clusters, f.PrimaryCluster)
	}
	for _, cluster := range slices.Compact(clusters) {
		err := s.ChangeClusterRecord(ctx, run.Namespace, cluster, func(spec *v1beta1.ClusterRecordSpec) error {
			record.AddResult(spec, cluster, run)
			if cluster != recovery.IncomingSide(run).Cluster {
				return nil
			}
			// The status of the standby's plan will name this run, and a check compares that with the standby's record.
			if run.Spec.Operation == v1beta1.OperationFailover && run.Status.Failure == nil {
				consent.RememberTakeover(spec, run)
			}
			return record.AddCommit(ctx, s.Access, spec, run, s.Clock.Now())
		})
		// A namespace that is being deleted accepts no new record, and waits for this run.
		if err != nil && !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
			return err
		}
	}
	return nil
}
