package controller

import (
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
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

func (r *Reconciler) storePoint(ctx context.Context, a attempt) (any, error) {
	bounded, cancel := context.WithTimeout(ctx, point.WriteTimeout)
	defer cancel()
	var s storedPoint
	s.err = work.Safely(bounded, func() (err error) {
		s.name, err = r.renderer.StoreVerified(bounded, r.work, a.Run)
		return err
	})
	return s, ctx.Err()
}

func (r *Reconciler) recordPoint(ctx context.Context, o recovery.Observation) error {
	s, err := resultOf[storedPoint](r, o.Run, recovery.JobPoint)
	if err != nil {
		return err
	}
	err = r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { recovery.RecordPoint(run, s.name, s.err, now) })
	if err == nil && s.err != nil {
		r.event(o.Run, v1beta1.ReasonWarning, "no recovery point was stored: %v", s.err)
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
