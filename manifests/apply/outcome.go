package apply

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/order"
)

func (e *engine) accepted(a *answer) {
	it := &e.items[a.item]
	now := e.Clock.Now()
	it.phase, it.appliedAt, it.lastError, it.rejection = applied, now, "", ""
	it.resource, it.mapped, it.watched = a.resource, true, a.watched
	it.terminating, it.deadline, it.note = a.terminating, now.Add(e.timeout(a.item)), a.note
	e.timers.add(it.deadline, a.item)
	e.watchPods(a.item, now)
	e.tally.Applied++
	e.sched.observe(a.item, order.Applied)
	if newer(it.seen.version, a.seen.version) {
		it.seen = a.seen
	}
	e.assessed(a.item)
}

func (e *engine) refused(a *answer) {
	it := &e.items[a.item]
	now := e.Clock.Now()
	it.lastError, it.rejection = a.message, rejectionOf(a.err)
	if a.verdict.action == fallBack && !it.create && e.rules(a.item).Write == manifests.WriteApply {
		it.create, it.refusal = true, a.message
		e.Log.Info("server-side apply refused an object; using create instead", "object", e.name(a.item), "reason", a.message)
		e.delay(a.item, now)
		return
	}
	limit := it.deadline
	if a.verdict.within > 0 {
		limit = it.startedAt.Add(min(a.verdict.within, e.timeout(a.item)))
	}
	next := now.Add(backoff(it.attempts, a.verdict.after, e.Random()))
	if a.verdict.action != retry || next.After(limit) {
		e.fail(a.item, a.message)
		return
	}
	e.Log.V(1).Info("an object was refused; retrying", "object", e.name(a.item), "attempt", it.attempts, "reason", a.message)
	e.delay(a.item, next)
}

func (e *engine) delay(i int, until time.Time) {
	it := &e.items[i]
	it.phase, it.due, e.tally.changed = delayed, until, true
	e.timers.add(until, i)
}

// observed handles a watch event. The event can be older than the known state, or arrive before
// the response to the write that caused it.
func (e *engine) observed(o *observed) {
	it := &e.items[o.item]
	if !newer(it.seen.version, o.version) {
		return
	}
	if it.retired || o.Status == health.Missing && !it.terminating && !it.readyAt.IsZero() && helps(e.graph.Nodes[o.item].Object) {
		return // it has finished its work, so its deletion is expected, also by Flux or Argo CD
	}
	it.seen = o.observation
	switch {
	case it.phase != applied:
	case o.Status == health.Missing && it.terminating:
		e.Log.V(1).Info("the deletion of an object is complete; applying it again", "object", e.name(o.item))
		it.terminating = false
		e.tally.Applied--
		e.delay(o.item, e.Clock.Now())
	default:
		e.assessed(o.item)
	}
}

// assessed handles the latest health of an accepted object.
func (e *engine) assessed(i int) {
	it := &e.items[i]
	if isDefinition(e.graph.Nodes[i].Object) && it.seen.Status == health.Healthy && !it.served {
		it.seen.Assessment = health.Assessment{Status: health.Progressing, Message: unserved}
	}
	if it.seen.Follows != (manifests.ID{}) {
		it.seen.Assessment = it.seen.Following(e.leaders)
	}
	it.seen.Assessment = e.unpulled.Assess(i, it.seen.Assessment)
	e.steady(i)
	if s := it.seen.Settles; s != nil {
		e.timers.add(s.At, i)
	}
	before := e.tally.status[i]
	if it.given && it.seen.Status.Settled() {
		e.recovered(i)
	}
	e.tally.set(i, it.seen.Status)
	switch it.seen.Status {
	case health.Healthy, health.NotProvable, health.NotReported:
		it.pods = pods.Finding{}
		e.release(i)
		// A hook without its image has not done its work.
		if !helps(e.graph.Nodes[i].Object) && (it.seen.Status == health.Healthy || !e.unpulled.Has(i)) {
			e.retire(i, true)
		}
	case health.Failed:
		if !it.failed {
			it.crashed = it.seen.Crashed
			e.explain(i, e.reason(it))
		}
	default:
		// An object that was healthy before gets a new timeout.
		if before.Settled() {
			it.deadline = e.Clock.Now().Add(e.timeout(i))
			e.timers.add(it.deadline, i)
			e.watchPods(i, e.Clock.Now())
		}
	}
}

// release lets the objects continue that wait until an object is ready.
func (e *engine) release(i int) {
	if it := &e.items[i]; it.readyAt.IsZero() {
		it.readyAt = e.Clock.Now()
	}
	e.sched.observe(i, order.Ready)
}

// reason returns why an object failed. An object from an earlier run may have failed then. It
// is not applied again, because it matches the repository.
func (e *engine) reason(it *item) string {
	if e.Inherited && it.adopted {
		return it.seen.Message + "; an earlier run created it. If it failed then, delete it and retry"
	}
	return it.seen.Message
}

// unserved is the message of an established CustomResourceDefinition whose kind is not served
// yet.
const unserved = "CRD is being registered"

// fail marks an object as failed. This ends the run unless the object is optional.
func (e *engine) fail(i int, message string) {
	it := &e.items[i]
	if it.failed {
		return
	}
	it.failed, it.lastError = true, message
	e.retire(i, false)
	if it.phase != applied {
		it.phase = ended
	}
	if e.rules(i).Optional {
		if e.stopping {
			it.given = true // something else ended the run
			return
		}
		e.giveUp(i)
		return
	}
	e.stopping = true
	e.Log.Info("an object failed; no more objects are applied", "object", e.name(i), "reason", message)
}

// giveUp continues the run without an optional object. Objects that depend on it can start,
// except those that cannot exist without it.
func (e *engine) giveUp(i int) {
	it := &e.items[i]
	it.given = true
	e.tally.giveUp(i, true)
	e.Log.Info("an optional object failed; the run continues", "object", e.name(i), "reason", it.lastError)
	for _, d := range e.sched.giveUp(i) {
		e.fail(d, fmt.Sprintf("it needs %s, which is optional and failed: %s", e.graph.Nodes[i].Object.ID(), it.lastError))
	}
}

// recovered handles an optional object that became healthy after it was given up.
func (e *engine) recovered(i int) {
	it := &e.items[i]
	it.failed, it.given = false, false
	it.note = "healthy, but late: " + it.lastError
	it.lastError = ""
	e.tally.giveUp(i, false)
}

// expire handles due timers: retries and timeouts.
func (e *engine) expire(now time.Time) {
	for {
		i, ok := e.timers.pop(now)
		if !ok {
			return
		}
		switch it := &e.items[i]; {
		case it.phase == delayed && !it.due.After(now):
			it.phase = waiting
			e.sched.again(i)
		case it.phase == applied && !it.failed:
			e.overdue(i, now)
		}
	}
}

// overdue handles a due timer of an accepted object.
func (e *engine) overdue(i int, now time.Time) {
	switch it := &e.items[i]; {
	case it.settled(now):
		e.assessed(i)
	case it.done():
	case !it.deadline.After(now) && !it.steadying():
		e.explain(i, fmt.Sprintf("not healthy within %s: %s", model.Duration(e.timeout(i)), it.message()))
	case !it.suspectAt.IsZero() && !it.suspectAt.After(now):
		e.look(i, "")
		e.watchPods(i, now)
	}
}

func (e *engine) setTimer() {
	next := time.Hour
	if at, ok := e.timers.next(); ok {
		next = max(at.Sub(e.Clock.Now()), 0)
	}
	if e.Progress != nil && e.tally.changed {
		next = min(next, max(progressEvery-e.Clock.Since(e.reported), 0))
	}
	if !e.timer.Stop() {
		select {
		case <-e.timer.C():
		default:
		}
	}
	e.timer.Reset(next)
}

func (e *engine) name(i int) string {
	object := e.graph.Nodes[i].Object
	return object.Origin.Describe(object.ID().String())
}
