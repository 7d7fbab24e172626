package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
)

const (
	// pointPatience is how long a verified run keeps its lock to store a recovery point.
	pointPatience = 2 * time.Minute
	// pruneEvery is the time between two searches for expired points.
	pruneEvery = time.Hour
)

// storedPoint is the result of the one attempt to store a recovery point.
type storedPoint struct {
	name string
	err  error
}

func (r *Reconciler) beginPoint(run *v1alpha1.RecoveryRun) {
	r.work.Begin(work.PointKey(run.UID), client.ObjectKeyFromObject(run), func(ctx context.Context, _ func(work.Progress)) (any, error) {
		bounded, cancel := context.WithTimeout(ctx, pointPatience)
		defer cancel()
		var s storedPoint
		s.err = work.Safely(bounded, func() (err error) {
			s.name, err = r.storePoint(bounded, run)
			return err
		})
		return s, ctx.Err()
	})
}

func (r *Reconciler) storePoint(ctx context.Context, run *v1alpha1.RecoveryRun) (string, error) {
	m, err := work.Result[*rendering.Result](r.work, work.RenderKey(run.UID))
	if err != nil { // another process verified the cluster
		if m, err = r.renderer.Render(ctx, run, run.Status.Pinned.Commit); err != nil {
			return "", fmt.Errorf("render commit %s again: %w", short(run.Status.Pinned.Commit), err)
		}
	}
	if m.Differs(run) {
		return "", errors.New("since Refloat restarted, the commit no longer renders to what was verified; run a drill")
	}
	p, err := r.renderer.Point(ctx, run, m, run.Status.RecoveredAt.Time)
	if err != nil {
		return "", err
	}
	p.Verified, p.Operation, p.Simulated = true, run.Spec.Operation, run.Status.Target != nil && run.Status.Target.Simulated
	if from := p.Spec.Source.PromotedFrom; from != nil && run.Status.Pinned.Unpromoted == "" {
		p.Promoted = from.Point
	}
	return r.renderer.Points.Add(ctx, p)
}

func (r *Reconciler) recordPoint(ctx context.Context, o recovery.Observation) error {
	s, err := work.Result[storedPoint](r.work, work.PointKey(o.Run.UID))
	if err != nil {
		return err
	}
	err = r.update(ctx, o, func(run *v1alpha1.RecoveryRun, now time.Time) { recovery.RecordPoint(run, s.name, s.err, now) })
	if err == nil && s.err != nil {
		r.event(o.Run, v1alpha1.ReasonWarning, "no recovery point was stored: %v", s.err)
	}
	return err
}

// prunePoints deletes expired recovery points until ctx ends.
func prunePoints(ctx context.Context, plans client.Reader, o Options) error {
	ticker := o.Clock.NewTicker(pruneEvery)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
		bounded, cancel := context.WithTimeout(ctx, pruneEvery/2)
		if err := pruneOnce(bounded, plans, o); err != nil && ctx.Err() == nil {
			o.Log.Error(err, "cannot delete expired recovery points")
		}
		cancel()
	}
}

// pruneOnce keeps all points of compromised plans: only an old one is clean, and the later ones are evidence.
func pruneOnce(ctx context.Context, reader client.Reader, o Options) error {
	plans := &v1alpha1.RecoveryPlanList{}
	if err := reader.List(ctx, plans, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("list the plans: %w", err)
	}
	o.Retention.Exempt = map[client.ObjectKey]bool{}
	for i := range plans.Items {
		o.Retention.Exempt[client.ObjectKeyFromObject(&plans.Items[i])] = plans.Items[i].Spec.CompromisedSince != nil
	}
	return o.Points.Prune(ctx, o.Retention, o.Clock.Now())
}
