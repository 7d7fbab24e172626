package apply

import "github.com/refloat-dev/refloat/manifests"

// Hold keeps objects from being sent until work outside of the run has ended. Their time limits start after that.
type Hold struct {
	Objects map[manifests.ID]bool
	// Released yields each object that may be sent early, and is closed when all may. If the work fails, the
	// caller has to end the run.
	Released <-chan manifests.ID
	// Reason completes a sentence that starts with a held object.
	Reason string
}

// hold reports whether an object has to wait for its release.
func (e *engine) hold(i int) bool {
	e.tracker.items[i].held = e.holding[e.objects[i].ID()]
	return e.tracker.items[i].held
}

// queueHeld queues one held object, or all.
func (e *engine) queueHeld(id manifests.ID, one bool) {
	if delete(e.holding, id); !one {
		e.holding, e.released = nil, nil
	}
	for i := range e.tracker.items {
		if e.tracker.items[i].held && !e.hold(i) {
			e.tracker.sched.again(i)
		}
	}
}
