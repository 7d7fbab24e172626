package controller

import (
	"context"

	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// NewReconciler returns a Reconciler for tests, which reconcile by themselves.
func NewReconciler(scheduler, planner client.Client, recorder events.EventRecorder, o Options, wakeSchedule, wakePlan func(client.ObjectKey)) *Reconciler {
	return newReconciler(scheduler, scheduler, planner, recorder, o, wakeSchedule, wakePlan)
}

// WakeAll exports wakeAll for tests.
func (r *Reconciler) WakeAll() { r.wakeAll() }

// FetchWith replaces the download of calendars.
func (r *Reconciler) FetchWith(read func(context.Context, string) ([]byte, error)) {
	r.calendars.read = read
}

// Download exports download for tests.
var Download = download

// Indexes exports indexes for tests.
var Indexes = indexes

// WatchClock exports watchClock for tests.
var WatchClock = watchClock
