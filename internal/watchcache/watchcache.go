// Package watchcache answers repeated lists from memory, and keeps them current with watches.
//
// An informer keeps serving its objects while its watch fails. This cache drops them instead, so
// that a user who has lost the right to list, or an API server that is down, gets an error.
package watchcache

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// Renew is how often a watch is started again. The API server checks rights only at the start.
	Renew = time.Minute
	// Idle is how long a list is kept after its last use.
	Idle = 5 * time.Minute
	// maxLists limits the cached lists. Further ones are read from the API server each time.
	maxLists = 32
)

// Reader is a client.Reader that caches List. Get is not cached. Callers must not change the
// objects of a list.
type Reader struct {
	client.Reader
	watches client.WithWatch
	clock   clock.Clock
	life    context.Context

	mu    sync.Mutex
	lists map[query]*cached
}

// query identifies a list.
type query struct{ kind, namespace, labels, fields string }

type cached struct {
	items map[types.NamespacedName]client.Object
	used  time.Time
}

// New returns a Reader whose watches end with ctx.
func New(ctx context.Context, c client.WithWatch, clock clock.Clock) *Reader {
	return &Reader{Reader: c, watches: c, clock: clock, life: ctx, lists: map[query]*cached{}}
}

// List implements client.Reader.
func (r *Reader) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(options)
	raw := o.AsListOptions()
	if raw.Limit > 0 || raw.Continue != "" {
		return r.Reader.List(ctx, list, options...)
	}
	q := query{fmt.Sprintf("%T", list), o.Namespace, raw.LabelSelector, raw.FieldSelector}
	if items, ok := r.lookUp(q); ok {
		return SetSorted(list, items)
	}
	empty, _ := list.DeepCopyObject().(client.ObjectList)
	if err := r.Reader.List(ctx, list, options...); err != nil {
		return err
	}
	entry := &cached{items: map[types.NamespacedName]client.Object{}, used: r.clock.Now()}
	if err := meta.EachListItemWithAlloc(list, func(item runtime.Object) error { entry.set(item); return nil }); err != nil {
		return err
	}
	if r.add(q, entry) {
		go r.follow(q, entry, empty, *o, list.GetResourceVersion())
	}
	return nil
}

// lookUp returns the objects of a query, sorted like those of an API server. A list of all
// namespaces also answers for each one.
func (r *Reader) lookUp(q query) ([]runtime.Object, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	entry := cmp.Or(r.lists[q], r.lists[query{q.kind, "", q.labels, q.fields}])
	if entry == nil {
		return nil, false
	}
	entry.used = r.clock.Now()
	var items []runtime.Object
	for name, item := range entry.items {
		if q.namespace == "" || name.Namespace == q.namespace {
			items = append(items, item)
		}
	}
	return items, true
}

// add stores a list, and reports whether there was room and it is new.
func (r *Reader) add(q query, entry *cached) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.lists[q] != nil || len(r.lists) >= maxLists {
		return false
	}
	r.lists[q] = entry
	return true
}

func (c *cached) set(item runtime.Object) {
	if o, ok := item.(client.Object); ok {
		o.SetManagedFields(nil) // often half of an object
		c.items[client.ObjectKeyFromObject(o)] = o
	}
}

// follow keeps a list current until it is idle or a watch fails, and then drops it.
func (r *Reader) follow(q query, entry *cached, kind client.ObjectList, o client.ListOptions, version string) {
	for ok := true; ok; {
		o.Raw = &metav1.ListOptions{ResourceVersion: version, AllowWatchBookmarks: true}
		version, ok = r.watch(entry, kind, &o)
		r.mu.Lock()
		if ok = ok && r.clock.Since(entry.used) < Idle; !ok {
			delete(r.lists, q)
		}
		r.mu.Unlock()
	}
}

// watch applies changes until the watch must be renewed. It returns the last resource version, and
// reports whether the watch worked until then.
func (r *Reader) watch(entry *cached, kind client.ObjectList, o *client.ListOptions) (version string, ok bool) {
	version = o.Raw.ResourceVersion
	// The timeout ends a request to an API server that does not answer.
	ctx, cancel := context.WithTimeout(r.life, 2*Renew)
	defer cancel()
	renew := r.clock.NewTimer(Renew)
	defer renew.Stop()
	events, err := r.watches.Watch(ctx, kind, o)
	if err != nil {
		return "", false
	}
	defer events.Stop()
	for {
		select {
		case <-ctx.Done():
			return "", false
		case <-renew.C():
			return version, true
		case event := <-events.ResultChan():
			changed, ok := event.Object.(client.Object) // not for errors, and not after the end
			if !ok {
				return "", false
			}
			version = changed.GetResourceVersion()
			r.apply(entry, event.Type, changed)
		}
	}
}

func (r *Reader) apply(entry *cached, event watch.EventType, o client.Object) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch event {
	case watch.Added, watch.Modified:
		entry.set(o)
	case watch.Deleted:
		delete(entry.items, client.ObjectKeyFromObject(o))
	}
}

// SetSorted fills a list with items in the order of an API server, so that a view does not change with every update.
func SetSorted(list client.ObjectList, items []runtime.Object) error {
	slices.SortFunc(items, func(a, b runtime.Object) int {
		x, _ := a.(client.Object)
		y, _ := b.(client.Object)
		return cmp.Or(cmp.Compare(x.GetNamespace(), y.GetNamespace()), cmp.Compare(x.GetName(), y.GetName()))
	})
	return meta.SetList(list, items)
}
