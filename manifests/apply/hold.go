package apply

import (
	"github.com/refloat-dev/refloat/manifests"
)

// Hold keeps objects from being sent until work outside of the run has ended. Their time limits start after that.
type Hold struct {
	Objects map[manifests.ID]bool
	// Released is closed when they may be sent. If the work fails, the caller has to end the run.
	Released <-chan struct{}
	// Reason completes a sentence that starts with a held object.
	Reason string
}

// hold reports whether an object has to wait for the release.
func (e *engine) hold(i int) bool {
	e.items[i].held = e.released != nil && e.Hold.Objects[e.graph.Nodes[i].Object.ID()]
	return e.items[i].held
}

// queueHeld queues the held objects.
func (e *engine) queueHeld() {
	e.released = nil
	for i := range e.items {
		if it := &e.items[i]; it.held {
			it.held = false
			e.sched.again(i)
		}
	}
}
