package active

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// transition changes the active-cluster record, if no other process changed it. change returns done if
// this run already made the change; then nothing is written.
func (r *Records) transition(
	ctx context.Context,
	o recovery.Observation,
	change func(lease *coordinationv1.Lease, s *recovery.Active) (done bool, err error),
) (int64, error) {
	run := o.Run
	if err := r.OwnsRun(ctx, o); err != nil {
		return 0, err
	}
	lease, s, err := r.lease(ctx, run.Namespace, primaryOfRun(run))
	if err != nil {
		return 0, err
	}
	found := lease != nil
	if !found {
		s = &recovery.Active{Plan: run.Spec.PlanRef.Name}
		lease = &coordinationv1.Lease{
			ObjectMeta: metav1.ObjectMeta{Namespace: run.Namespace, Name: failover.ActiveLeaseName(primaryOfRun(run).cluster)},
		}
	}
	if lease.Annotations == nil {
		lease.Annotations = map[string]string{}
	}
	done, err := change(lease, s)
	switch {
	case err != nil:
		return 0, err
	case done:
	case found:
		err = r.Client.Update(ctx, lease)
	default:
		err = r.Client.Create(ctx, lease)
	}
	if err != nil {
		return 0, fmt.Errorf("record the active cluster in Lease %s: %w", lease.Name, err)
	}
	return int64(*lease.Spec.LeaseTransitions), nil
}

// Begin begins the transition in the active-cluster record and marks the active cluster, before that
// cluster is touched. It returns the new epoch.
func (r *Records) Begin(ctx context.Context, o recovery.Observation) (int64, error) {
	run, f := o.Run, o.Run.Status.Failover
	epoch, err := r.transition(ctx, o, func(lease *coordinationv1.Lease, s *recovery.Active) (bool, error) {
		if s.PendingRun == run.UID {
			return true, nil
		}
		if s.Epoch != f.FoundEpoch {
			return false, recovery.Faultf(v1alpha1.ReasonActiveChanged,
				"the active cluster of plan %s changed during the preflight (epoch %d, not %d); start another run",
				run.Spec.PlanRef.Name, s.Epoch, f.FoundEpoch)
		}
		idle, err := r.stillIdle(ctx, run, s)
		if err != nil {
			return false, err
		}
		next := int32(s.Epoch + 1)
		lease.Spec.HolderIdentity, lease.Spec.LeaseTransitions = &f.From.Plan, &next
		a := lease.Annotations
		a[annotationPendingIdle] = strconv.FormatBool(idle)
		a[annotationActiveCluster], a[annotationPendingOn] = f.From.Cluster, f.To.Cluster
		a[annotationPending], a[annotationPendingRun], a[annotationPendingUID] = f.To.Plan, run.Name, string(run.UID)
		a[annotationPendingDigest] = run.Status.Pinned.ClusterDigest
		a[annotationPendingSince] = run.Status.StartedAt.UTC().Format(time.RFC3339Nano)
		return false, nil
	})
	if err != nil {
		return 0, err
	}
	// A management cluster that was lost with the cluster does not block the failover, because the
	// record itself is here.
	if err := r.markActive(ctx, run, run.Status.Previous, epoch, false); err != nil && !capi.Silent(err) {
		return 0, err
	}
	return epoch, nil
}

// stillIdle reports whether earlier runs left the new cluster alone: no transition is open, or the same
// one is and created nothing. However often it is begun, undoing it must not touch that cluster.
func (r *Records) stillIdle(ctx context.Context, run *v1alpha1.RecoveryRun, s *recovery.Active) (bool, error) {
	if s.PendingCluster != run.Status.Failover.To.Cluster {
		return s.Pending == "", nil
	}
	opened, err := r.opener(ctx, run.Namespace, s)
	return failover.Idle(s, s.Pending, opened), err
}

// markActive sets the mark on a Cluster, if it still exists.
func (r *Records) markActive(ctx context.Context, run *v1alpha1.RecoveryRun, inc *v1alpha1.Incarnation, epoch int64, serves bool) error {
	if inc == nil || inc.UID == "" {
		return nil
	}
	clusters, err := r.ClustersOf(ctx, run, inc.Name)
	if err == nil {
		err = clusters.MarkActive(ctx, access.Incarnation(run, inc), epoch, serves)
	}
	var gone *capi.NotFoundError
	if errors.As(err, &gone) {
		return nil
	}
	return err
}

// Commit ends the transition with the new cluster active, and copies that to the plan's status.
func (r *Records) Commit(ctx context.Context, o recovery.Observation) error {
	run, at := o.Run, metav1.NewMicroTime(o.Now)
	side, epoch, uid := run.Status.Failover.To, run.Status.Failover.Epoch, run.Status.Target.UID
	if err := r.markActive(ctx, run, run.Status.Target, epoch, true); err != nil {
		return err
	}
	_, err := r.transition(ctx, o, func(lease *coordinationv1.Lease, s *recovery.Active) (bool, error) {
		if s.Done == run.UID && s.Pending == "" && s.Epoch == epoch {
			return true, nil
		}
		if s.PendingRun != run.UID || s.Epoch != epoch {
			return false, recovery.Faultf(v1alpha1.ReasonActiveChanged,
				"another run changed the active cluster of plan %s (epoch %d, run %s), so this run ends",
				run.Spec.PlanRef.Name, s.Epoch, s.PendingName)
		}
		lease.Spec.HolderIdentity, lease.Spec.AcquireTime = &side.Plan, &at
		a := lease.Annotations
		a[annotationActiveCluster], a[annotationActiveUID] = side.Cluster, string(uid)
		a[annotationActiveRun], a[annotationActiveDone] = run.Name, string(run.UID)
		pending := []string{
			annotationPending, annotationPendingOn, annotationPendingRun, annotationPendingUID,
			annotationPendingDigest, annotationPendingSince, annotationPendingIdle,
		}
		for _, key := range pending {
			delete(a, key)
		}
		return false, nil
	})
	if err != nil {
		return err
	}
	plan, err := r.Plan(ctx, run)
	if err != nil || plan == nil {
		return err
	}
	if reported := plan.Status.Active; reported != nil && reported.Epoch >= epoch {
		return nil
	}
	plan.Status.Active = &v1alpha1.ActiveStatus{Plan: side.Plan, Cluster: side.Cluster, UID: uid, Epoch: epoch, Since: at, Run: run.Name}
	if err := r.Client.Status().Update(ctx, plan); err != nil {
		return fmt.Errorf("record the active cluster in the status of plan %s: %w", plan.Name, err)
	}
	return nil
}
