package ctrlopts

import (
	"context"
	"sync/atomic"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Queue is the work queue of a controller.
type Queue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Trigger is a source of requests that no watch reports, such as the end of background work.
type Trigger struct{ queue atomic.Pointer[Queue] }

// Start implements source.Source.
func (t *Trigger) Start(_ context.Context, queue Queue) error {
	t.queue.Store(&queue)
	return nil
}

// Wake adds a request, and never blocks. Before the start it does nothing, because a controller begins with all its objects.
func (t *Trigger) Wake(key client.ObjectKey) {
	if queue := t.queue.Load(); queue != nil {
		(*queue).Add(reconcile.Request{NamespacedName: key})
	}
}

// Updates returns the UpdateFunc of a predicate for objects of one type. It passes no others.
func Updates[T client.Object](passes func(before, after T) bool) func(event.UpdateEvent) bool {
	return func(e event.UpdateEvent) bool {
		before, wasT := e.ObjectOld.(T)
		after, isT := e.ObjectNew.(T)
		return wasT && isT && passes(before, after)
	}
}

// OnChange returns a handler that calls add with each object that was created, updated or deleted.
func OnChange(add func(context.Context, client.Object, Queue)) handler.Funcs {
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q Queue) { add(ctx, e.Object, q) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q Queue) { add(ctx, e.ObjectNew, q) },
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q Queue) { add(ctx, e.Object, q) },
	}
}

// Edited limits a watch to objects that are new or gone, or whose spec has changed.
var Edited = builder.WithPredicates(predicate.GenerationChangedPredicate{})

// NotOnCreate is the CreateFunc of a predicate that ignores new objects, and those that exist when the controller starts.
func NotOnCreate(event.CreateEvent) bool { return false }
