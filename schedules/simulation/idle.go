package simulation

import (
	"slices"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// markIdle marks times at which the cluster is already in the wanted state, such as the evening of
// a holiday on which nothing was rebuilt. They stay in the list, because the user may change the
// cluster in between.
func (s Schedule) markIdle(list []Transition) {
	if s.shared || !s.Timetable.Wakes() || !s.Timetable.Has(v1alpha1.DirectionRebuild) {
		return // another schedule may change the cluster, or each rebuild recreates it
	}
	slices.SortStableFunc(list, func(a, b Transition) int { return a.Time.Compare(b.Time) })
	var last v1alpha1.Direction
	for i := range list {
		t := &list[i]
		if t.Skipped != "" || t.Operation == v1alpha1.DirectionDrill {
			continue
		}
		if t.idle = t.Operation == last; t.idle {
			t.Reason += already[t.Operation]
		}
		last = t.Operation
	}
}

var already = map[v1alpha1.Direction]string{
	v1alpha1.DirectionTeardown: "; already down",
	v1alpha1.DirectionRebuild:  "; already up",
}
