package controller

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

func (r *Reconciler) takeApproval(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	record := consent.RecordApproval
	if recovery.AskedUnfenced(o.Run) {
		r.Work.Drop(o.Run.UID) // it ends the attempts to fence
		record = failover.RecordUnfenced
	}
	return r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { record(run, d.Approval, now) })
}

func (r *Reconciler) advance(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	return r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { recovery.RecordAdvance(run, d.Message, now) })
}

func (r *Reconciler) cleanUp(ctx context.Context, o recovery.Observation) error {
	r.Work.Drop(o.Run.UID)
	return r.Update(ctx, o, recovery.RecordCleanup)
}

func (r *Reconciler) setFinalizer(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	if o.Run.Finished() {
		if err := r.budgets.Settle(ctx, o.Run); err != nil {
			return err
		}
	}
	run := o.Run.DeepCopy()
	change := controllerutil.RemoveFinalizer
	if d.Action == recovery.AddFinalizer {
		change = controllerutil.AddFinalizer
		metav1.SetMetaDataAnnotation(&run.ObjectMeta, keys.AnnotationRequestUID, string(run.UID))
	}
	change(run, keys.FinalizerRun)
	patch := client.MergeFromWithOptions(o.Run, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Patch(ctx, run, patch); err != nil {
		return fmt.Errorf("set the finalizers of run %s: %w", run.Name, err)
	}
	return nil
}

func (r *Reconciler) start(ctx context.Context, o recovery.Observation) error {
	err := r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		recovery.RecordStart(run, o.Plan, now)
		if recovery.Rehearses(run) {
			run.Status.Pinned.FromPlan = *o.Sides.From.Spec.DeepCopy()
		}
		outgoing := o.Plan
		if recovery.FailsOver(run) {
			failover.RecordSides(run, o.Plan, o.Sides, o.Active)
			outgoing = o.Sides.From
		}
		run.Status.DownSince = r.downSince(ctx, run, outgoing.Name)
		run.Status.Pinned.PlanAuthors = v1beta1.Authors(outgoing.Annotations)
		run.Status.Pinned.PromotedBy = outgoing.Annotations[keys.AnnotationPromotedBy]
	})
	if err == nil {
		r.claims.Set(o.Run.UID, o.Run.Status.Epoch+1)
	}
	return err
}

// downSince returns the start of the outage that a run would end; nil if no policy reports one for the plan.
func (r *Reconciler) downSince(ctx context.Context, run *v1beta1.RecoveryRun, plan string) *metav1.MicroTime {
	if p := run.Spec.Proposal; p != nil {
		return &p.OutageSince
	}
	if run.IsDrill() || run.IsTeardown() {
		return nil
	}
	policies := &v1beta1.FailoverPolicyList{}
	if err := r.Client.List(ctx, policies, client.InNamespace(run.Namespace)); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot list failover policies; the report has no downtime")
	}
	for i := range policies.Items {
		if outage := detect.Unresolved(&policies.Items[i]); outage != nil && detect.PlanOf(&policies.Items[i], outage) == plan {
			return &outage.Since
		}
	}
	return nil
}

// fail records why the run cannot succeed. It tries to store what is known of each object first,
// but does not depend on that.
func (r *Reconciler) fail(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	failure := d.Failure
	if again, err := r.recall(ctx, &o); again || err != nil {
		return err
	}
	if o.Run.DeletionTimestamp == nil {
		if err := r.StoreInterim(ctx, o); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "cannot store the details of each object; the failure is recorded without them")
		}
	}
	err := r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		if f, none := action.ResultOf[*check.Result](r.Env, run, recovery.JobPreflight); none == nil && f != nil {
			teardown.RecordLoss(run, f.Loss)
		}
		f, none := action.ResultOf[*check.Result](r.Env, run, teardown.JobRecheck)
		if none == nil && f != nil && f.Loss != (teardown.LossFound{}) {
			teardown.RecordLossAgain(run, f.Loss, f.LookedAt)
		}
		recovery.RecordFailure(run, *failure, now)
	})
	if err != nil {
		return err
	}
	r.Work.Drop(o.Run.UID)
	r.Event(o.Run, v1beta1.ReasonFailed, "%s: %s", failure.Phase, failure.Message)
	return nil
}

func (r *Reconciler) markLate(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	err := r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { recovery.RecordLate(run, d.Message, now) })
	if err == nil {
		r.Event(o.Run, v1beta1.ReasonWarning, "%s", d.Message)
	}
	return err
}

// finish records the result of the run, with the time of its report.
func (r *Reconciler) finish(ctx context.Context, o recovery.Observation) error {
	r.rebuilder.StartUnrecorded(ctx, o.Run)
	if err := r.History.RememberResult(ctx, o.Run); err != nil {
		return err
	}
	at := o.Report.FinishedAt
	if at.IsZero() {
		at = o.Now // there is no report: the run was deleted, or the report could not be stored
	}
	cause, err := r.fallBack(ctx, o.Run)
	if err != nil {
		return err
	}
	var finished *v1beta1.RecoveryRun
	err = r.Update(ctx, o, func(run *v1beta1.RecoveryRun, _ time.Time) {
		run.Status.ReportBytes = o.Report.Bytes
		recovery.RecordFinish(run, at)
		run.Status.FallbackCause = cause
		if archive, none := action.ResultOf[archived](r.Env, run, recovery.JobArchive); none == nil {
			recovery.RecordArchived(run, archive.err, at)
		} else if run.DeletionTimestamp == nil && !o.Report.Final {
			recovery.RecordNoReport(run, at)
		}
		finished = run
	})
	if err == nil && recovery.ResultOf(finished) == v1beta1.ResultSucceeded {
		r.Event(o.Run, v1beta1.ReasonSucceeded, "%s of plan %s", o.Run.Spec.Operation, o.Run.Spec.PlanRef.Name)
	}
	return err
}

// fallBack returns the FallbackCause of a run that is about to finish. Schedules and policies repeat their own runs. The
// repetition for a user is created here, so that it does not depend on a command that is still waiting.
func (r *Reconciler) fallBack(ctx context.Context, run *v1beta1.RecoveryRun) (cause string, err error) {
	run = run.DeepCopy()
	run.Status.FallbackCause = recovery.FallbackCause(run)
	name := recovery.RepeatedAs(run)
	if name == "" {
		return run.Status.FallbackCause, nil
	}
	if run.DeletionTimestamp != nil || run.Spec.Cancel != nil {
		return "", nil
	}
	next := &v1beta1.RecoveryRun{Namespace: run.Namespace, Name: name, Spec: recovery.Repetition(run)}
	err = r.scheduler.Create(ctx, next)
	if apierrors.IsForbidden(err) || apierrors.IsInvalid(err) { // the run must still end, and release its lock
		r.Event(run, v1beta1.ReasonWarning, "the run is not repeated from a recovery point: %v", err)
		return "", nil
	}
	if client.IgnoreAlreadyExists(err) != nil {
		return "", fmt.Errorf("create run %s: %w", name, err)
	}
	return run.Status.FallbackCause, nil
}
