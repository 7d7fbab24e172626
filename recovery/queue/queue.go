package queue

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// places counts the runs that work.
type places struct {
	// maxActive is the controller's limit for all runs together; 0 for no limit.
	maxActive  int
	active     int
	bySchedule map[types.UID]int32
}

func (p *places) take(run *v1beta1.RecoveryRun) {
	p.active++
	if by := run.Spec.Schedule; by != nil {
		p.bySchedule[by.UID]++
	}
}

func (p *places) scheduleIsFull(by *v1beta1.ScheduledTime) bool {
	return by.Concurrency > 0 && p.bySchedule[by.UID] >= by.Concurrency
}

func (p *places) free(run *v1beta1.RecoveryRun) bool {
	return !p.scheduleIsFull(run.Spec.Schedule) && (p.maxActive == 0 || p.active < p.maxActive)
}

// fill gives the free places to waiting runs in their order, and returns those runs. A schedule without a free place does
// not block the runs of others.
func (p *places) fill(waiting []*v1beta1.RecoveryRun) (placed []*v1beta1.RecoveryRun) {
	slices.SortFunc(waiting, compare)
	for _, run := range waiting {
		if p.free(run) {
			p.take(run)
			placed = append(placed, run)
		}
	}
	return placed
}

// occupied returns the places in use, and the runs that wait for one.
func occupied(all []v1beta1.RecoveryRun, taken map[types.UID]bool, maxActive int) (*places, []*v1beta1.RecoveryRun) {
	p := &places{maxActive: maxActive, bySchedule: map[types.UID]int32{}}
	var waiting []*v1beta1.RecoveryRun
	for i := range all {
		switch run := &all[i]; {
		case run.Finished() || recovery.CleansUpLate(run):
		case run.Status.StartedAt != nil || taken[run.UID]:
			p.take(run)
		case waits(run):
			waiting = append(waiting, run)
		}
	}
	return p, waiting
}

// Behind returns what a scheduled run waits for; empty if it is its turn. Manual runs do not wait, but count against
// maxActive. taken are runs that may start but have not recorded it yet.
func Behind(run *v1beta1.RecoveryRun, all []v1beta1.RecoveryRun, taken map[types.UID]bool, maxActive int) string {
	by := run.Spec.Schedule
	if by == nil || taken[run.UID] {
		return ""
	}
	p, waiting := occupied(all, taken, maxActive)
	if p.free(run) { // usually there is no place, and nothing has to be sorted
		earlier := slices.DeleteFunc(waiting, func(other *v1beta1.RecoveryRun) bool { return compare(other, run) >= 0 })
		p.fill(earlier)
	}
	switch {
	case p.free(run):
		return ""
	case p.scheduleIsFull(by):
		return fmt.Sprintf("its turn in the queue of schedule %s (%d at a time)", by.Name, by.Concurrency)
	}
	return fmt.Sprintf("its turn in the queue of the controller (%d at a time)", maxActive)
}

// waits reports whether a run waits in a queue. Cancelled runs do not. Neither does one that waits
// outside: the run of another plan would never get its place, nor would those of other shards.
func waits(run *v1beta1.RecoveryRun) bool {
	return run.Spec.Schedule != nil && run.Status.StartedAt == nil && !run.Finished() &&
		run.Spec.Cancel == nil && run.DeletionTimestamp == nil && !WaitsOutside(run)
}

// WaitsOutside reports whether a run that has not started waits for the cluster of another plan, or for the controller
// of its shard.
func WaitsOutside(run *v1beta1.RecoveryRun) bool {
	w := run.Status.Waiting
	return w != nil && (w.Reason == v1beta1.ReasonAfterNotMet || w.Reason == v1beta1.ReasonNoController && run.Status.StartedAt == nil)
}

// compare orders the runs in a queue: drills last, then by priority, then by due time.
func compare(a, b *v1beta1.RecoveryRun) int {
	return cmp.Or(
		cmp.Compare(drillsLast(a), drillsLast(b)),
		cmp.Compare(b.Spec.Schedule.Priority, a.Spec.Schedule.Priority),
		a.Spec.Schedule.Due.Compare(b.Spec.Schedule.Due.Time),
		cmp.Compare(a.Namespace, b.Namespace),
		cmp.Compare(a.Name, b.Name),
	)
}

func drillsLast(run *v1beta1.RecoveryRun) int {
	if run.IsDrill() {
		return 1
	}
	return 0
}

// Next returns the runs that may be able to start now: those with a free place, and those that wait
// in no queue. Those without a controller do not depend on other runs.
func Next(all []v1beta1.RecoveryRun, maxActive int) []*v1beta1.RecoveryRun {
	p, waiting := occupied(all, nil, maxActive)
	next := p.fill(waiting)
	for i := range all {
		run := &all[i]
		queued := run.Status.StartedAt == nil && !run.Finished()
		if queued && !waits(run) && !recovery.Unadmitted(run) {
			next = append(next, run)
		}
	}
	return next
}
