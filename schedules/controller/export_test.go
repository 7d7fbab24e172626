package controller

import (
	"context"
	"time"

	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// NewReconciler returns a Reconciler for tests, which call Reconcile themselves.
func NewReconciler(c client.Client, recorder events.EventRecorder, o Options, set func(client.ObjectKey, time.Time), call func(client.ObjectKey)) *Reconciler {
	return newReconciler(c, c, recorder, o, set, call)
}

// FetchWith replaces the download of calendars.
func (r *Reconciler) FetchWith(read func(context.Context, string) ([]byte, error)) {
	r.calendars.read = read
}

// Download exports download for tests.
var Download = download

// Indexes exports indexes for tests.
var Indexes = indexes
