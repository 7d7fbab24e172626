package controller

import (
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/failover"
)

func (r *Reconciler) recordFence(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { failover.RecordFenced(run, d.Message, now) })
}

// askUnfenced asks a user to approve that the failover continues without a fence.
func (r *Reconciler) askUnfenced(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	err := r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { failover.RecordAskUnfenced(run, d.Message, now) })
	if err != nil {
		return err
	}
	r.event(o.Run, v1beta1.ReasonUnfenced, "%s", d.Message)
	r.work.Forget(work.KeyOf(o.Run, recovery.JobHook)) // it is tried again while the user decides
	return nil
}

func (r *Reconciler) takeUnfenced(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	r.work.Drop(o.Run.UID)
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { failover.RecordUnfenced(run, d.Approval, now) })
}

func (r *Reconciler) callHook(ctx context.Context, a attempt) (any, error) {
	return r.hooks.Call(ctx, a.Observation, failover.PendingCall(a.Run))
}

// recordAnswer records the answer of a hook, or the failure of one that does not block the run.
func (r *Reconciler) recordAnswer(ctx context.Context, o recovery.Observation) error {
	call := failover.PendingCall(o.Run)
	if fault := o.Jobs[recovery.JobHook].Fault; fault != nil {
		return r.update(ctx, o, func(run *v1beta1.RecoveryRun, _ time.Time) { failover.RecordGivenUp(run, call.Name, fault.Message) })
	}
	answer, err := resultOf[string](r, o.Run, recovery.JobHook)
	if err != nil {
		return err
	}
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { failover.RecordAnswered(run, call.Name, answer, now) })
}

func (r *Reconciler) raiseEpoch(ctx context.Context, o recovery.Observation) error {
	epoch, err := r.active.Begin(ctx, o)
	if err != nil {
		return err
	}
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, _ time.Time) { failover.RecordEpoch(run, epoch) })
}

func (r *Reconciler) commit(ctx context.Context, o recovery.Observation) error {
	if err := r.active.Commit(ctx, o); err != nil {
		return err
	}
	return r.update(ctx, o, failover.RecordCommitted)
}
