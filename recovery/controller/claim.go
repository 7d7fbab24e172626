package controller

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/decide"
)

func (r *Reconciler) takeOver(ctx context.Context, o recovery.Observation) error {
	_, err := r.claim(ctx, o)
	return err
}

// claim raises the epoch, so that an older process stops at its next write at the latest. This
// process owns the run only once the cluster whose deletion may be under way has the new epoch,
// too.
func (r *Reconciler) claim(ctx context.Context, o recovery.Observation) (*v1beta1.RecoveryRun, error) {
	epoch := decide.NextEpoch(o)
	claimed, err := r.Updated(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		run.Status.Epoch = epoch
		if !recovery.WaitsForSlot(run) { // that wait keeps its limit
			recovery.RecordAdmitted(run, now)
		}
	})
	if err != nil {
		return nil, err
	}
	if err := r.fenceOff(ctx, o.Run, epoch); err != nil {
		return nil, err
	}
	r.claims.Set(o.Run.UID, epoch)
	return claimed, nil
}

// fenceOff sets the new epoch on the cluster whose deletion may be under way. If that fails, the
// process still takes the run over, because its deadlines continue. The observer sets the epoch before
// anything is decided about that cluster.
func (r *Reconciler) fenceOff(ctx context.Context, run *v1beta1.RecoveryRun, epoch int64) error {
	inc := cmp.Or(run.Status.Previous, run.Status.Target) // a drill deletes its target
	begun := run.Status.Deletion.RequestedAt != nil || run.Status.Deletion.Drain != nil
	if inc == nil || !begun {
		return nil
	}
	err := r.Stamp(ctx, run, inc, capi.Stamp{Run: run.UID, Epoch: epoch})
	if _, deposed := errors.AsType[*capi.DeposedError](err); deposed || ctx.Err() != nil {
		return err
	}
	if err != nil {
		r.claims.SetUnfenced(run.UID, inc.Name)
	}
	return nil
}

// recall withdraws the record of a deletion that was not sent, if there is one, in the run that the
// caller is about to write. It first raises the epoch on the Cluster, so that the API server
// refuses an earlier request that is still on its way. again is true if that request was faster:
// the deletion is under way, and the caller has to decide again.
func (r *Reconciler) recall(ctx context.Context, o *recovery.Observation) (again bool, err error) {
	if !decide.Unsent(*o) {
		return false, nil
	}
	r.claims.Set(o.Run.UID, 0) // if the run cannot be written, it has to be claimed again
	if o.Run, err = r.claim(ctx, *o); err != nil {
		return false, err
	}
	o.Claimed = o.Run.Status.Epoch
	clusters, err := r.observer.Fenced(ctx, o.Run, o.Run.Status.Previous)
	if err != nil {
		return false, err
	}
	if o.Cluster.Observation, err = clusters.Observe(ctx, o.Run.Namespace, o.Run.Status.Previous.Name); err != nil {
		return false, err
	}
	if !decide.Unsent(*o) {
		return true, nil
	}
	o.Run = decide.Unrecorded(*o)
	return false, nil
}
