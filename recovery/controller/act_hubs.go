package controller

import (
	"context"
	"errors"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hub"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// hubAttempt limits one attempt on the API server of a hub.
const hubAttempt = 30 * time.Second

// callHub makes one attempt within the limit of the step.
func (r *Reconciler) callHub(ctx context.Context, a attempt) (any, error) {
	task := *a.hub
	ctx, cancel := context.WithTimeout(ctx, task.Limit(a.Run))
	defer cancel()
	result, err := r.attemptHub(ctx, a.Observation, task)
	if fault := recovery.AsFault(err); fault != nil && task.ForNewCluster() {
		return nil, errors.New(fault.Message) // a user may fix it within the limit
	}
	return result, err
}

// attemptHub makes one attempt of a step.
func (r *Reconciler) attemptHub(ctx context.Context, o recovery.Observation, task recovery.HubTask) (hub.Result, error) {
	if task.Hub.Hook != nil {
		identity, err := r.identityFor(ctx, o, task)
		if err != nil {
			return hub.Result{}, err
		}
		answer, err := r.hooks.CallHub(ctx, o, task, identity)
		return hub.Result{Message: "the hook answered " + answer}, err
	}
	ctx, cancel := context.WithTimeout(ctx, hubAttempt)
	defer cancel()
	kubeconfig, err := r.HubKubeconfig(ctx, o.Run, task.Hub)
	if err != nil {
		return hub.Result{}, err
	}
	side, inc := task.Subject(o.Run)
	return hub.Do(ctx, hub.Request{
		HubTask: task, Kubeconfig: kubeconfig, Plan: o.Run.Namespace + "/" + side.Plan, Cluster: inc.Name, UID: inc.UID,
		Guard: func(ctx context.Context) error { return r.OwnsRun(ctx, o) },
		Workload: func(ctx context.Context) (*rest.Config, error) {
			target, err := r.ownedTarget(ctx, o)
			return target.Config, err
		},
	})
}

// identityFor returns the identity of the new cluster for an announcement, and none for other steps.
func (r *Reconciler) identityFor(ctx context.Context, o recovery.Observation, task recovery.HubTask) (hub.Identity, error) {
	if task.Step != v1beta1.HubAnnounce {
		return hub.Identity{}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, hubAttempt)
	defer cancel()
	target, err := r.ownedTarget(ctx, o)
	if err != nil {
		return hub.Identity{}, err
	}
	return hub.IdentityOf(ctx, target.Config)
}

func (r *Reconciler) recordHubOutcome(ctx context.Context, o recovery.Observation, d recovery.Decision) (err error) {
	var result hub.Result
	if o.Jobs[recovery.JobHub].State == recovery.WorkReady {
		if result, err = resultOf[hub.Result](r, o.Run, recovery.JobHub); err != nil {
			return err
		}
	}
	run, err := r.updated(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		steps.RecordHubOutcome(run, *d.Hub, o.Jobs[recovery.JobHub], result.Message, result.Warning, now)
	})
	if err != nil {
		return err
	}
	if h := d.Hub.Record(run); h.Outcome != v1beta1.HubDone {
		r.event(run, v1beta1.ReasonWarning, "%s on hub %s did not succeed: %s", h.Step, h.Name, h.Message)
	}
	return nil
}
