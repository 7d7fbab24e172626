package apply

import (
	"context"
	"fmt"
	"maps"
	"time"

	"github.com/prometheus/common/model"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/health/unpulled"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/order"
)

// tracker is the state machine of the objects. It turns answers, observations and timers into their states, and opens
// their gates. It sends no requests, but queues tasks. Only the goroutine of the engine's loop uses it.
type tracker struct {
	*target
	items   []item // one for each object
	sched   *scheduler
	timers  timers
	tally   tally
	leaders health.Leaders
	// hasPools is true after the first MachineConfigPool was seen.
	hasPools bool
	// unpulled is nil without Partial. last is true when only postponed objects are left.
	unpulled *unpulled.Set
	last     bool
	// queued are tasks that run in parallel to the writes.
	queued []task
	// checks has an entry for each check of pods in flight.
	checks   chan struct{}
	stopping bool // an object failed, so nothing more is sent
}

func newTracker(to *target, sched *scheduler) *tracker {
	t := &tracker{
		target: to, items: make([]item, len(to.objects)), sched: sched, tally: newTally(sched.graph),
		leaders: health.Leaders{}, checks: make(chan struct{}, checksAtOnce),
	}
	for i := range t.items {
		t.items[i].seen.Status = health.Missing
	}
	if t.Partial && !t.Simulated {
		t.unpulled = unpulled.New(t.objects)
	}
	return t
}

// start takes over the adopted objects and opens their gates.
func (t *tracker) start(ctx context.Context, w *watcher) {
	now := t.Clock.Now()
	for i := range t.items {
		it := &t.items[i]
		object := t.objects[i]
		switch {
		case it.adopted:
			it.phase, it.startedAt, it.deadline = applied, it.appliedAt, now.Add(t.timeout(i))
			t.timers.add(it.deadline, i)
		case it.recorded:
			it.phase, it.adopted, it.retired = applied, true, true
			it.seen.Assessment = health.Assessment{Status: health.Healthy, Message: "already finished and deleted"}
		default:
			continue
		}
		t.sched.take(i)
		t.tally.Applied++
		t.sched.observe(i, order.Applied)
		if it.retired {
			t.assessed(i)
			continue
		}
		it.watched = t.needsWatch(object, it.resource)
		if it.watched {
			it.seen.Assessment = health.Assessment{Status: health.Progressing, Message: "already applied; reading its status"}
			w.open(ctx, it.resource)
			t.watchPods(i, now)
		} else {
			it.seen.Assessment = t.assessUnwatched(object, it.resource)
		}
		t.assessed(i)
	}
}

func (t *tracker) timeout(i int) time.Duration {
	if own := t.rules(i).Timeout; own > 0 {
		return own
	}
	if t.hasPools && reboots(t.objects[i]) {
		return max(t.Timeout, rebootTimeout)
	}
	return t.Timeout
}

func (t *tracker) accepted(a *answer) {
	it := &t.items[a.item]
	now := t.Clock.Now()
	it.phase, it.appliedAt, it.lastError, it.rejection = applied, now, "", ""
	it.resource, it.mapped, it.watched = a.resource, true, a.watched
	it.terminating, it.deadline, it.note = a.terminating, now.Add(t.timeout(a.item)), a.note
	t.timers.add(it.deadline, a.item)
	t.watchPods(a.item, now)
	t.tally.Applied++
	t.sched.observe(a.item, order.Applied)
	if newer(it.seen.version, a.seen.version) {
		it.seen = a.seen
	}
	t.assessed(a.item)
}

func (t *tracker) refused(a *answer) {
	it := &t.items[a.item]
	now := t.Clock.Now()
	it.lastError, it.rejection = a.message, rejectionOf(a.err)
	if a.verdict.action == fallBack && !it.create && t.rules(a.item).Write == manifests.WriteApply {
		it.create, it.refusal = true, a.message
		t.Log.Info("server-side apply refused an object; using create instead", "object", t.name(a.item), "reason", a.message)
		t.delay(a.item, now)
		return
	}
	limit := it.deadline
	if a.verdict.within > 0 {
		limit = it.startedAt.Add(min(a.verdict.within, t.timeout(a.item)))
	}
	next := now.Add(backoff(it.attempts, a.verdict.after, t.Random()))
	if a.verdict.action != retry || next.After(limit) {
		t.fail(a.item, a.message)
		return
	}
	t.Log.V(1).Info("an object was refused; retrying", "object", t.name(a.item), "attempt", it.attempts, "reason", a.message)
	t.delay(a.item, next)
}

func (t *tracker) delay(i int, until time.Time) {
	it := &t.items[i]
	it.phase, it.due, t.tally.changed = delayed, until, true
	t.timers.add(until, i)
}

// observed handles a watch event. The event can be older than the known state, or arrive before
// the response to the write that caused it.
func (t *tracker) observed(o *observed) {
	it := &t.items[o.item]
	if !newer(it.seen.version, o.version) {
		return
	}
	goneAfterReady := o.Status == health.Missing && !it.terminating && !it.readyAt.IsZero()
	if it.retired || goneAfterReady && supportsHook(t.objects[o.item]) {
		return // it has finished its work, so its deletion is expected, also by Flux or Argo CD
	}
	it.seen = o.observation
	switch {
	case it.phase != applied:
	case o.Status == health.Missing && it.terminating:
		t.Log.V(1).Info("the deletion of an object is complete; applying it again", "object", t.name(o.item))
		it.terminating = false
		t.tally.Applied--
		t.delay(o.item, t.Clock.Now())
	default:
		t.assessed(o.item)
	}
}

// assessed handles the latest health of an accepted object.
func (t *tracker) assessed(i int) {
	it := &t.items[i]
	if isDefinition(t.objects[i]) && it.seen.Status == health.Healthy && !it.served {
		it.seen.Assessment = health.Assessment{Status: health.Progressing, Message: unserved}
	}
	if it.seen.Follows != (manifests.ID{}) {
		it.seen.Assessment = it.seen.Following(t.leaders)
	}
	it.seen.Assessment = t.unpulled.Assess(i, it.seen.Assessment)
	t.steady(i)
	if s := it.seen.Settles; s != nil {
		t.timers.add(s.At, i)
	}
	before := t.tally.status[i]
	if it.given && it.seen.Status.Settled() { // an optional object became healthy after it was given up
		it.failed, it.given = false, false
		it.note = "healthy, but late: " + it.lastError
		it.lastError = ""
		t.tally.giveUp(i, false)
	}
	t.tally.set(i, it.seen.Status)
	switch it.seen.Status {
	case health.Healthy, health.NotProvable, health.NotReported:
		it.pods = pods.Finding{}
		t.release(i)
		// A hook without its image has not done its work.
		if !supportsHook(t.objects[i]) && (it.seen.Status == health.Healthy || !t.unpulled.Has(i)) {
			t.retire(i, true)
		}
	case health.Failed:
		if !it.failed {
			it.crashed = it.seen.Crashed
			t.explain(i, t.reason(it))
		}
	default:
		// An object that was healthy before gets a new timeout.
		if before.Settled() {
			it.deadline = t.Clock.Now().Add(t.timeout(i))
			t.timers.add(it.deadline, i)
			t.watchPods(i, t.Clock.Now())
		}
	}
}

// release lets the objects continue that wait until an object is ready.
func (t *tracker) release(i int) {
	if it := &t.items[i]; it.readyAt.IsZero() {
		it.readyAt = t.Clock.Now()
	}
	t.sched.observe(i, order.Ready)
}

// reason returns why an object failed. An object from an earlier run may have failed then. It
// is not applied again, because it matches the repository.
func (t *tracker) reason(it *item) string {
	if t.Inherited && it.adopted {
		return it.seen.Message + "; an earlier run created it. If it failed then, delete it and retry"
	}
	return it.seen.Message
}

// fail marks an object as failed. This ends the run unless the object is optional.
func (t *tracker) fail(i int, message string) {
	it := &t.items[i]
	if it.failed {
		return
	}
	it.failed, it.lastError = true, message
	t.retire(i, false)
	if it.phase != applied {
		it.phase = ended
	}
	if t.rules(i).Optional {
		if t.stopping {
			it.given = true // something else ended the run
			return
		}
		t.giveUp(i)
		return
	}
	t.stopping = true
	t.Log.Info("an object failed; no more objects are applied", "object", t.name(i), "reason", message)
}

// giveUp continues the run without an optional object. Objects that depend on it can start,
// except those that cannot exist without it.
func (t *tracker) giveUp(i int) {
	it := &t.items[i]
	it.given = true
	t.tally.giveUp(i, true)
	t.Log.Info("an optional object failed; the run continues", "object", t.name(i), "reason", it.lastError)
	for _, d := range t.sched.giveUp(i) {
		t.fail(d, fmt.Sprintf("it needs %s, which is optional and failed: %s", t.objects[i].ID(), it.lastError))
	}
}

// expire handles due timers: retries and timeouts.
func (t *tracker) expire(now time.Time) {
	for {
		i, ok := t.timers.pop(now)
		if !ok {
			return
		}
		switch it := &t.items[i]; {
		case it.phase == delayed && !it.due.After(now):
			it.phase = waiting
			t.sched.again(i)
		case it.phase == applied && !it.failed:
			t.overdue(i, now)
		}
	}
}

// overdue handles a due timer of an accepted object.
func (t *tracker) overdue(i int, now time.Time) {
	switch it := &t.items[i]; {
	case it.settled(now):
		t.assessed(i)
	case it.done():
	case !it.deadline.After(now) && !it.steadying():
		t.explain(i, fmt.Sprintf("not healthy within %s: %s", model.Duration(t.timeout(i)), it.message()))
	case !it.suspectAt.IsZero() && !it.suspectAt.After(now):
		t.look(i, "")
		t.watchPods(i, now)
	}
}

// follow records a change and assesses the followers again. The two watches are independent, so
// either event can arrive first.
func (t *tracker) follow(f *followed) {
	maps.DeleteFunc(t.leaders, func(id manifests.ID, _ health.Leader) bool {
		return id == f.deleted || f.whole && id.GroupKind() == f.kind
	})
	maps.Copy(t.leaders, f.leaders)
	if !t.hasPools && f.kind == openshift.MachineConfigPool && len(f.leaders) > 0 {
		t.allowReboots()
	}
	for i := range t.items {
		if it := &t.items[i]; it.seen.Follows.GroupKind() == f.kind && it.phase == applied && !it.retired {
			t.assessed(i)
		}
	}
}

// allowReboots extends the timeout of the objects that reboot nodes. A cluster without pools, such
// as one with a hosted control plane, never rolls them out, so they keep the normal timeout there.
func (t *tracker) allowReboots() {
	t.hasPools = true
	for i := range t.items {
		if it := &t.items[i]; it.phase == applied && reboots(t.objects[i]) {
			it.deadline = t.Clock.Now().Add(t.timeout(i))
			t.timers.add(it.deadline, i)
		}
	}
}

// postpone reports whether an object is applied last: a webhook or an APIService whose backend is simulated or
// lacks its image would make the API server refuse other objects. All others keep the order of a real cluster.
func (t *tracker) postpone(i int) bool {
	it := &t.items[i]
	unanswered := t.unpulled.Blocks(i) || t.Simulated && callsBackend(t.objects[i])
	if t.last || it.attempts > 0 || !unanswered {
		return false
	}
	it.postponed = true
	t.tally.set(i, health.NotProvable)
	t.sched.observe(i, order.Applied)
	t.sched.observe(i, order.Ready)
	return true
}

func callsBackend(object manifests.Object) bool {
	kind := object.GroupKind()
	return kind == index.MutatingWebhooks || kind == index.ValidatingWebhooks || kind == index.APIService
}

// queuePostponed queues the postponed objects after all others are done. It reports whether there
// are any.
func (t *tracker) queuePostponed() (found bool) {
	for i := range t.items {
		if it := &t.items[i]; it.postponed && !t.stopping {
			it.postponed, t.last, found = false, true, true
			t.tally.set(i, health.Missing)
			t.sched.again(i)
		}
	}
	return found
}

// retire records that a hook or Job has run, and deletes it if its rules say so.
func (t *tracker) retire(i int, succeeded bool) {
	it := &t.items[i]
	object := t.objects[i]
	if it.retired || !once(object) || it.phase != applied {
		return
	}
	it.retired = true
	r := retirement{target: t.target, item: i, resource: it.resource, uid: it.seen.uid, record: succeeded && !it.recorded && works(object)}
	if hook := t.rules(i).Hook; hook != nil {
		r.remove = succeeded && hook.DeleteSucceeded || !succeeded && hook.DeleteFailed
	}
	if r.record || r.remove {
		t.queued = append(t.queued, task{item: i, do: func(ctx context.Context) event {
			return event{retired: &retired{item: i, err: r.recordAndDelete(ctx)}}
		}})
	}
}

// sweep retires the objects that supported hooks, after everything else is done. It reports
// whether there is anything to wait for.
func (t *tracker) sweep() bool {
	if t.stopping {
		return false // a failed hook needs them when it runs again
	}
	for i := range t.items {
		if supportsHook(t.objects[i]) {
			t.retire(i, true)
		}
	}
	return len(t.queued) > 0
}

func (t *tracker) retiredNow(r *retired) {
	if r.err == nil {
		return
	}
	t.Log.Info("cannot record or delete a finished object", "object", t.name(r.item), "reason", r.err.Error())
	it := &t.items[r.item]
	it.note = r.err.Error()
	if it.explaining { // the check of its pods failed
		it.explaining = false
		t.fail(r.item, it.note)
	}
}

// approved records the result of an attempt, for the progress and the report.
func (t *tracker) approved(a *approval) {
	it := &t.items[a.item]
	if a.given {
		it.note = "Refloat approved InstallPlan " + a.plan
	}
	if a.plan == it.approval.plan {
		it.approval, t.tally.changed = *a, true
	}
}

func (t *tracker) probed(p *probed) {
	it := &t.items[p.item]
	it.probing = false
	if !p.served || it.phase != applied {
		return
	}
	it.served = true
	t.sched.observe(p.item, order.Served)
	if it.seen.Message == unserved {
		it.seen.Assessment = health.Assessment{Status: health.Healthy}
		t.assessed(p.item)
	}
}

// unserved is the message of an established CustomResourceDefinition whose kind is not served
// yet.
const unserved = "CRD is being registered"
