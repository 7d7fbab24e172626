package apply

import (
	"context"
	"time"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
)

// probed reports whether the API server serves all versions of a new kind. served is false if
// the run ended first.
type probed struct {
	item   int
	served bool
}

func isDefinition(o manifests.Object) bool {
	return o.GroupKind() == index.CRD
}

// probe checks whether the API server serves a kind after its definition is established.
// Established is not enough, because another replica of the API server can learn about the kind
// later.
func (e *engine) probe(ctx context.Context, i int) {
	it := &e.tracker.items[i]
	object := e.objects[i]
	if it.served || it.probing || it.phase != applied || it.seen.Message != unserved || !isDefinition(object) {
		return
	}
	it.probing = true
	e.probes++
	kinds := e.kinds.Announce(object.Unstructured)
	go func() {
		p := &probed{item: i}
		defer func() {
			if r := recover(); r != nil {
				// The gate stays closed, and the definition times out.
				_ = e.fault(r)
			}
			e.events <- event{probed: p}
		}()
		p.served = e.watcher.ask(ctx, kinds)
	}()
}

// ask probes each version until the API server serves all of them or ctx ends.
func (w *watcher) ask(ctx context.Context, kinds []cluster.Resource) bool {
	for _, r := range kinds {
		for attempt := 1; ; attempt++ {
			version, err := w.client.Probe(ctx, r)
			if err == nil {
				// A kind that was served before can have instances. A watch that starts now
				// would not show them.
				if !w.kinds.Served(r.GroupVersionKind()) {
					w.from(r, version)
				}
				break
			}
			w.Log.V(1).Info("a new kind is not served yet", "resource", r.String(), "error", err.Error())
			select {
			case <-w.Clock.After(probeDelay(attempt, w.Random())):
			case <-ctx.Done():
				return false
			}
		}
	}
	return true
}

// probeDelay is short, because a kind is usually served within milliseconds and many objects
// can wait for it.
func probeDelay(attempt int, random float64) time.Duration {
	return min(backoff(attempt, 0, random)/4, time.Second)
}
