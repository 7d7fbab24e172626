package controller

import (
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// isolate returns the answer of the fence hook. It pauses the Cluster first, or Cluster API would replace the
// machines that the hook cuts off. The plan gives the Cluster up last, so that the next run calls a hook that
// failed again.
func (r *Reconciler) isolate(ctx context.Context, a attempt) (any, error) {
	old := access.Incarnation(a.Run, recovery.Isolated(a.Run))
	clusters, err := r.ClustersOf(ctx, a.Run, old.Name)
	if err != nil {
		return "", err
	}
	if err := r.OwnsRun(ctx, a.Observation); err != nil {
		return "", err
	}
	if err := clusters.Pause(ctx, old); err != nil {
		return "", err
	}
	var answer string
	if call := recovery.IsolatingCall(a.Run); call != nil {
		if answer, err = r.hooks.Call(ctx, a.Observation, call); err != nil {
			return "", err
		}
	}
	return answer, clusters.KeepAsEvidence(ctx, old)
}

func (r *Reconciler) recordIsolated(ctx context.Context, o recovery.Observation) error {
	answer, err := resultOf[string](r, o.Run, recovery.JobIsolate)
	if err != nil {
		return err
	}
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { steps.RecordIsolated(run, answer, now) })
}
