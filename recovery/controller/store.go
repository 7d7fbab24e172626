package controller

import (
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/point"
)

// pruneEvery is the time between two searches for expired points.
const pruneEvery = time.Hour

// storedPoint is the result of the one attempt to store a recovery point.
type storedPoint struct {
	name string
	err  error
}

func (r *Reconciler) storePoint(ctx context.Context, a action.Attempt) (any, error) {
	bounded, cancel := context.WithTimeout(ctx, point.WriteTimeout)
	defer cancel()
	var s storedPoint
	s.err = work.Safely(bounded, func() (err error) {
		s.name, err = r.Renderer.StoreVerified(bounded, r.Work, a.Run)
		return err
	})
	return s, ctx.Err()
}

func (r *Reconciler) recordPoint(ctx context.Context, o recovery.Observation) error {
	s, err := action.ResultOf[storedPoint](r.Env, o.Run, recovery.JobPoint)
	if err != nil {
		return err
	}
	err = r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { recovery.RecordPoint(run, s.name, s.err, now) })
	if err == nil && s.err != nil {
		r.Event(o.Run, v1beta1.ReasonWarning, "no recovery point was stored: %v", s.err)
	}
	return err
}

// prunePoints deletes expired recovery points until ctx ends.
func prunePoints(ctx context.Context, points point.Keeper, o Options) error {
	ticker := o.Clock.NewTicker(pruneEvery)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
		bounded, cancel := context.WithTimeout(ctx, pruneEvery/2)
		if err := points.Prune(bounded, o.Retention); err != nil && ctx.Err() == nil {
			o.Log.Error(err, "cannot delete expired recovery points")
		}
		cancel()
	}
}

// archiveTimeout is how long a run keeps its lock to write its report to the store.
const archiveTimeout = 20 * time.Second

// archived is the result of the one attempt to write a report to the store.
type archived struct{ err error }

func (r *Reconciler) archive(ctx context.Context, a action.Attempt) (any, error) {
	run := a.Run
	bounded, cancel := context.WithTimeout(ctx, archiveTimeout)
	defer cancel()
	err := work.Safely(bounded, func() error { return r.History.Archive(bounded, run) })
	// These runs can let writes go on, and store no verified point for the plan that has the last backup.
	if s := run.Status; s.Target != nil && !run.IsDrill() && (s.Failure != nil || recovery.FailsOver(run)) {
		r.Points.StoreData(bounded, run)
	}
	return archived{err}, ctx.Err()
}
