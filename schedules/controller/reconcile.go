// Package controller creates runs at the times of schedules, only through the API. Package
// schedules decides what to do. This package observes, acts and records.
//
// It has two loops. One for each schedule finds its plans and writes its status. One for each plan creates
// the runs and writes the status of its ClusterRecord, so an event costs the same in a schedule of any size.
package controller

import (
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/username"
)

// Reconciler reconciles schedules and their plans.
type Reconciler struct {
	Options
	// Client reads from a cache with the indexes of SetupWithManager, and writes as the scheduler.
	Client client.Client
	// Reader reads ConfigMaps with calendars from the API server. They are not watched, so that the
	// controller does not need permission to list ConfigMaps.
	Reader client.Reader
	// Records creates ClusterRecords, and reads them without a cache. The scheduler may only write their
	// status, because the storeID in the spec opens recovery points.
	Records  client.Client
	Recorder events.EventRecorder

	tables    sync.Map // client.ObjectKey of a schedule to compiled
	rosters   sync.Map // client.ObjectKey of a schedule to *roster
	skews     skews
	calendars *fetched
	// looks checks whether clusters are in use. It is nil when that is not possible; then no
	// teardown is postponed because of use.
	looks *looks
	me    username.Once
	// wakeSchedule and wakePlan trigger a reconcile.
	wakeSchedule, wakePlan func(client.ObjectKey)
}

// refresh is how often an object is reconciled without an event, because clusters are not watched.
// It updates metrics and writes nothing.
const refresh = 10 * time.Minute

// cacheLag is how long to wait for the cache after a write was outdated.
const cacheLag = 200 * time.Millisecond

// outdated reports whether a write failed because the cache lacked an earlier one.
func outdated(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }

// requeueAt returns a result that reconciles again at a time, or after refresh if that is sooner or the time is zero.
func (r *Reconciler) requeueAt(at time.Time) ctrl.Result {
	now := r.Clock.Now()
	return ctrl.Result{RequeueAfter: max(deadline.Earlier(at, now.Add(refresh)).Sub(now), time.Millisecond)}
}
