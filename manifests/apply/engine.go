package apply

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"golang.org/x/sync/singleflight"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/unpulled"
	"github.com/refloat-dev/refloat/manifests/order"
)

// engine runs the parts together. Only the goroutine of loop accesses its state. All others
// send events.
type engine struct {
	Options
	graph   *order.Graph
	client  *cluster.Client
	kinds   *cluster.Kinds
	sched   *scheduler
	limiter *limiter
	watcher *watcher
	classes *cluster.StorageClasses
	refresh singleflight.Group
	// checks has an entry for each check of pods in flight.
	checks chan struct{}
	// unpulled is nil without Partial. last is true when only postponed objects are left.
	unpulled *unpulled.Set
	last     bool
	// holding has the objects that are not released yet. released is nil if there are none.
	holding  map[manifests.ID]bool
	released <-chan manifests.ID

	items    []item // one for each object: Graph.Nodes[:Len()]
	index    map[manifests.ID]int
	leaders  health.Leaders
	events   chan event
	timers   timers
	timer    clock.Timer
	inFlight int
	probes   int
	// queued are tasks that run in parallel to the writes. underway counts the running ones.
	queued   []task
	underway int
	stopping bool // an object failed, so nothing more is sent
	tally    tally
	reported time.Time
	broken   error
	// hasPools is true after the first MachineConfigPool was seen.
	hasPools bool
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
	e := &engine{
		Options: o,
		graph:   g,
		client:  client,
		kinds:   &cluster.Kinds{},
		sched:   sched,
		limiter: newLimiter(o.Concurrency),
		items:   make([]item, g.Len()),
		index:   make(map[manifests.ID]int, g.Len()),
		events:  make(chan event, eventBuffer),
		classes: &cluster.StorageClasses{},
		checks:  make(chan struct{}, checksAtOnce),
	}
	e.leaders = health.Leaders{}
	for i := range e.items {
		e.items[i].seen.Assessment = health.Assessment{Status: health.Missing}
		switch object := g.Nodes[i].Object; {
		case isDefinition(object):
			e.kinds.Announce(object.Unstructured)
		case object.ID().GroupKind() == cluster.StorageClassKind.GroupKind():
			e.classes.Learn(object.Unstructured)
		}
	}
	objects := make([]manifests.Object, len(e.items))
	for i := range e.items {
		objects[i] = g.Nodes[i].Object
		e.index[e.kinds.LiveID(objects[i])] = i
	}
	if o.Partial && !o.Simulated {
		e.unpulled = unpulled.New(objects)
	}
	if o.Hold != nil {
		e.holding, e.released = maps.Clone(o.Hold.Objects), o.Hold.Released
	}
	e.tally = newTally(g)
	return e, nil
}

// run returns nil when all objects are healthy or not provable.
func (e *engine) run(ctx context.Context) error {
	// The Kubernetes libraries take their logger from the context.
	ctx, cancel := context.WithCancel(klog.NewContext(ctx, e.Log.V(1)))
	e.watcher = newWatcher(e)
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
	e.start(ctx)
	err := e.loop(ctx)
	e.report(true)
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
	return e.adopt(ctx)
}

// loop sends objects and handles events until all objects are done.
func (e *engine) loop(ctx context.Context) error {
	for {
		e.send(ctx)
		e.beside(ctx)
		if e.broken != nil {
			e.settle() // wait for the responses, so that the next run finds the objects
			return e.broken
		}
		if e.over() {
			if e.sweep() || e.queuePostponed() {
				continue
			}
			return e.verdict()
		}
		e.report(false)
		e.setTimer()
		select {
		case ev := <-e.events:
			e.handle(ctx, ev)
			e.drain(ctx)
		case id, one := <-e.released:
			e.queueHeld(id, one)
		case <-e.timer.C():
			e.expire(e.Clock.Now())
		case <-ctx.Done():
			e.stopping = true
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
				e.accepted(ev.answer)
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

func (e *engine) beside(ctx context.Context) {
	for _, t := range e.queued {
		e.underway++
		go func() { e.events <- e.perform(ctx, t) }()
	}
	e.queued = nil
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
	if e.stopping && e.inFlight > 0 || !e.stopping && !e.tally.complete() {
		return false
	}
	return e.underway <= e.needless()
}

func (e *engine) verdict() error {
	failed := &Error{}
	for i := range e.items {
		switch it := &e.items[i]; {
		case it.failed && !it.given:
			failed.Failed = append(failed.Failed, e.resultOf(i))
		case it.attempts == 0 && it.phase == waiting:
			failed.Skipped++
		}
	}
	if len(failed.Failed) == 0 {
		return nil
	}
	return failed
}

// send sends objects until the limit is reached.
func (e *engine) send(ctx context.Context) {
	for !e.stopping && e.limiter.allows(e.inFlight) {
		i, ok := e.sched.next()
		if !ok {
			return
		}
		if e.hold(i) || e.postpone(i) {
			continue
		}
		it := &e.items[i]
		if it.attempts == 0 {
			it.startedAt = e.Clock.Now()
			it.deadline = it.startedAt.Add(e.timeout(i))
		}
		it.attempts++
		it.phase = inFlight
		e.inFlight++
		e.ready(ctx, it, i)
		j := job{item: i, resource: it.resource, mapped: it.mapped, watched: it.watched, create: it.create}
		go func() { e.events <- event{answer: e.attempt(ctx, j)} }()
	}
}

// ready maps the kind of an object to a resource and opens its watch. It must run before the
// first write, so that no event is missed.
func (e *engine) ready(ctx context.Context, it *item, i int) {
	if it.mapped {
		return
	}
	object := e.graph.Nodes[i].Object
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
			e.accepted(ev.answer)
		case apierrors.IsUnauthorized(ev.answer.err):
			e.broken, e.stopping = loggedOut(ev.answer.err), true
		default:
			e.refused(ev.answer)
		}
		e.probe(ctx, ev.answer.item)
		e.approve(ctx, ev.answer.item)
	case ev.observed != nil:
		e.observed(ev.observed)
		e.probe(ctx, ev.observed.item)
		e.approve(ctx, ev.observed.item)
	case ev.followed != nil:
		e.follow(ev.followed)
	case ev.approval != nil:
		e.approved(ev.approval)
	case ev.probed != nil:
		e.probes--
		e.probed(ev.probed)
	case ev.explained != nil:
		e.underway--
		e.explainedNow(ev.explained)
	case ev.retired != nil:
		e.underway--
		e.retiredNow(ev.retired)
	case ev.broken != nil:
		e.broken, e.stopping = ev.broken, true
	}
}
