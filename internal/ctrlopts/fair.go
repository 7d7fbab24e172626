package ctrlopts

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Fair makes the namespaces of a controller take turns, so that one with many objects does not hold up the others.
// Objects for which urgent returns true come before all. urgent must not block, because the queue waits for it.
func Fair(o *controller.Options, urgent func(types.NamespacedName) bool) {
	o.NewQueue = func(name string, limiter workqueue.TypedRateLimiter[reconcile.Request]) workqueue.TypedRateLimitingInterface[reconcile.Request] {
		queue := workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[reconcile.Request]{
			Name: name, Queue: &fairOrder{isUrgent: urgent, waiting: map[string][]reconcile.Request{}},
		})
		return workqueue.NewTypedRateLimitingQueueWithConfig(limiter, workqueue.TypedRateLimitingQueueConfig[reconcile.Request]{
			DelayingQueue: workqueue.NewTypedDelayingQueueWithConfig(workqueue.TypedDelayingQueueConfig[reconcile.Request]{Name: name, Queue: queue}),
		})
	}
}

// fairOrder implements workqueue.Queue, whose methods are called under the lock of the work queue.
type fairOrder struct {
	isUrgent func(types.NamespacedName) bool
	urgent   []reconcile.Request
	// turns are the namespaces that have requests in waiting, the next one first.
	turns   []string
	waiting map[string][]reconcile.Request
	length  int
}

// Touch is called when a request that waits is added again. It may have become urgent.
func (f *fairOrder) Touch(r reconcile.Request) {
	if i := slices.Index(f.waiting[r.Namespace], r); i >= 0 && f.isUrgent(r.NamespacedName) {
		f.remove(r.Namespace, i)
		f.urgent = append(f.urgent, r)
	}
}

// Push implements workqueue.Queue.
func (f *fairOrder) Push(r reconcile.Request) {
	if f.length++; f.isUrgent(r.NamespacedName) {
		f.urgent = append(f.urgent, r)
		return
	}
	if len(f.waiting[r.Namespace]) == 0 {
		f.turns = append(f.turns, r.Namespace)
	}
	f.waiting[r.Namespace] = append(f.waiting[r.Namespace], r)
}

// Len implements workqueue.Queue.
func (f *fairOrder) Len() int { return f.length }

// Pop implements workqueue.Queue.
func (f *fairOrder) Pop() (r reconcile.Request) {
	if f.length--; len(f.urgent) > 0 {
		r, f.urgent = f.urgent[0], f.urgent[1:]
		return r
	}
	namespace := f.turns[0]
	r, f.turns = f.waiting[namespace][0], append(f.turns[1:], namespace)
	f.remove(namespace, 0)
	return r
}

func (f *fairOrder) remove(namespace string, i int) {
	if f.waiting[namespace] = slices.Delete(f.waiting[namespace], i, i+1); len(f.waiting[namespace]) == 0 {
		delete(f.waiting, namespace)
		f.turns = slices.DeleteFunc(f.turns, func(other string) bool { return other == namespace })
	}
}
