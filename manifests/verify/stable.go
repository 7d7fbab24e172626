package verify

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Wait describes what a verification waits for.
type Wait struct {
	// For completes the phrase "waiting for".
	For string
	// Since and Until are the start and the latest end of the wait.
	Since, Until time.Time
}

// stabilityTimeout returns the time limit for the whole wait.
func stabilityTimeout(need time.Duration) time.Duration { return 3*need + time.Minute }

// watchEvent is a message from a watch to the loop.
type watchEvent struct {
	source  string
	whole   bool // the source was listed; false with item < 0 means that the watch ended
	item    int
	message string
}

// settle waits until all rendered objects have been healthy for StableFor. It watches all kinds
// whose health can change. If the time limit is reached, it returns findings about the objects
// that became unhealthy.
func (v *verifier) settle(ctx context.Context) ([]Finding, error) {
	watched := v.watchable()
	sources := make([]string, 0, len(watched))
	for _, r := range watched {
		sources = append(sources, r.String())
	}
	ctx, cancel := context.WithCancel(ctx)
	group, inner := errgroup.WithContext(ctx)
	defer func() {
		cancel()
		_ = group.Wait() // the errors are caused by the canceled context
	}()
	events := make(chan watchEvent)
	for _, r := range watched {
		v.spawn(group, func() error { return v.look(inner, r, events) })
	}
	return v.awaitStable(inner, newStabilityCheck(v.StableFor, sources), events)
}

func (v *verifier) awaitStable(ctx context.Context, w *stabilityCheck, events <-chan watchEvent) ([]Finding, error) {
	started := v.Clock.Now()
	until := started.Add(stabilityTimeout(v.StableFor))
	w.begin(started)
	for {
		now := v.Clock.Now()
		next := until.Sub(now)
		if left, running := w.left(now); running {
			if left <= 0 {
				return nil, nil
			}
			next = min(next, left)
		}
		if next <= 0 {
			return v.unstable(w), nil
		}
		v.tellWait(w, started, until)
		timer := v.Clock.NewTimer(next)
		select {
		case e := <-events:
			if e.item < 0 {
				w.observed(e.source, e.whole, v.Clock.Now())
			} else {
				w.sick(e.item, e.message, v.Clock.Now())
			}
		case <-timer.C():
		case <-ctx.Done():
			timer.Stop()
			return nil, context.Cause(ctx)
		}
		timer.Stop()
	}
}

func (v *verifier) tellWait(w *stabilityCheck, started, until time.Time) {
	if v.Tell == nil {
		return
	}
	what := fmt.Sprintf("%d objects to stay healthy for %s", len(v.objects)-v.report.Skipped, text.Duration(v.StableFor))
	since := w.since
	for _, item := range w.culprits() {
		if message, ill := w.ill[item]; ill {
			what += fmt.Sprintf("; %s is not: %s", v.objects[item].ID(), message)
			break
		}
	}
	if since.IsZero() {
		since = started
	}
	v.Tell(Wait{For: what, Since: since, Until: until})
}

// unstable returns findings about the objects that became unhealthy.
func (v *verifier) unstable(w *stabilityCheck) []Finding {
	var out []Finding
	for _, item := range w.culprits() {
		if len(out) == maxDifferences {
			break
		}
		out = append(out, v.finding(item, w.says(item)))
	}
	if len(out) == 0 {
		out = append(out, v.finding(0, fmt.Sprintf("cannot watch whether the objects stay healthy for %s", text.Duration(v.StableFor))))
	}
	return out
}

// watchable returns the resources of rendered objects whose health can change. The final
// comparison checks whether the others still exist.
func (v *verifier) watchable() []cluster.Resource {
	var out []cluster.Resource
	added := map[string]bool{}
	for _, o := range v.objects {
		r, ok := v.kinds.Lookup(o.GroupVersionKind())
		if rule, _ := unsought(o); rule != "" || !ok || !r.Listable || !r.Watchable || added[r.String()] || !v.canFall(o, r) {
			continue
		}
		added[r.String()] = true
		out = append(out, r)
		if leader, follows := v.leaderResource(o); follows && !added[leader.String()] {
			added[leader.String()] = true
			out = append(out, leader)
		}
	}
	return out
}

// canFall reports whether an existing object can be unhealthy.
func (v *verifier) canFall(o manifests.Object, r cluster.Resource) bool {
	ownKind := builtin.Lookup(r.GroupVersionKind().GroupKind()) == nil
	if ownKind && r.StatusSubresource && !v.Simulated {
		return true
	}
	switch v.assessment(o, &unstructured.Unstructured{Object: cluster.Desired(o.Unstructured, r)}).Status {
	case health.Healthy:
		return false
	case health.NotProvable:
		return !ownKind
	}
	return true
}

// look lists and watches a resource until ctx ends. When the watch ends, it starts again with a
// list.
func (v *verifier) look(ctx context.Context, r cluster.Resource, events chan<- watchEvent) error {
	for failures := 0; ctx.Err() == nil; failures++ {
		version, err := v.client.List(ctx, r, func(u *unstructured.Unstructured) error {
			return v.observe(ctx, events, u, false)
		})
		if err == nil {
			err = tell(ctx, events, watchEvent{source: r.String(), whole: true, item: -1})
		}
		if err == nil {
			failures = 0
			err = v.client.Follow(ctx, r, version, func(u *unstructured.Unstructured, deleted bool) error {
				return v.observe(ctx, events, u, deleted)
			}, v.fault)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if errors.Is(err, errInternal) {
			return err
		}
		v.Log.V(1).Info("a watch ended; restarting it", "resource", r.String(), "error", fmt.Sprint(err))
		if err := tell(ctx, events, watchEvent{source: r.String(), item: -1}); err != nil {
			return err
		}
		select {
		case <-v.Clock.After(100 * time.Millisecond << min(failures, 7)):
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}

// observe reports the health of a live object, and of the objects that follow it.
func (v *verifier) observe(ctx context.Context, events chan<- watchEvent, u *unstructured.Unstructured, deleted bool) error {
	if err := v.observeFollowers(ctx, events, u, deleted); err != nil {
		return err
	}
	v.observing.Lock()
	defer v.observing.Unlock()
	return v.observeRendered(ctx, events, u, deleted)
}

// observeRendered reports the health of a live object if it was rendered and its health is not ignored.
func (v *verifier) observeRendered(
	ctx context.Context,
	events chan<- watchEvent,
	u *unstructured.Unstructured,
	deleted bool,
	changed ...health.Leader,
) error {
	i, ours := v.index[manifests.IDOf(u)]
	if !ours {
		return nil
	}
	o := v.objects[i]
	if rule, _ := unsought(o); rule != "" || excused(o) != "" {
		return nil
	}
	message := ""
	if deleted {
		if rule, _ := mayBeGone(o); rule == "" {
			message = "it was deleted"
		}
	} else if a, err := v.healthOf(ctx, i, u, changed...); err != nil {
		return err
	} else if !a.Status.Settled() {
		message = string(a.Status) + ": " + a.Message
	}
	return tell(ctx, events, watchEvent{item: i, message: message})
}

func tell(ctx context.Context, events chan<- watchEvent, e watchEvent) error {
	select {
	case events <- e:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
