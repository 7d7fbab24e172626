package controller

import (
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// action carries out a decision. It can be repeated with the same result, so it is retried after an
// error.
type action func(context.Context, recovery.Observation, recovery.Decision) error

// actionTable returns everything that a run does, in the order of its phases.
func (r *Reconciler) actionTable() map[recovery.Action]action {
	return map[recovery.Action]action{
		// Start and stop.
		recovery.RememberRequest: plain(r.history.RememberRequest),
		recovery.AddFinalizer:    r.setFinalizer,
		recovery.TakeLock:        plain(r.locks.Take),
		recovery.AssignShard:     plain(r.assignShard),
		recovery.Start:           plain(r.start),
		recovery.Claim:           plain(r.takeOver),
		recovery.TakeApproval:    r.takeApproval,
		recovery.Advance:         r.advance,

		// Work in the background: see jobTable.
		recovery.RecordCall: r.recordCall,
		recovery.StartJob:   r.startJob,
		recovery.RecordJob:  r.recordJob,

		// Delete a cluster.
		recovery.TakeSlot:      r.budgets.TakeSlot,
		recovery.EndWait:       r.record(recovery.RecordAdmitted),
		recovery.SuspendOwners: plain(r.suspendOwners),
		recovery.ResumeDrained: plain(r.resumeDrained),
		recovery.RecordDelete:  plain(r.recordDelete),
		recovery.Delete:        r.delete,
		recovery.Discard:       r.delete,
		recovery.RecordHeld:    plain(r.recordHeld),

		// Create a cluster.
		recovery.Create:                plain(r.create),
		recovery.PinTarget:             plain(r.pinFoundTarget),
		recovery.PinSystem:             plain(r.pinSystem),
		recovery.WriteBootstrapSecrets: plain(r.writeBootstrapSecrets),
		recovery.MarkApplied:           plain(r.markApplied),

		// Fail over.
		recovery.RaiseEpoch:   inOrder(plain(r.active.Begin), r.record(failover.RecordStarted)),
		recovery.AskUnfenced:  r.askUnfenced,
		recovery.CommitActive: inOrder(plain(r.active.Commit), r.record(failover.RecordCommitted)),

		// End.
		recovery.Fail:            r.fail,
		recovery.CleanUp:         plain(r.cleanUp),
		recovery.MarkLate:        r.markLate,
		recovery.ResumeOwners:    plain(r.resumeOwners),
		recovery.StoreReport:     plain(r.history.StoreFinal),
		recovery.Finish:          plain(r.finish),
		recovery.InformPlan:      plain(r.history.InformPlan),
		recovery.ReleaseLock:     plain(r.locks.Release),
		recovery.RemoveFinalizer: r.setFinalizer,
	}
}

// plain is an action that needs only the observation.
func plain(do func(context.Context, recovery.Observation) error) action {
	return func(ctx context.Context, o recovery.Observation, _ recovery.Decision) error {
		return do(ctx, o)
	}
}

// inOrder is an action that has an effect and then records it.
func inOrder(effect, record action) action {
	return func(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
		if err := effect(ctx, o, d); err != nil {
			return err
		}
		return record(ctx, o, d)
	}
}

// record is an action that only changes the status of the run.
func (r *Reconciler) record(change func(*v1beta1.RecoveryRun, time.Time)) action {
	return func(ctx context.Context, o recovery.Observation, _ recovery.Decision) error {
		return r.update(ctx, o, change)
	}
}

func (r *Reconciler) act(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	do := r.actions[d.Action]
	if do == nil {
		return fmt.Errorf("unknown action %s", d.Action)
	}
	return do(ctx, o, d)
}
