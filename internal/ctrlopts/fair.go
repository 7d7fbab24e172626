package ctrlopts

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Class is how an object takes part in a fair queue.
type Class int

const (
	// Normal objects take turns with those of other namespaces.
	Normal Class = iota
	// Bulk objects have a turn of their own in each namespace, so that they do not hold up the normal ones there.
	Bulk
	// Urgent objects come before all.
	Urgent
)

// lane has the objects that share a turn.
type lane struct {
	namespace string
	class     Class
}

// Fair makes the namespaces of a controller take turns, so that one with many objects does not hold up the others.
// classOf must not block, because the queue waits for it.
func Fair(o *controller.Options, classOf func(types.NamespacedName) Class) {
	o.NewQueue = func(
		name string, limiter workqueue.TypedRateLimiter[reconcile.Request],
	) workqueue.TypedRateLimitingInterface[reconcile.Request] {
		queue := workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[reconcile.Request]{
			Name: name, Queue: &fairOrder{classOf: classOf, waiting: map[lane][]reconcile.Request{}},
		})
		return workqueue.NewTypedRateLimitingQueueWithConfig(limiter, workqueue.TypedRateLimitingQueueConfig[reconcile.Request]{
			DelayingQueue: workqueue.NewTypedDelayingQueueWithConfig(workqueue.TypedDelayingQueueConfig[reconcile.Request]{
				Name:  name,
				Queue: queue,
			}),
		})
	}
}

// fairOrder implements workqueue.Queue, whose methods are called under the lock of the work queue.
type fairOrder struct {
	classOf func(types.NamespacedName) Class
	urgent  []reconcile.Request
	// turns are the lanes that have requests in waiting, the next one first.
	turns   []lane
	waiting map[lane][]reconcile.Request
	length  int
}

// Touch is called when a request that waits is added again. It may have another class now.
func (f *fairOrder) Touch(r reconcile.Request) {
	now := f.classOf(r.NamespacedName)
	for _, in := range []lane{{r.Namespace, Normal}, {r.Namespace, Bulk}} {
		if i := slices.Index(f.waiting[in], r); i >= 0 && in.class != now {
			f.remove(in, i)
			f.add(r, now)
			return
		}
	}
}

// Push implements workqueue.Queue.
func (f *fairOrder) Push(r reconcile.Request) {
	f.length++
	f.add(r, f.classOf(r.NamespacedName))
}

func (f *fairOrder) add(r reconcile.Request, class Class) {
	if class == Urgent {
		f.urgent = append(f.urgent, r)
		return
	}
	in := lane{r.Namespace, class}
	if len(f.waiting[in]) == 0 {
		f.turns = append(f.turns, in)
	}
	f.waiting[in] = append(f.waiting[in], r)
}

// Len implements workqueue.Queue.
func (f *fairOrder) Len() int { return f.length }

// Pop implements workqueue.Queue.
func (f *fairOrder) Pop() (r reconcile.Request) {
	if f.length--; len(f.urgent) > 0 {
		r, f.urgent = f.urgent[0], f.urgent[1:]
		return r
	}
	in := f.turns[0]
	r, f.turns = f.waiting[in][0], append(f.turns[1:], in)
	f.remove(in, 0)
	return r
}

func (f *fairOrder) remove(in lane, i int) {
	if f.waiting[in] = slices.Delete(f.waiting[in], i, i+1); len(f.waiting[in]) == 0 {
		delete(f.waiting, in)
		f.turns = slices.DeleteFunc(f.turns, func(other lane) bool { return other == in })
	}
}
