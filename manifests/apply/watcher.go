package apply

import (
	"context"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
)

// watcher assesses live objects with one watch for each resource. It does not cache objects.
type watcher struct {
	*target
	events chan<- event
	wg     sync.WaitGroup

	mu     sync.Mutex
	opened map[schema.GroupVersionResource]bool
	// since contains a version for each resource that had none of our objects before the run. A
	// watch from this version shows all objects that the run creates.
	since map[schema.GroupVersionResource]string
}

func newWatcher(t *target, events chan<- event) *watcher {
	return &watcher{
		target: t,
		events: events,
		opened: map[schema.GroupVersionResource]bool{},
		since:  map[schema.GroupVersionResource]string{},
	}
}

// from stores a version from which a watch can start without a list.
func (w *watcher) from(r cluster.Resource, version string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.since[r.GroupVersionResource] = version
}

// open starts the watch of a resource if it is not running. The watch ends with ctx. open does
// not wait for it, because the watch starts with a list or at a version before the first write.
func (w *watcher) open(ctx context.Context, r cluster.Resource) {
	if leader, follows := leaderResource(r); follows {
		w.open(ctx, leader)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.opened[r.GroupVersionResource] {
		return
	}
	w.opened[r.GroupVersionResource] = true
	version := w.since[r.GroupVersionResource]
	if leads(r) {
		version = "" // objects also follow those that existed before the run
	}
	w.spawn(ctx, func() { w.run(ctx, r, version) })
}

// spawn runs a function that ends with ctx.
func (w *watcher) spawn(ctx context.Context, f func()) {
	w.wg.Go(func() {
		defer func() {
			if p := recover(); p != nil {
				w.broken(ctx, w.fault(p))
			}
		}()
		f()
	})
}

// wait returns when all watches have ended. Their context must have ended before.
func (w *watcher) wait() { w.wg.Wait() }

// run lists the resource if it has no start version, and then watches it. It repeats this when
// the version is too old.
func (w *watcher) run(ctx context.Context, r cluster.Resource, version string) {
	for failures := 0; ctx.Err() == nil; {
		if version == "" {
			var err error
			if version, err = w.list(ctx, r); apierrors.IsUnauthorized(err) {
				w.broken(ctx, loggedOut(err))
				return
			} else if err != nil {
				failures++
				w.Log.V(1).Info("cannot list objects; retrying", "resource", r.String(), "error", err.Error())
				w.pause(ctx, failures)
				continue
			}
		}
		if err := w.follow(ctx, r, version); err != nil {
			failures++
			w.Log.V(1).Info("a watch ended; restarting it", "resource", r.String(), "error", err.Error())
			w.pause(ctx, failures)
		}
		version = ""
	}
}

func (w *watcher) pause(ctx context.Context, failures int) {
	select {
	case <-w.Clock.After(backoff(failures, 0, w.Random())):
	case <-ctx.Done():
	}
}

// list assesses all existing objects and reports missing ones.
func (w *watcher) list(ctx context.Context, r cluster.Resource) (string, error) {
	found, leaders := map[int]bool{}, health.Leaders{}
	version, err := w.client.List(ctx, r, func(u *unstructured.Unstructured) error {
		if l, ok := health.LeaderOf(u, w.environment()); ok {
			leaders[l.ID] = l
		}
		if i, ok := w.index[manifests.IDOf(u)]; ok {
			found[i] = true
			w.tell(ctx, i, u)
		}
		return nil
	})
	if err != nil {
		return "", err
	}
	if leads(r) {
		w.send(ctx, event{followed: &followed{kind: r.GroupVersionKind().GroupKind(), leaders: leaders, whole: true}})
	}
	for id, i := range w.index {
		if id.Group == r.Group && id.Kind == r.Kind && !found[i] {
			w.gone(ctx, i, version)
		}
	}
	return version, nil
}

// follow watches until the watch cannot continue.
func (w *watcher) follow(ctx context.Context, r cluster.Resource, version string) error {
	return w.client.Follow(ctx, r, version, func(u *unstructured.Unstructured, deleted bool) error {
		w.tellFollowers(ctx, u, deleted)
		switch i, ours := w.index[manifests.IDOf(u)]; {
		case ours && deleted:
			w.gone(ctx, i, u.GetResourceVersion())
		case ours:
			w.tell(ctx, i, u)
		}
		return nil
	}, func(p any) error {
		err := w.fault(p)
		w.broken(ctx, err)
		return err
	})
}

func (w *watcher) tell(ctx context.Context, item int, u *unstructured.Unstructured) {
	w.send(ctx, event{observed: &observed{item: item,
		version: u.GetResourceVersion(), uid: u.GetUID(), Assessment: health.Assess(u, w.environment())}})
}

func (w *watcher) gone(ctx context.Context, item int, version string) {
	w.send(ctx, event{observed: &observed{item: item,
		version: version, Assessment: health.Assess(nil, w.environment())}})
}

// broken ends the run. Otherwise, it would wait forever for events of this watch.
func (w *watcher) broken(ctx context.Context, err error) {
	w.send(ctx, event{broken: err})
}

func (w *watcher) send(ctx context.Context, ev event) {
	select {
	case w.events <- ev:
	case <-ctx.Done():
	}
}
