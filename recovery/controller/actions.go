package controller

import (
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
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
		recovery.Preflight:       r.admitted(ofPhase, begin(r.beginPreflight)),
		recovery.RecordPreflight: plain(r.recordPreflight),
		recovery.TakeApproval:    r.takeApproval,
		recovery.Prepare:         r.admitted(ofRun(work.RenderKey), begin(r.beginPrepare)),
		recovery.RecordRender:    plain(r.recordRender),
		recovery.Advance:         r.advance,

		// Isolate a compromised cluster.
		recovery.Isolate:        plain(r.beginIsolate),
		recovery.RecordIsolated: plain(r.recordIsolated),

		// Delete a cluster.
		recovery.TakeSlot:       r.budgets.TakeSlot,
		recovery.EndWait:        r.record(recovery.RecordAdmitted),
		recovery.PreviewLoss:    r.admitted(ofRun(work.PreviewKey), plain(r.previewAgain)),
		recovery.RecordPreview:  plain(r.recordPreview),
		recovery.KeepCA:         plain(r.keepCA),
		recovery.SuspendOwners:  plain(r.suspendOwners),
		recovery.SurveyDrain:    r.drain,
		recovery.RecordSurveyed: r.drain,
		recovery.BackUp:         plain(r.beginBackup),
		recovery.RecordBackup:   plain(r.recordBackup),
		recovery.DrainCluster:   r.drain,
		recovery.RecordDrained:  r.drain,
		recovery.ResumeDrained:  plain(r.resumeDrained),
		recovery.RecordDelete:   plain(r.recordDelete),
		recovery.Delete:         r.delete,
		recovery.Discard:        r.delete,
		recovery.RecordHeld:     plain(r.recordHeld),

		// Create a cluster, apply the manifests and verify the result.
		recovery.Create:                plain(r.create),
		recovery.PinTarget:             plain(r.pinFoundTarget),
		recovery.PinSystem:             plain(r.pinSystem),
		recovery.WriteBootstrapSecrets: plain(r.writeBootstrapSecrets),
		recovery.Apply:                 r.admitted(ofPhase, plain(r.beginApply)),
		recovery.RecordWaves:           plain(r.recordWaves),
		recovery.Verify:                r.admitted(ofPhase, plain(r.beginVerify)),
		recovery.RecordVerification:    plain(r.recordVerification),
		recovery.MarkApplied:           plain(r.markApplied),

		// Detach a cluster from its hubs, and register it.
		recovery.RecordHubStep:    r.recordHubStep,
		recovery.CallHub:          r.callHub,
		recovery.RecordHubOutcome: r.recordHubOutcome,

		// Fail over.
		recovery.RaiseEpoch:   plain(r.raiseEpoch),
		recovery.RecordCall:   r.actOnHooks,
		recovery.CallHook:     r.actOnHooks,
		recovery.RecordAnswer: r.actOnHooks,
		recovery.GiveUpCall:   r.actOnHooks,
		recovery.RecordFence:  r.recordFence,
		recovery.AskUnfenced:  r.askUnfenced,
		recovery.TakeUnfenced: r.takeUnfenced,
		recovery.CommitActive: plain(r.commit),

		// End.
		recovery.Fail:              r.fail,
		recovery.CleanUp:           plain(r.cleanUp),
		recovery.MarkLate:          r.markLate,
		recovery.ResumeOwners:      plain(r.resumeOwners),
		recovery.StoreReport:       plain(r.history.StoreFinal),
		recovery.ArchiveReport:     begin(r.beginArchive),
		recovery.StorePoint:        r.admitted(ofRun(work.PointKey), begin(r.beginPoint)),
		recovery.RecordStoredPoint: plain(r.recordPoint),
		recovery.Finish:            plain(r.finish),
		recovery.InformPlan:        plain(r.history.InformPlan),
		recovery.HandCAOn:          plain(r.handOverCA),
		recovery.ReleaseLock:       plain(r.locks.Release),
		recovery.RemoveFinalizer:   r.setFinalizer,
	}
}

// plain is an action that needs only the observation.
func plain(do func(context.Context, recovery.Observation) error) action {
	return func(ctx context.Context, o recovery.Observation, _ recovery.Decision) error {
		return do(ctx, o)
	}
}

// record is an action that only changes the status of the run.
func (r *Reconciler) record(change func(*v1alpha1.RecoveryRun, time.Time)) action {
	return func(ctx context.Context, o recovery.Observation, _ recovery.Decision) error {
		return r.update(ctx, o, change)
	}
}

// begin is an action that starts work in the background.
func begin(start func(*v1alpha1.RecoveryRun)) action {
	return func(_ context.Context, o recovery.Observation, _ recovery.Decision) error {
		start(o.Run)
		return nil
	}
}

func (r *Reconciler) act(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	do := r.actions[d.Action]
	if do == nil {
		return fmt.Errorf("unknown action %s", d.Action)
	}
	return do(ctx, o, d)
}
