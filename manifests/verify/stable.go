package verify

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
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

// stabilityWatch watches whether the rendered objects stay healthy.
type stabilityWatch struct {
	*target
	events chan watchEvent
	// observing keeps a watch from reporting an older health of an object after another watch.
	observing sync.Mutex
}

// settle waits until all rendered objects have been healthy for StableFor. It watches all kinds
// whose health can change. If the time limit is reached, it returns findings about the objects
// that became unhealthy.
func (s *stabilityWatch) settle(ctx context.Context) ([]Finding, error) {
	watched := s.watchable(s.canFall)
	sources := manifests.Lines(watched)
	ctx, cancel := context.WithCancel(ctx)
	group, inner := errgroup.WithContext(ctx)
	defer func() {
		cancel()
		_ = group.Wait() // the errors are caused by the canceled context
	}()
	for _, r := range watched {
		s.spawn(group, func() error { return s.look(inner, r) })
	}
	return s.awaitStable(inner, newStabilityCheck(s.StableFor, sources))
}

func (s *stabilityWatch) awaitStable(ctx context.Context, w *stabilityCheck) ([]Finding, error) {
	started := s.Clock.Now()
	until := started.Add(stabilityTimeout(s.StableFor))
	w.begin(started)
	for {
		now := s.Clock.Now()
		next := until.Sub(now)
		if left, running := w.left(now); running {
			if left <= 0 {
				return nil, nil
			}
			next = min(next, left)
		}
		if next <= 0 {
			return s.unstable(w), nil
		}
		s.tellWait(w, started, until)
		timer := s.Clock.NewTimer(next)
		select {
		case e := <-s.events:
			if e.item < 0 {
				w.observed(e.source, e.whole, s.Clock.Now())
			} else {
				w.sick(e.item, e.message, s.Clock.Now())
			}
		case <-timer.C():
		case <-ctx.Done():
			timer.Stop()
			return nil, context.Cause(ctx)
		}
		timer.Stop()
	}
}

func (s *stabilityWatch) tellWait(w *stabilityCheck, started, until time.Time) {
	if s.Tell == nil {
		return
	}
	what := fmt.Sprintf("%d objects to stay healthy for %s", len(s.objects)-len(s.unsought), text.Duration(s.StableFor))
	since := w.since
	for _, item := range w.culprits() {
		if message, ill := w.ill[item]; ill {
			what += fmt.Sprintf("; %s is not: %s", s.objects[item].ID(), message)
			break
		}
	}
	if since.IsZero() {
		since = started
	}
	s.Tell(Wait{For: what, Since: since, Until: until})
}

// unstable returns findings about the objects that became unhealthy.
func (s *stabilityWatch) unstable(w *stabilityCheck) []Finding {
	var out []Finding
	for _, item := range w.culprits() {
		if len(out) == maxDifferences {
			break
		}
		out = append(out, s.finding(item, w.says(item)))
	}
	if len(out) == 0 {
		out = append(out, s.finding(0, fmt.Sprintf("cannot watch whether the objects stay healthy for %s", text.Duration(s.StableFor))))
	}
	return out
}

// watchable returns the resources of the rendered objects that matter.
func (s *stabilityWatch) watchable(matters func(manifests.Object, cluster.Resource) bool) []cluster.Resource {
	var out []cluster.Resource
	added := map[string]bool{}
	for _, o := range s.objects {
		r, ok := s.kinds.Lookup(o.GroupVersionKind())
		if rule, _ := unsought(o); rule != "" || !ok || !r.Listable || !r.Watchable || added[r.String()] || !matters(o, r) {
			continue
		}
		added[r.String()] = true
		out = append(out, r)
		if leader, follows := s.leaderResource(o); follows && !added[leader.String()] {
			added[leader.String()] = true
			out = append(out, leader)
		}
	}
	return out
}

// canFall reports whether an existing object can be unhealthy. The final comparison checks whether the others still exist.
func (s *stabilityWatch) canFall(o manifests.Object, r cluster.Resource) bool {
	ownKind := builtin.Lookup(r.GroupVersionKind().GroupKind()) == nil
	if ownKind && r.StatusSubresource && !s.Simulated {
		return true
	}
	switch s.assessment(o, &unstructured.Unstructured{Object: cluster.Desired(o.Unstructured, r)}).Status {
	case health.Healthy:
		return false
	case health.NotProvable:
		return !ownKind
	}
	return true
}

// look lists and watches a resource until ctx ends. When the watch ends, it starts again with a
// list.
func (s *stabilityWatch) look(ctx context.Context, r cluster.Resource) error {
	for failures := 0; ctx.Err() == nil; failures++ {
		version, err := s.client.List(ctx, r, func(u *unstructured.Unstructured) error {
			return s.observe(ctx, u, false)
		})
		if err == nil {
			err = s.tell(ctx, watchEvent{source: r.String(), whole: true, item: -1})
		}
		if err == nil {
			failures = 0
			err = s.client.Follow(ctx, r, version, func(u *unstructured.Unstructured, deleted bool) error {
				return s.observe(ctx, u, deleted)
			}, s.fault)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if errors.Is(err, errInternal) {
			return err
		}
		s.Log.V(1).Info("a watch ended; restarting it", "resource", r.String(), "error", fmt.Sprint(err))
		if err := s.tell(ctx, watchEvent{source: r.String(), item: -1}); err != nil {
			return err
		}
		select {
		case <-s.Clock.After(100 * time.Millisecond << min(failures, 7)):
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}

// observe reports the health of a live object, and of the objects that follow it.
func (s *stabilityWatch) observe(ctx context.Context, u *unstructured.Unstructured, deleted bool) error {
	if err := s.observeFollowers(ctx, u, deleted); err != nil {
		return err
	}
	s.observing.Lock()
	defer s.observing.Unlock()
	return s.observeRendered(ctx, u, deleted)
}

// observeRendered reports the health of a live object if it was rendered and its health is not ignored.
func (s *stabilityWatch) observeRendered(
	ctx context.Context,
	u *unstructured.Unstructured,
	deleted bool,
	changed ...health.Leader,
) error {
	i, ours := s.index[manifests.IDOf(u)]
	if !ours {
		return nil
	}
	o := s.objects[i]
	if rule, _ := unsought(o); rule != "" || excused(o) != "" {
		return nil
	}
	message := ""
	if deleted {
		if rule, _ := mayBeGone(o); rule == "" {
			message = "it was deleted"
		}
	} else if a, err := s.healthOf(ctx, i, u, changed...); err != nil {
		return err
	} else if !a.Status.Settled() {
		message = string(a.Status) + ": " + a.Message
	}
	return s.tell(ctx, watchEvent{item: i, message: message})
}

func (s *stabilityWatch) tell(ctx context.Context, e watchEvent) error {
	select {
	case s.events <- e:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// observeFollowers reports the health of the objects that follow an object. They do not change
// when it does. It uses the state in the event, so that it also notices a short failure.
func (s *stabilityWatch) observeFollowers(ctx context.Context, u *unstructured.Unstructured, deleted bool) error {
	leader, ok := health.LeaderOf(u, health.Environment{Simulated: s.Simulated})
	if !ok {
		return nil
	}
	changed := []health.Leader{leader}
	if deleted {
		changed = nil
	}
	for _, o := range s.objects {
		gvk, _ := health.LeaderKind(o.GroupKind())
		if gvk.GroupKind() != leader.ID.GroupKind() || leader.ID.Namespace != "" && leader.ID.Namespace != o.GetNamespace() {
			continue
		}
		if err := s.observeAgain(ctx, o, changed); err != nil {
			return err
		}
	}
	return nil
}

func (s *stabilityWatch) observeAgain(ctx context.Context, o manifests.Object, changed []health.Leader) error {
	r, served := s.kinds.Lookup(o.GroupVersionKind())
	if !served {
		return nil
	}
	s.observing.Lock()
	defer s.observing.Unlock()
	live, err := s.client.Get(ctx, r, o.GetNamespace(), o.GetName())
	switch {
	case apierrors.IsNotFound(err): // its own watch reports that
		return nil
	case err != nil:
		return fmt.Errorf("read %s: %w", o.ID(), err)
	}
	return s.observeRendered(ctx, live, false, changed...)
}
