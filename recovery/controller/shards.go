package controller

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/shard"
)

const (
	// lookAcrossShards limits the waits that another process may end without an event in this one.
	lookAcrossShards = 30 * time.Second
	// takeOverAfter is how long a started run waits for its shard to come back. It has a lock and places in queues, so
	// it must not wait for ever.
	takeOverAfter = 3 * time.Minute
)

// setUpCoordinator adds what assigns the plans to shards, and what finds shards without a controller.
func (r *Reconciler) setUpCoordinator(mgr ctrl.Manager, o Options, notify func(client.ObjectKey)) error {
	leases := &shard.Leases{Reader: o.ShardLeases, Namespace: o.ShardLeasesIn, Role: o.Role, Clock: o.Clock}
	w := wakes{cached: mgr.GetCache()}
	leases.Changed = func(ctx context.Context) {
		hasWork := func(run *v1beta1.RecoveryRun) bool { return queue.HasWork(run) }
		for _, run := range w.runsAmong(ctx, "", queue.Present(), hasWork) {
			notify(run.NamespacedName)
		}
	}
	r.observer.ShardDown = leases.Down
	if err := mgr.Add(leases); err != nil {
		return fmt.Errorf("set up the check of shards: %w", err)
	}
	return (&shard.Assigner{Client: mgr.GetClient(), Role: o.Role}).SetupWithManager(mgr)
}

// assignShard comes after the lock, so a plan moves to another shard only between its runs.
func (r *Reconciler) assignShard(ctx context.Context, o recovery.Observation) error {
	return r.patchMetadata(ctx, o.Run, func(m *metav1.ObjectMeta) {
		if delete(m.Labels, keys.LabelShard); o.Shard.Name != "" {
			metav1.SetMetaDataLabel(m, keys.LabelShard, o.Shard.Name)
		}
	})
}

// labeledForAnother reports whether a started run of this process names a shard, as after fewer shards were
// configured. That shard may still have a pod, which lets go of the run when the label is removed.
func (r *Reconciler) labeledForAnother(run *v1beta1.RecoveryRun) bool {
	return !r.observer.Role.IsShard() && run.Status.StartedAt != nil && shard.Of(run) != "" && queue.HasWork(run)
}

func (r *Reconciler) unshard(ctx context.Context, run *v1beta1.RecoveryRun) error {
	return r.patchMetadata(ctx, run, func(m *metav1.ObjectMeta) { delete(m.Labels, keys.LabelShard) })
}

// elsewhere handles a run that another process carries out. The coordinator tells it what its shard cannot see.
func (r *Reconciler) elsewhere(ctx context.Context, o recovery.Observation) (ctrl.Result, error) {
	r.forget(o.Run)
	r.claims.Forget(o.Run.UID)
	if !r.observer.Role.Coordinates() || !queue.HasWork(o.Run) {
		return ctrl.Result{}, nil
	}
	urgent, err := r.observer.MoreUrgent(ctx, o.Run)
	switch {
	case err != nil:
		return ctrl.Result{}, err
	case r.observer.ShardDown(shard.Of(o.Run)):
		return r.abandoned(ctx, o, urgent != "")
	case urgent == "" || o.Run.Finished() || o.Run.Annotations[keys.AnnotationYieldTo] != "":
		return ctrl.Result{}, nil
	}
	return ctrl.Result{}, r.patchMetadata(ctx, o.Run, func(m *metav1.ObjectMeta) {
		metav1.SetMetaDataAnnotation(m, keys.AnnotationYieldTo, urgent)
	})
}

// abandoned records why a run stands still, which pauses the limit of its phase. The coordinator takes the run over
// after takeOverAfter, or at once if it is for an outage, is in the way, or has little left to do.
func (r *Reconciler) abandoned(ctx context.Context, o recovery.Observation, inTheWay bool) (ctrl.Result, error) {
	run := o.Run.DeepCopy()
	ends := run.Finished() || run.Spec.Cancel != nil || run.DeletionTimestamp != nil
	if inTheWay || ends || recovery.IntentOf(run).Urgent {
		return ctrl.Result{}, r.unshard(ctx, run)
	}
	if recovery.RecordWaiting(run, recovery.Decision{Reason: v1beta1.ReasonNoController, Waiting: shard.Awaited(shard.Of(run))}, o.Now) {
		if err := r.Client.Status().Update(ctx, run); err != nil {
			return ctrl.Result{}, fmt.Errorf("update the status of run %s: %w", run.Name, err)
		}
	}
	if left := takeOverAfter - o.Now.Sub(run.Status.Waiting.Since.Time).Abs(); left > 0 {
		return ctrl.Result{RequeueAfter: left}, nil
	}
	return ctrl.Result{}, r.unshard(ctx, run)
}

func (r *Reconciler) patchMetadata(ctx context.Context, run *v1beta1.RecoveryRun, change func(*metav1.ObjectMeta)) error {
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
	run, ok := o.(*v1beta1.RecoveryRun)
	if role := r.observer.Role; ok && role.Coordinates() && !role.CarriesOut(run) {
		mayYield := run.IsDrill() && recovery.CleaningUp(run)
		return mayYield || r.observer.ShardDown(shard.Of(run))
	}
	return ok
}
