package auditlog

import (
	"encoding/json"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// budgetsAreKept compares each new slot with the budget at that time, and each deletion with the
// slots of the run. The log does not show whether a budget applies to a plan. So a run without any
// slot is detected only if the case names a budget.
func budgetsAreKept(h *history) []string {
	var out breaches
	last := map[string]*v1beta1.TeardownBudget{}
	took := map[string]bool{}
	for _, e := range h.Events {
		switch {
		case e.Server != Management || !e.Wrote():
		case e.is("teardownbudgets/status"):
			b := &v1beta1.TeardownBudget{}
			if json.Unmarshal(e.ResponseObject, b) != nil {
				continue
			}
			if most := b.Spec.MaxPerHour; most != nil && grew(last[b.Name], b) {
				n := recent(b, e.Received.Time)
				out.add(n <= int(*most), "%s: %d slots of an hour are taken, %d may be", e, n, *most)
			}
			last[b.Name], took[b.Name] = b, took[b.Name] || slotted(b, h.RunUID)
		case e.is("clusters") && e.Verb == "delete" && h.ofPrevious(e):
			out.add(h.Budget == "" || took[h.Budget], "%s: the run never took a slot of budget %s", e, h.Budget)
			for name, b := range last {
				out.add(!took[name] || slotted(b, h.RunUID), "%s: the run no longer has a slot of budget %s", e, name)
			}
		}
	}
	return out
}

// ofPrevious reports whether a request deletes the cluster that existed before the run.
func (h *history) ofPrevious(e Event) bool {
	run := h.statusAt(e.Received.Time)
	return run != nil && run.Status.Previous != nil && run.Status.Previous.UID == h.outgoing(e)
}

func slotted(b *v1beta1.TeardownBudget, run types.UID) bool {
	return slices.ContainsFunc(b.Status.Slots, func(s v1beta1.TeardownSlot) bool { return s.UID == run })
}

// grew reports whether there is a new slot.
func grew(before, after *v1beta1.TeardownBudget) bool {
	return slices.ContainsFunc(after.Status.Slots, func(s v1beta1.TeardownSlot) bool { return before == nil || !slotted(before, s.UID) })
}

// recent returns the number of slots that count towards the hourly limit.
func recent(b *v1beta1.TeardownBudget, now time.Time) int {
	n := 0
	for _, s := range b.Status.Slots {
		if s.DeletedAt == nil || now.Before(s.DeletedAt.Add(time.Hour)) {
			n++
		}
	}
	return n
}
