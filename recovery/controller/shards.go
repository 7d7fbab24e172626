package controller

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/shard"
)

// lookAcrossShards limits the waits that another process may end without an event in this one.
const lookAcrossShards = 30 * time.Second

// setUpCoordinator adds what assigns the plans to shards, and what finds shards without a controller.
func (r *Reconciler) setUpCoordinator(mgr ctrl.Manager, o Options, notify func(client.ObjectKey)) error {
	leases := &shard.Leases{Reader: o.ShardLeases, Namespace: o.ShardLeasesIn, Role: o.Role, Clock: o.Clock, Changed: func(ctx context.Context) {
		for _, run := range runsWhere(ctx, mgr.GetCache(), "", func(*v1alpha1.RecoveryRun) bool { return true }) {
			notify(run.NamespacedName)
		}
	}}
	r.observer.ShardDown = leases.Down
	if err := mgr.Add(leases); err != nil {
		return fmt.Errorf("set up the check of shards: %w", err)
	}
	return (&shard.Assigner{Client: mgr.GetClient(), Role: o.Role}).SetupWithManager(mgr)
}

// assignShard comes after the lock, so a plan moves to another shard only between its runs.
func (r *Reconciler) assignShard(ctx context.Context, o recovery.Observation) error {
	return r.patchMetadata(ctx, o.Run, func(m *metav1.ObjectMeta) {
		if delete(m.Labels, shard.Label); o.Shard.Name != "" {
			metav1.SetMetaDataLabel(m, shard.Label, o.Shard.Name)
		}
	})
}

// elsewhere handles a run that another process carries out. The coordinator tells it what its shard cannot see.
func (r *Reconciler) elsewhere(ctx context.Context, o recovery.Observation) error {
	r.forget(o.Run)
	r.claims.Forget(o.Run.UID)
	if !r.observer.Role.Coordinates() || o.Run.Status.FinishedAt != nil {
		return nil
	}
	if name := shard.Of(o.Run); r.observer.ShardDown(name) {
		return r.abandoned(ctx, o, name)
	}
	urgent, err := r.observer.MoreUrgent(ctx, o.Run)
	if err != nil || urgent == "" || o.Run.Annotations[shard.AnnotationYield] != "" {
		return err
	}
	return r.patchMetadata(ctx, o.Run, func(m *metav1.ObjectMeta) { metav1.SetMetaDataAnnotation(m, shard.AnnotationYield, urgent) })
}

// abandoned records why a run stands still, which pauses the limit of its phase. The coordinator takes over a run
// for an outage, a drill that is in the way of another run, and a run that a user wants to end.
func (r *Reconciler) abandoned(ctx context.Context, o recovery.Observation, name string) error {
	urgent, err := r.observer.MoreUrgent(ctx, o.Run)
	if err != nil {
		return err
	}
	if work.RankOf(o.Run) == work.Outage || urgent != "" || o.Run.Spec.Cancel != nil || o.Run.DeletionTimestamp != nil {
		return r.assignShard(ctx, o)
	}
	run := o.Run.DeepCopy()
	if run.Status.SuspendedAt != nil || !recovery.RecordWaiting(run, recovery.Decision{Reason: v1alpha1.ReasonNoController, Waiting: shard.Awaited(name)}, o.Now) {
		return nil
	}
	if err := r.Client.Status().Update(ctx, run); err != nil {
		return fmt.Errorf("update the status of run %s: %w", run.Name, err)
	}
	return nil
}

func (r *Reconciler) patchMetadata(ctx context.Context, run *v1alpha1.RecoveryRun, change func(*metav1.ObjectMeta)) error {
	changed := run.DeepCopy()
	change(&changed.ObjectMeta)
	if err := r.Client.Patch(ctx, changed, client.MergeFromWithOptions(run, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("change the metadata of run %s: %w", run.Name, err)
	}
	return nil
}

// concerns selects the runs whose changes the process has to see. The coordinator would otherwise read each run of
// a shard again after each of its steps.
func (r *Reconciler) concerns(o client.Object) bool {
	run, ok := o.(*v1alpha1.RecoveryRun)
	if role := r.observer.Role; ok && role.Coordinates() && !role.CarriesOut(run) {
		return r.observer.ShardDown(shard.Of(run))
	}
	return ok
}
