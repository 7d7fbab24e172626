package controller

import (
	"context"
	"fmt"
	"sync"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// NewExists returns a function that reports whether a plan's cluster exists. An unreachable
// management cluster is an error.
func NewExists(mgr ctrl.Manager, o Options) (func(context.Context, *v1beta1.RecoveryPlan) (bool, error), error) {
	a, err := accessOf(mgr, o)
	if err != nil {
		return nil, err
	}
	return existing(a, mgr.GetCache()), nil
}

// remoteTimeout is how long to wait for another management cluster, because other plans wait, too.
// If it does not answer, it is not asked again for a minute.
const remoteTimeout = 5 * time.Second

func existing(a *access.Access, cached client.Reader) func(context.Context, *v1beta1.RecoveryPlan) (bool, error) {
	var mu sync.Mutex
	type place struct {
		namespace string
		v1beta1.ManagementCluster
	}
	type failure struct {
		at  time.Time
		err error
	}
	cluster := capi.ClusterMetadata(a.Client.RESTMapper())
	failed := map[place]failure{}
	return func(ctx context.Context, plan *v1beta1.RecoveryPlan) (bool, error) {
		if plan.Spec.Cluster.ManagementCluster == nil {
			err := cached.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: plan.Spec.Cluster.Name}, cluster.DeepCopy())
			return err == nil, client.IgnoreNotFound(err)
		}
		at := place{plan.Namespace, *plan.Spec.Cluster.ManagementCluster}
		mu.Lock()
		last := failed[at]
		mu.Unlock()
		if last.err != nil && a.Clock.Since(last.at) < time.Minute {
			return false, fmt.Errorf("the last attempt failed: %w", last.err)
		}
		ctx, cancel := context.WithTimeout(ctx, remoteTimeout)
		defer cancel()
		_, obs, err := a.ObservePlan(ctx, plan)
		mu.Lock()
		defer mu.Unlock()
		if delete(failed, at); err != nil {
			failed[at] = failure{a.Clock.Now(), err}
		}
		return obs.Exists, err
	}
}
