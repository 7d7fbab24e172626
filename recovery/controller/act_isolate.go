package controller

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/steps"
)

func (r *Reconciler) beginIsolate(_ context.Context, o recovery.Observation) error {
	key := work.PhaseKey(o.Run.UID, v1alpha1.PhaseIsolate)
	r.work.Begin(key, client.ObjectKeyFromObject(o.Run), func(ctx context.Context, _ func(work.Progress)) (any, error) {
		return r.isolate(ctx, o)
	})
	return nil
}

// isolate returns the answer of the fence hook. It pauses the Cluster first, or Cluster API would replace the
// machines that the hook cuts off. The plan gives the Cluster up last, so that the next run calls a hook that
// failed again.
func (r *Reconciler) isolate(ctx context.Context, o recovery.Observation) (answer string, err error) {
	old := access.Incarnation(o.Run, recovery.Isolated(o.Run))
	clusters, err := r.ClustersOf(ctx, o.Run, old.Name)
	if err != nil {
		return "", err
	}
	if err := r.OwnsRun(ctx, o); err != nil {
		return "", err
	}
	if err := clusters.Pause(ctx, old); err != nil {
		return "", err
	}
	if call := recovery.IsolatingCall(o.Run); call != nil {
		if answer, err = r.hooks.Call(ctx, o, call); err != nil {
			return "", err
		}
	}
	return answer, clusters.KeepAsEvidence(ctx, old)
}

func (r *Reconciler) recordIsolated(ctx context.Context, o recovery.Observation) error {
	answer, err := work.Result[string](r.work, work.PhaseKey(o.Run.UID, v1alpha1.PhaseIsolate))
	if err != nil {
		return err
	}
	return r.update(ctx, o, func(run *v1alpha1.RecoveryRun, now time.Time) { steps.RecordIsolated(run, answer, now) })
}
