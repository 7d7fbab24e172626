package apply

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/order"
)

// engine runs the parts together. Only the goroutine of loop accesses its state. All others
// send events.
type engine struct {
	*target
	tracker  *tracker
	reporter *reporter
	writer   *writer
	watcher  *watcher
	limiter  *limiter

	// holding has the objects that are not released yet. released is nil if there are none.
	holding  map[manifests.ID]bool
	released <-chan manifests.ID

	events chan event
	timer  clock.Timer
	// These count the writes, probes and tasks that have yet to send their event.
	inFlight, probes, underway int
	broken                     error
}

// event is a result from another goroutine. Exactly one field is set.
type event struct {
	answer    *answer
	observed  *observed
	followed  *followed
	approval  *approval
	probed    *probed
	explained *explained
	retired   *retired
	// broken ends the run, because a part of it stopped working.
	broken error
}

// observed is the health of a live object that a watch reported.
type observed struct {
	item int
	observation
}

// eventBuffer lets watches and writers continue while the loop is busy.
const eventBuffer = 256

func newEngine(g *order.Graph, o Options, client *cluster.Client) (*engine, error) {
	sched, err := newScheduler(g)
	if err != nil {
		return nil, err
	}
	t := newTarget(g, o, client)
	e := &engine{target: t, tracker: newTracker(t, sched), limiter: newLimiter(o.Concurrency), events: make(chan event, eventBuffer)}
	e.reporter = &reporter{graph: g, run: e.tracker}
	e.watcher = newWatcher(t, e.events)
	e.writer = &writer{target: t, watcher: e.watcher}
	if o.Hold != nil {
		e.holding, e.released = maps.Clone(o.Hold.Objects), o.Hold.Released
	}
	return e, nil
}

// run returns nil when all objects are healthy or not provable.
func (e *engine) run(ctx context.Context) error {
	// The Kubernetes libraries take their logger from the context.
	ctx, cancel := context.WithCancel(klog.NewContext(ctx, e.Log.V(1)))
	// All goroutines end before run returns.
	defer func() {
		cancel()
		e.settle()
		e.watcher.wait()
	}()
	if err := e.prepare(ctx); err != nil {
		return err
	}
	if e.Guard != nil {
		if err := e.Guard(ctx); err != nil {
			return fmt.Errorf("nothing was applied, because the cluster's identity is not confirmed: %w", err)
		}
	}
	e.timer = e.Clock.NewTimer(time.Hour)
	defer e.timer.Stop()
	e.tracker.start(ctx, e.watcher)
	err := e.loop(ctx)
	e.reporter.report(true)
	return err
}

// prepare reads the kinds of the cluster and finds the objects that were applied before.
func (e *engine) prepare(ctx context.Context) error {
	var partial *cluster.PartialError
	if err := e.client.Discover(ctx, e.kinds); errors.As(err, &partial) {
		e.Log.Info("some kinds could not be discovered; only their objects wait", "detail", partial.Error())
	} else if err != nil {
		return err
	}
	return (&adopter{e.target, e.tracker.items, e.watcher}).adopt(ctx)
}

// loop sends objects and handles events until all objects are done.
func (e *engine) loop(ctx context.Context) error {
	for {
		e.send(ctx)
		e.startTasks(ctx)
		if e.broken != nil {
			e.settle() // wait for the responses, so that the next run finds the objects
			return e.broken
		}
		if e.over() {
			if e.tracker.sweep() || e.tracker.queuePostponed() {
				continue
			}
			return e.reporter.verdict()
		}
		e.reporter.report(false)
		e.setTimer()
		select {
		case ev := <-e.events:
			e.handle(ctx, ev)
			e.drain(ctx)
		case id, one := <-e.released:
			e.queueHeld(id, one)
		case <-e.timer.C():
			e.tracker.expire(e.Clock.Now())
		case <-ctx.Done():
			e.tracker.stopping = true
			return fmt.Errorf("applying was interrupted: %w", context.Cause(ctx))
		}
	}
}

// drain handles all events that have already arrived, so that a burst needs only one round.
func (e *engine) drain(ctx context.Context) {
	for range eventBuffer {
		select {
		case ev := <-e.events:
			e.handle(ctx, ev)
		default:
			return
		}
	}
}

// settle waits for the requests that were canceled and records their results.
func (e *engine) settle() {
	for e.inFlight > 0 || e.probes > 0 || e.underway > 0 {
		ev := <-e.events
		switch {
		case ev.answer != nil:
			e.inFlight--
			if ev.answer.err == nil {
				e.tracker.accepted(ev.answer)
			}
		case ev.probed != nil:
			e.probes--
		case ev.explained != nil, ev.retired != nil:
			e.underway--
		}
	}
}

// task is work on an object that runs in parallel to the writes.
type task struct {
	item int
	do   func(context.Context) event
}

func (e *engine) startTasks(ctx context.Context) {
	for _, t := range e.tracker.queued {
		e.underway++
		go func() { e.events <- e.perform(ctx, t) }()
	}
	e.tracker.queued = nil
}

func (e *engine) perform(ctx context.Context, t task) (ev event) {
	defer func() {
		if p := recover(); p != nil {
			ev = event{retired: &retired{item: t.item, err: e.fault(p)}}
		}
	}()
	return t.do(ctx)
}

func (e *engine) over() bool {
	done := e.tracker.tally.complete()
	if e.tracker.stopping {
		done = e.inFlight == 0
	}
	return done && e.underway <= e.tracker.needless()
}

// send sends objects until the limit is reached.
func (e *engine) send(ctx context.Context) {
	for !e.tracker.stopping && e.limiter.allows(e.inFlight) {
		i, ok := e.tracker.sched.next()
		if !ok {
			return
		}
		if e.hold(i) || e.tracker.postpone(i) {
			continue
		}
		it := &e.tracker.items[i]
		if it.attempts == 0 {
			it.startedAt = e.Clock.Now()
			it.deadline = it.startedAt.Add(e.tracker.timeout(i))
		}
		it.attempts++
		it.phase = inFlight
		e.inFlight++
		e.ready(ctx, it, i)
		j := job{item: i, resource: it.resource, mapped: it.mapped, watched: it.watched, create: it.create}
		go func() { e.events <- event{answer: e.writer.attempt(ctx, j)} }()
	}
}

// ready maps the kind of an object to a resource and opens its watch. It must run before the
// first write, so that no event is missed.
func (e *engine) ready(ctx context.Context, it *item, i int) {
	if it.mapped {
		return
	}
	object := e.objects[i]
	if it.resource, it.mapped = e.kinds.Lookup(object.GroupVersionKind()); !it.mapped {
		return
	}
	it.watched = e.needsWatch(object, it.resource)
	if it.watched {
		e.watcher.open(ctx, it.resource)
	}
}

func (e *engine) handle(ctx context.Context, ev event) {
	switch {
	case ev.answer != nil:
		e.inFlight--
		e.limiter.answered(ev.answer.latency, ev.answer.verdict.overloaded)
		switch {
		case ev.answer.err == nil:
			e.tracker.accepted(ev.answer)
		case apierrors.IsUnauthorized(ev.answer.err):
			e.broken, e.tracker.stopping = loggedOut(ev.answer.err), true
		default:
			e.tracker.refused(ev.answer)
		}
		e.probe(ctx, ev.answer.item)
		e.approve(ctx, ev.answer.item)
	case ev.observed != nil:
		e.tracker.observed(ev.observed)
		e.probe(ctx, ev.observed.item)
		e.approve(ctx, ev.observed.item)
	case ev.followed != nil:
		e.tracker.follow(ev.followed)
	case ev.approval != nil:
		e.tracker.approved(ev.approval)
	case ev.probed != nil:
		e.probes--
		e.tracker.probed(ev.probed)
	case ev.explained != nil:
		e.underway--
		e.tracker.explainedNow(ev.explained)
	case ev.retired != nil:
		e.underway--
		e.tracker.retiredNow(ev.retired)
	case ev.broken != nil:
		e.broken, e.tracker.stopping = ev.broken, true
	}
}

func (e *engine) setTimer() {
	next := time.Hour
	if at, ok := e.tracker.timers.next(); ok {
		next = max(at.Sub(e.Clock.Now()), 0)
	}
	if e.Progress != nil && e.tracker.tally.changed {
		next = min(next, max(progressEvery-e.Clock.Since(e.reporter.reported), 0))
	}
	if !e.timer.Stop() {
		select {
		case <-e.timer.C():
		default:
		}
	}
	e.timer.Reset(next)
}
