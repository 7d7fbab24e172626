package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/point"
)

const (
	// storePointTimeout is how long a verified run keeps its lock to store a recovery point.
	storePointTimeout = 2 * time.Minute
	// recallTimeout is short, because a new cluster waits for it.
	recallTimeout = 10 * time.Second
	// pruneEvery is the time between two searches for expired points.
	pruneEvery = time.Hour
)

// storedPoint is the result of the one attempt to store a recovery point.
type storedPoint struct {
	name string
	err  error
}

func (r *Reconciler) tryToStorePoint(ctx context.Context, a attempt) (any, error) {
	bounded, cancel := context.WithTimeout(ctx, storePointTimeout)
	defer cancel()
	var s storedPoint
	s.err = work.Safely(bounded, func() (err error) {
		s.name, err = r.storePoint(bounded, a.Run)
		return err
	})
	return s, ctx.Err()
}

func (r *Reconciler) storePoint(ctx context.Context, run *v1beta1.RecoveryRun) (string, error) {
	m, err := rendering.Unpacked(r.work, run.UID)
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
	if p.Restored = run.Status.Data; run.Spec.Operation != v1beta1.OperationDrill && p.Spec.Data != nil {
		if p.Data, err = r.DataMemory(ctx, run.Namespace, recovery.IncomingSide(run).Cluster); err != nil {
			return "", err
		}
	}
	// These copies are for a failure of the cluster, so the point does not depend on them.
	if target := run.Status.Target; target != nil {
		if err := r.renderer.KeepSecrets(ctx, run, *target); err != nil {
			r.event(run, v1beta1.ReasonWarning, "%v", err)
		}
	}
	return r.renderer.AddPoint(ctx, p)
}

// storeData copies what is known of that data to the store. It only warns, because Preflight has read a point back.
func (r *Reconciler) storeData(ctx context.Context, run *v1beta1.RecoveryRun) {
	if r.renderer.Points == nil || recovery.OutgoingPlan(run).Data == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, storePointTimeout)
	defer cancel()
	m, err := r.DataMemory(ctx, run.Namespace, recovery.OutgoingSide(run).Cluster)
	var q point.Query
	if err == nil {
		q, err = r.renderer.OutgoingQuery(ctx, run)
	}
	if err == nil && m != nil && !m.Unfilled {
		err = r.renderer.Points.AddData(ctx, q, run.Name, *m, r.Clock.Now())
	}
	if err != nil {
		r.event(run, v1beta1.ReasonWarning,
			"the state of the last backup was not stored in a recovery point, so only this management cluster knows it: %v",
			err)
	}
}

// recallData brings what is known of the data of a cluster up to the recovery points, because the management cluster
// may have been lost or restored. A store that fails stops only a cluster that could otherwise start empty.
func (r *Reconciler) recallData(ctx context.Context, run *v1beta1.RecoveryRun, cluster string, mayBeFirst bool) error {
	known, err := r.DataMemory(ctx, run.Namespace, cluster)
	if err != nil || r.renderer.Points == nil {
		return err
	}
	q, err := r.renderer.OutgoingQuery(ctx, run)
	if err != nil {
		return err
	}
	bounded, cancel := context.WithTimeout(ctx, recallTimeout)
	defer cancel()
	switch stored, err := r.renderer.Points.Recall(bounded, q, known); {
	case err != nil && known == nil && mayBeFirst:
		return fmt.Errorf("look for the last backup of cluster %s in the recovery points: %w", cluster, err)
	case err != nil:
		r.event(run, v1beta1.ReasonWarning, "the recovery points were not searched for a newer last backup: %v", err)
	case stored != nil:
		return r.ChangeDataMemory(ctx, run.Namespace, cluster, *stored, func(m *data.Memory) { *m = *stored })
	}
	return nil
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
func prunePoints(ctx context.Context, a *access.Access, o Options) error {
	ticker := o.Clock.NewTicker(pruneEvery)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
		bounded, cancel := context.WithTimeout(ctx, pruneEvery/2)
		if err := pruneOnce(bounded, a, o); err != nil && ctx.Err() == nil {
			o.Log.Error(err, "cannot delete expired recovery points")
		}
		cancel()
	}
}

// pruneOnce keeps all points of compromised plans: only an old one is clean, and the later ones are evidence.
func pruneOnce(ctx context.Context, a *access.Access, o Options) error {
	plans := &v1beta1.RecoveryPlanList{}
	if err := a.Client.List(ctx, plans, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("list the plans: %w", err)
	}
	o.Retention.Exempt = map[point.ID]bool{}
	for _, plan := range plans.Items {
		if plan.Spec.CompromisedSince == nil {
			continue
		}
		id, err := a.StoreID(ctx, client.ObjectKeyFromObject(&plan), plan.Spec)
		if err != nil {
			return err
		}
		o.Retention.Exempt[id] = true
	}
	return o.Points.Prune(ctx, o.Retention, o.Clock.Now())
}
