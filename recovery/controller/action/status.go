package action

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// Update writes a change of the status. The API server refuses it if the run changed since it was
// observed.
func (e *Env) Update(ctx context.Context, o recovery.Observation, change func(run *v1beta1.RecoveryRun, now time.Time)) error {
	_, err := e.Updated(ctx, o, change)
	return err
}

// Updated is like Update, and returns the changed run.
func (e *Env) Updated(
	ctx context.Context, o recovery.Observation, change func(run *v1beta1.RecoveryRun, now time.Time),
) (*v1beta1.RecoveryRun, error) {
	run := o.Run.DeepCopy()
	change(run, o.Now)
	if err := e.Client.Status().Update(ctx, run); err != nil {
		return nil, fmt.Errorf("update the status of run %s: %w", run.Name, err)
	}
	e.announce(o.Run, run)
	return run, nil
}

func (e *Env) announce(before, after *v1beta1.RecoveryRun) {
	was, is := recovery.Current(before), recovery.Current(after)
	switch {
	case was != nil && (is == nil || is.Name != was.Name):
		ended := after.Status.Phases[len(before.Status.Phases)-1]
		e.Event(after, v1beta1.ReasonPhaseFinished, "%s: %s", ended.Name, ended.Message)
	case was == nil && is == nil:
		return
	}
	if is != nil && (was == nil || is.Name != was.Name) {
		e.Event(after, v1beta1.ReasonPhaseStarted, "%s", is.Name)
	}
}

// Event sends a Kubernetes event about a run. The reason decides whether it is a warning.
func (e *Env) Event(run *v1beta1.RecoveryRun, reason, format string, args ...any) {
	kind := corev1.EventTypeNormal
	switch reason {
	case v1beta1.ReasonFailed, v1beta1.ReasonUnfenced, v1beta1.ReasonWarning, v1beta1.ReasonDeletionBlocked:
		kind = corev1.EventTypeWarning
	}
	note := fmt.Sprintf(format, args...)
	if len(note) > maxNote {
		note = note[:maxNote]
	}
	e.Events.Eventf(run, nil, kind, reason, "Recover", "%s", note)
}

// maxNote is the maximum length of an event's note, with room for a broken character.
const maxNote = 1000

// OwnedTarget returns access to the cluster that the run created, optionally with another role for
// reads. Getting it takes several requests, so another process may own the run afterwards.
func (e *Env) OwnedTarget(ctx context.Context, o recovery.Observation, reads ...capi.Role) (engine.Target, error) {
	target, err := e.Target(ctx, o.Run, reads...)
	if err != nil {
		return engine.Target{}, err
	}
	return target, e.OwnsRun(ctx, o)
}

// Guard returns a check that this process still has the run, and that target is still its cluster.
func (e *Env) Guard(o recovery.Observation, target engine.Target) func(context.Context) error {
	return func(ctx context.Context) error {
		if err := e.OwnsRun(ctx, o); err != nil {
			return err
		}
		return target.Guard(ctx)
	}
}
