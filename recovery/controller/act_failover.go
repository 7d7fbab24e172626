package controller

import (
	"context"
	"errors"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/failover"
)

func (r *Reconciler) recordFence(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	return r.update(ctx, o, func(run *v1alpha1.RecoveryRun, now time.Time) { failover.RecordFenced(run, d.Message, now) })
}

// askUnfenced asks a user to approve that the failover continues without a fence.
func (r *Reconciler) askUnfenced(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	err := r.update(ctx, o, func(run *v1alpha1.RecoveryRun, now time.Time) { failover.RecordAskUnfenced(run, d.Message, now) })
	if err != nil {
		return err
	}
	r.event(o.Run, v1alpha1.ReasonCouldNotFence, "%s", d.Message)
	if call := failover.PendingCall(o.Run); call != nil {
		r.work.Forget(work.CallKey(o.Run.UID, call)) // it is tried again while the user decides
	}
	return nil
}

func (r *Reconciler) takeUnfenced(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	r.work.Drop(o.Run.UID)
	return r.update(ctx, o, func(run *v1alpha1.RecoveryRun, now time.Time) { failover.RecordUnfenced(run, d.Approval, now) })
}

func (r *Reconciler) actOnHooks(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	call := failover.PendingCall(o.Run)
	if call == nil {
		return errors.New("no hook to call; retrying")
	}
	switch d.Action {
	case recovery.GiveUpCall:
		return r.update(ctx, o, func(run *v1alpha1.RecoveryRun, _ time.Time) { failover.RecordGivenUp(run, call.Name, d.Message) })
	case recovery.RecordCall:
		return r.update(ctx, o, func(run *v1alpha1.RecoveryRun, now time.Time) { failover.RecordCalled(run, call.Name, now) })
	case recovery.CallHook:
		key := work.CallKey(o.Run.UID, call)
		r.work.Begin(key, client.ObjectKeyFromObject(o.Run), func(ctx context.Context, _ func(work.Progress)) (any, error) {
			return r.hooks.Call(ctx, o, call)
		})
		return nil
	}
	answer, err := work.Result[string](r.work, work.CallKey(o.Run.UID, call))
	if err != nil {
		return err
	}
	return r.update(ctx, o, func(run *v1alpha1.RecoveryRun, now time.Time) { failover.RecordAnswered(run, call.Name, answer, now) })
}

func (r *Reconciler) raiseEpoch(ctx context.Context, o recovery.Observation) error {
	epoch, err := r.active.Begin(ctx, o)
	if err != nil {
		return err
	}
	return r.update(ctx, o, func(run *v1alpha1.RecoveryRun, _ time.Time) { failover.RecordEpoch(run, epoch) })
}

func (r *Reconciler) commit(ctx context.Context, o recovery.Observation) error {
	if err := r.active.Commit(ctx, o); err != nil {
		return err
	}
	return r.update(ctx, o, failover.RecordCommitted)
}
