package controller

import (
	"time"

	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// NewReconciler returns a Reconciler for tests, which call Reconcile themselves.
func NewReconciler(c client.Client, recorder events.EventRecorder, o Options, set func(client.ObjectKey, time.Time), call func(client.ObjectKey)) *Reconciler {
	return newReconciler(c, c, recorder, o, set, call)
}

// FetchWithin sets the timeout for downloads of calendars.
func (r *Reconciler) FetchWithin(timeout time.Duration) { r.calendars.timeout = timeout }

// Download exports download for tests.
var Download = download

// PlansOf exports plansOf for tests.
var PlansOf = plansOf

// AnyPlan exports anyPlan for tests.
const AnyPlan = anyPlan
