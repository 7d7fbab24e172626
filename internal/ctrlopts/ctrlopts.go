// Package ctrlopts has the settings that Refloat's controllers share.
package ctrlopts

import (
	"errors"
	"net/http"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// New returns the options of a controller with this many workers. After an error, the delay of the
// next attempt doubles from firstBackoff to lastBackoff.
func New(workers int, firstBackoff, lastBackoff time.Duration) controller.Options {
	return controller.Options{
		MaxConcurrentReconciles: workers,
		// The priority queue can deadlock if it is shut down under load, which delays the end of the
		// process by half a minute.
		UsePriorityQueue: new(false),
		RateLimiter:      workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](firstBackoff, lastBackoff),
	}
}

// Synced returns a readiness check that passes when the caches of a manager are filled.
func Synced(mgr manager.Manager) healthz.Checker {
	return func(r *http.Request) error {
		if !mgr.GetCache().WaitForCacheSync(r.Context()) {
			return errors.New("caches are not synced yet")
		}
		return nil
	}
}
