package apply

import (
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/order"
)

// postpone reports whether an object is applied last, as on a simulated cluster: a webhook or an
// APIService whose backend lacks its image would make the API server refuse other objects.
func (e *engine) postpone(i int) bool {
	it := &e.items[i]
	if e.last || it.attempts > 0 || !e.unpulled.Blocks(i) {
		return false
	}
	it.postponed = true
	e.tally.set(i, health.NotProvable)
	e.sched.observe(i, order.Applied)
	e.sched.observe(i, order.Ready)
	return true
}

// queuePostponed queues the postponed objects after all others are done. It reports whether there
// are any.
func (e *engine) queuePostponed() (found bool) {
	for i := range e.items {
		if it := &e.items[i]; it.postponed && !e.stopping {
			it.postponed, e.last, found = false, true, true
			e.tally.set(i, health.Missing)
			e.sched.again(i)
		}
	}
	return found
}
