package history

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// expireAtOnce limits how many old runs are deleted when a run ends, because a user may set a limit
// on a long history.
const expireAtOnce = 50

// expired returns the old runs to delete.
func (s *Store) expired(ctx context.Context, plan *v1beta1.RecoveryPlan) []*v1beta1.RecoveryRun {
	finished := func(run *v1beta1.RecoveryRun) bool { return run.Finished() }
	all, err := s.RunsThat(ctx, plan.Namespace, finished, queue.OfPlan(plan.Name))
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot list old runs; none is deleted")
		return nil
	}
	old := queue.Expired(plan, all, s.Clock.Now())
	return old[:min(len(old), expireAtOnce)]
}

// LabelPast labels the runs that no controller needs any more, so that the caches omit them.
func (s *Store) LabelPast(ctx context.Context, plan *v1beta1.RecoveryPlan) error {
	seen := &v1beta1.RecoveryRunList{}
	err := s.Client.List(ctx, seen, client.InNamespace(plan.Namespace), queue.OfPlan(plan.Name), queue.Present(), client.UnsafeDisableDeepCopy)
	if err != nil {
		return fmt.Errorf("list the finished runs of plan %s: %w", plan.Name, err)
	}
	for _, run := range queue.Past(plan.Name, seen.Items) {
		past := run.DeepCopy()
		metav1.SetMetaDataLabel(&past.ObjectMeta, keys.LabelPast, string(run.Spec.Operation))
		if err := s.Client.Patch(ctx, past, client.MergeFrom(run)); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("label run %s as past: %w", run.Name, err)
		}
	}
	return nil
}

// removeOld deletes runs with their reports. The end of a run does not depend on that: what fails
// is tried again when the next one ends.
func (s *Store) removeOld(ctx context.Context, plan *v1beta1.RecoveryPlan, old []*v1beta1.RecoveryRun) {
	if len(old) == 0 {
		return
	}
	// Their names become free, so the record of the cluster has to keep them for as long as it can.
	if err := s.ChangeClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name, func(record *v1beta1.ClusterRecordSpec) error {
		for _, run := range old {
			consent.Remember(record, run)
		}
		return nil
	}); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot record old runs; none is deleted")
		return
	}
	for _, run := range old {
		err := s.Client.Delete(ctx, run, client.PropagationPolicy(metav1.DeletePropagationBackground),
			client.Preconditions{UID: &run.UID, ResourceVersion: &run.ResourceVersion})
		if err != nil && !apierrors.IsNotFound(err) {
			ctrl.LoggerFrom(ctx).Error(err, "cannot delete an old run", "old", run.Name)
			continue
		}
		ctrl.LoggerFrom(ctx).Info("deleted an old run beyond the history limit", "old", run.Name, "finished", run.Status.FinishedAt)
	}
}
