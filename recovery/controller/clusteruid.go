package controller

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// remoteTimeout is how long to wait for another management cluster, because other plans wait, too.
// If it does not answer, it is not asked again for a minute.
const remoteTimeout = 5 * time.Second

// NewClusterUID returns a function that returns the UID of a plan's Cluster; empty if there is none. An unreachable
// management cluster is an error.
func NewClusterUID(a *access.Access, cached client.Reader) func(context.Context, *v1beta1.RecoveryPlan) (types.UID, error) {
	var mu sync.Mutex
	type place struct {
		namespace  string
		kubeconfig v1beta1.LocalSecretReference
	}
	type failure struct {
		at  time.Time
		err error
	}
	cluster := capi.ClusterMetadata(a.Client.RESTMapper())
	failed := map[place]failure{}
	return func(ctx context.Context, plan *v1beta1.RecoveryPlan) (types.UID, error) {
		if plan.Spec.Cluster.ManagementClusterSecretRef == nil {
			found := cluster.DeepCopy()
			err := cached.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: plan.Spec.Cluster.Name}, found)
			return found.UID, client.IgnoreNotFound(err)
		}
		at := place{plan.Namespace, *plan.Spec.Cluster.ManagementClusterSecretRef}
		mu.Lock()
		last := failed[at]
		mu.Unlock()
		if last.err != nil && a.Clock.Since(last.at) < time.Minute {
			return "", fmt.Errorf("the last attempt failed: %w", last.err)
		}
		ctx, cancel := context.WithTimeout(ctx, remoteTimeout)
		defer cancel()
		_, obs, err := a.ObservePlan(ctx, plan)
		mu.Lock()
		defer mu.Unlock()
		if delete(failed, at); err != nil {
			failed[at] = failure{a.Clock.Now(), err}
		}
		return obs.UID, err
	}
}
