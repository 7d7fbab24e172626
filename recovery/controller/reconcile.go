package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/check/periodic"
	"github.com/refloat-dev/refloat/recovery/consent/budget"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/observe"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/decide"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/rebuild/rebuilder"
	"github.com/refloat-dev/refloat/recovery/record"
)

// Reconciler observes a run, decides, and carries out the action that a feature has for the decision.
type Reconciler struct {
	*action.Env

	actions map[recovery.Action]action.Func
	jobs    map[recovery.Job]action.Job
	claims  *work.Claims
	// scheduler can create runs.
	scheduler client.Writer

	observer   *observe.Observer
	checker    *check.Checker
	planChecks *periodic.Reconciler
	locks      *record.Locks
	budgets    *budget.Budgets
	rebuilder  *rebuilder.Rebuilder
	active     *record.Records
}

// maxSteps limits the steps within one call of Reconcile. Then other runs have their turn.
const maxSteps = 32

// Reconcile continues a run until it has to wait.
func (r *Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	for range maxSteps {
		o, err := r.observer.Read(ctx, request.NamespacedName)
		if apierrors.IsNotFound(err) && o.Run.Name == "" { // the run itself, not an object that it needs
			r.Work.DropNamed(request.NamespacedName)
			return ctrl.Result{}, nil
		}
		if errors.Is(err, observe.ErrElsewhere) {
			return r.elsewhere(ctx, o)
		}
		if r.labeledForAnother(o.Run) {
			return ctrl.Result{RequeueAfter: time.Millisecond}, r.unshard(ctx, o.Run)
		}
		if err != nil {
			return ctrl.Result{}, r.unobserved(ctx, o, err)
		}
		r.Work.Reset(o.Run.UID, blind)
		decision := decide.Next(o)
		switch decision.Action {
		case recovery.Rest:
			r.forget(o.Run)
			return ctrl.Result{RequeueAfter: decision.Again}, nil
		case recovery.Wait:
			return r.wait(ctx, o, decision)
		}
		began := r.Clock.Now()
		if err := r.act(ctx, o, decision); err == nil {
			r.logAction(ctx, o, decision, began)
		} else if err := r.actionFailed(ctx, o, decision, err); err != nil {
			return ctrl.Result{}, err
		}
	}
	return ctrl.Result{RequeueAfter: time.Millisecond}, nil
}

// logAction writes one line for each action that succeeded. Errors are in the run's status, and the
// reconciler logs those that repeat.
func (r *Reconciler) logAction(ctx context.Context, o recovery.Observation, d recovery.Decision, began time.Time) {
	ctrl.LoggerFrom(ctx).Info("run continues",
		"action", d.Step(), "phase", recovery.PhaseOf(o.Run), "plan", o.Run.Spec.PlanRef.Name,
		"cluster", recovery.OutgoingSide(o.Run).Cluster, "took", r.Clock.Since(began).Round(time.Millisecond).String())
}

// actionFailed handles a failed action. It returns nil to observe again at once.
func (r *Reconciler) actionFailed(ctx context.Context, o recovery.Observation, d recovery.Decision, err error) error {
	step := d.Step()
	if _, ok := errors.AsType[*capi.NotFoundError](err); ok {
		return nil // the next observation shows that it is gone
	}
	if _, ok := errors.AsType[*capi.DeposedError](err); ok {
		r.Work.Drop(o.Run.UID)
		return fmt.Errorf("%s: %w", step, err)
	}
	if d.Action == recovery.StoreReport && decide.ReportGivenUp(o) {
		ctrl.LoggerFrom(ctx).Error(err, "cannot store the report; the run finishes without it")
		return r.finish(ctx, o)
	}
	if apierrors.IsConflict(err) {
		return fmt.Errorf("%s: %w", step, err)
	}
	fault := recovery.AsFault(err)
	if fault != nil && recovery.Current(o.Run) != nil && !decide.CleanupPending(o) && d.Action != recovery.MarkApplied {
		return r.fail(ctx, o, recovery.Failed(o, fault))
	}
	if o.Run.Finished() {
		return fmt.Errorf("%s: %w", step, err) // a finished run is not changed any more
	}
	waiting := fmt.Sprintf("%s to succeed, retrying: %v", step, err)
	retry := recovery.Decision{Action: recovery.Wait, Reason: v1beta1.ReasonRetrying, Waiting: waiting}
	return r.instead(ctx, o, retry, fmt.Errorf("%s: %w", step, err))
}

// blind is the time for which something that a run needs could not be read.
const blind work.Timer = "blind"

// unobserved handles a run of which something cannot be read. Requests to end it and its deadlines
// still apply, and its status shows why it waits.
func (r *Reconciler) unobserved(ctx context.Context, o recovery.Observation, err error) error {
	s := o.Run.Status
	if ctx.Err() != nil || s.StartedAt == nil || s.FinishedAt != nil || recovery.Current(o.Run) == nil {
		return err
	}
	o.UnobservedFor = r.Work.Elapsed(o.Run.UID, blind)
	if o.Cluster.Name == "" {
		o.Cluster.Silent = err.Error()
	}
	return r.instead(ctx, o, decide.Unobserved(o, fmt.Sprintf("a read to succeed, retrying: %v", err)), err)
}

// instead does what is possible after an error. It can wait until the deadline of the phase.
func (r *Reconciler) instead(ctx context.Context, o recovery.Observation, next recovery.Decision, err error) error {
	if late := decide.WhenLate(o, next); late != nil {
		next = *late
	}
	var waitErr error
	switch next.Action {
	case recovery.Rest: // another process has the run
	case recovery.Fail:
		return r.act(ctx, o, next)
	case recovery.Wait:
		_, waitErr = r.wait(ctx, o, next)
	default:
		waitErr = r.act(ctx, o, next)
	}
	return errors.Join(err, waitErr)
}

// wait records what the run waits for, at a limited rate, and returns when to observe again at the
// latest.
func (r *Reconciler) wait(ctx context.Context, o recovery.Observation, d recovery.Decision) (ctrl.Result, error) {
	run := o.Run.DeepCopy()
	again := r.nextLook(o, d)
	if d.Reason != v1beta1.ReasonNoMemory {
		r.Work.Decline(run.UID)
	}
	news := recovery.RecordWaiting(run, d, o.Now)
	for _, job := range o.Jobs {
		counts := job.State == recovery.WorkRunning && job.Progress.Total > 0
		if counts && !ptr.Equal(run.Status.Progress, &job.Progress) {
			run.Status.Progress, news = &job.Progress, true
		}
	}
	if !news {
		return ctrl.Result{RequeueAfter: again}, nil
	}
	if hold := r.claims.MayWrite(run.UID, o.Now); hold > 0 {
		return ctrl.Result{RequeueAfter: sooner(again, hold)}, nil
	}
	if err := r.Client.Status().Update(ctx, run); err != nil {
		return ctrl.Result{}, fmt.Errorf("update the status of run %s: %w", run.Name, err)
	}
	reported := o.Run.Status.Waiting
	if o.Cluster.Blocker != nil && !o.Cluster.Blocker.AtWork && (reported == nil || reported.For != run.Status.Waiting.For) {
		r.Event(run, v1beta1.ReasonDeletionBlocked, "the deletion of Cluster %s is blocked by %s", o.Cluster.Name, o.Cluster.Blocker)
	}
	return ctrl.Result{RequeueAfter: again}, nil
}

// nextLook returns the longest time that a run may wait without an event; 0 for no limit.
func (r *Reconciler) nextLook(o recovery.Observation, d recovery.Decision) time.Duration {
	run, again := o.Run, d.Again
	if role := r.observer.Role; role.IsShard() || role.Coordinates() && d.Reason == v1beta1.ReasonRunInProgress {
		again = sooner(again, lookAcrossShards)
	}
	if elsewhere := failover.AgainElsewhere(run); elsewhere > 0 {
		again = sooner(again, elsewhere)
	}
	if deadline := recovery.Deadline(run); deadline.After(o.Now) {
		again = sooner(again, deadline.Sub(o.Now))
	}
	return again
}

func sooner(a, b time.Duration) time.Duration {
	if a == 0 || b < a {
		return b
	}
	return a
}

// forget removes the in-memory state of a run that this process no longer works on.
func (r *Reconciler) forget(run *v1beta1.RecoveryRun) {
	r.Work.Drop(run.UID)
	if run.Finished() || run.DeletionTimestamp != nil {
		r.claims.Forget(run.UID)
	}
}
