package queue

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// Limits are how many runs a controller works on at a time.
type Limits struct {
	// Active is the limit for all runs together; 0 for no limit.
	Active int
	// PerProvider is the limit by kind of infrastructure, with or without its group.
	PerProvider map[string]int
}

// of returns the provider of a run and its limit; "" and 0 if there is none.
func (l Limits) of(run *v1alpha1.RecoveryRun) (provider string, limit int) {
	provider = provides(run)
	return provider, l.Provider(provider)
}

// Provider returns how many runs of one kind of infrastructure work at a time; 0 for no limit.
func (l Limits) Provider(infrastructure string) int {
	if limit := l.PerProvider[infrastructure]; limit != 0 {
		return limit
	}
	kind, _, _ := strings.Cut(infrastructure, ".")
	return l.PerProvider[kind]
}

// provides returns the infrastructure of a run, from its pinned inputs or, before that, from its
// schedule.
func provides(run *v1alpha1.RecoveryRun) string {
	if pinned := run.Status.Pinned; pinned != nil && pinned.Infrastructure != "" {
		return pinned.Infrastructure
	}
	if by := run.Spec.Schedule; by != nil {
		return by.Infrastructure
	}
	return ""
}

// queue is where a run waits for a place: that of a schedule, a provider or the controller.
type queue struct{ of, name string }

const (
	ofSchedule   = "schedule"
	ofProvider   = "provider"
	ofController = "controller"
	// ofNamespace has no limit. It only counts, so that namespaces take turns.
	ofNamespace = "namespace"
)

// limited is a queue and how many of its runs work at a time; 0 for no limit.
type limited struct {
	queue
	limit int
}

// queues returns the queues of a run, the narrowest first.
func (l Limits) queues(run *v1alpha1.RecoveryRun) [4]limited {
	all := [4]limited{2: {queue{of: ofController}, l.Active}, 3: {queue: queue{ofNamespace, run.Namespace}}}
	if by := run.Spec.Schedule; by != nil {
		all[0] = limited{queue{ofSchedule, string(by.UID)}, int(by.Concurrency)}
	}
	if len(l.PerProvider) > 0 {
		provider, limit := l.of(run)
		all[1] = limited{queue{ofProvider, provider}, limit}
	}
	return all
}

func (q limited) say(run *v1alpha1.RecoveryRun) string {
	switch q.of {
	case ofSchedule:
		return fmt.Sprintf("schedule %s (%d at a time)", run.Spec.Schedule.Name, q.limit)
	case ofProvider:
		return fmt.Sprintf("provider %s (%d at a time)", q.name, q.limit)
	}
	return fmt.Sprintf("the controller (%d at a time)", q.limit)
}

// places counts the places in use, by queue.
type places map[queue]int

// filledBy returns the queue that is full first if more runs enter these queues. The result has no limit if a place is
// left in each.
func (p places) filledBy(runs int, queues [4]limited) (first limited) {
	fewest := runs + 1
	for _, q := range queues {
		if free := max(q.limit-p[q.queue], 0); q.limit > 0 && free < fewest {
			first, fewest = q, free
		}
	}
	return first
}

func (p places) take(queues [4]limited) {
	for _, q := range queues {
		p[q.queue]++
	}
}

// Behind returns what a scheduled run waits for; empty if it is its turn. ahead is the number of runs before it.
// Manual runs do not wait, but count against the limits. taken are runs that may start but have not recorded it yet.
func Behind(run *v1alpha1.RecoveryRun, all []v1alpha1.RecoveryRun, taken map[types.UID]bool, limits Limits) (what string, ahead int) {
	own := limits.queues(run)
	if run.Spec.Schedule == nil || taken[run.UID] || own[0].limit+own[1].limit+own[2].limit == 0 {
		return "", 0
	}
	working, waiting := limits.occupied(all, taken)
	queued := slices.ContainsFunc(waiting, func(other *v1alpha1.RecoveryRun) bool { return other.UID == run.UID })
	if !queued && WaitsOutside(run) {
		waiting, queued = append(waiting, run), true // that wait is over
	}
	// Usually, the earlier runs of the same queues take all places, and nothing has to be sorted.
	earlier := 0
	for _, other := range waiting {
		if queued && limits.queues(other) == own && compare(other, run) < 0 {
			earlier++
		}
	}
	full := working.filledBy(earlier, own)
	if full.limit == 0 {
		full = limits.turns(working, waiting)[run.UID]
	}
	if full.limit == 0 {
		return "", 0
	}
	position, of := limits.position(run, full.queue, waiting)
	return fmt.Sprintf("its turn: %s of %s in the queue of %s", roughly(position), roughly(of), full.say(run)), position - 1
}

// position returns that of a run in a queue, beginning with 1, and the length of the queue.
func (l Limits) position(run *v1alpha1.RecoveryRun, in queue, waiting []*v1alpha1.RecoveryRun) (position, of int) {
	for _, other := range waiting {
		if theirs := l.queues(other); theirs[0].queue != in && theirs[1].queue != in && theirs[2].queue != in {
			continue
		}
		of++
		if other.UID == run.UID || compare(other, run) < 0 {
			position++
		}
	}
	return position, of
}

// roughly rounds a large number to one digit. A long queue moves all the time, and each new text is a write for each
// of its runs.
func roughly(n int) string {
	const exactUpTo = 20
	if n <= exactUpTo {
		return strconv.Itoa(n)
	}
	unit := 10
	for n >= 10*unit {
		unit *= 10
	}
	return "about " + strconv.Itoa((n+unit/2)/unit*unit)
}

func (l Limits) occupied(all []v1alpha1.RecoveryRun, taken map[types.UID]bool) (places, []*v1alpha1.RecoveryRun) {
	working := places{}
	var waiting []*v1alpha1.RecoveryRun
	for i := range all {
		switch run := &all[i]; {
		case run.Status.FinishedAt != nil || recovery.CleansUpLate(run):
		case run.Status.StartedAt != nil || taken[run.UID]:
			working.take(l.queues(run))
		case waits(run):
			waiting = append(waiting, run)
		}
	}
	return working, waiting
}

// turns gives the free places to the waiting runs in their order, and returns the full queue for
// each of the others. A full provider does not block runs of other providers.
func (l Limits) turns(working places, waiting []*v1alpha1.RecoveryRun) map[types.UID]limited {
	behind := make(map[types.UID]limited, len(waiting))
	for _, run := range inTurns(working, waiting) {
		own := l.queues(run)
		if full := working.filledBy(0, own); full.limit > 0 {
			behind[run.UID] = full
			continue
		}
		working.take(own)
	}
	return behind
}

// inTurns sorts the waiting runs. Within a priority, namespaces take turns, beginning with the one that has the fewest
// places, so that the morning of one does not hold up that of another.
func inTurns(working places, waiting []*v1alpha1.RecoveryRun) []*v1alpha1.RecoveryRun {
	sorted := slices.SortedFunc(slices.Values(waiting), compare)
	before, turn := map[string]int{}, make(map[*v1alpha1.RecoveryRun]int, len(sorted))
	for _, run := range sorted {
		turn[run] = working[queue{ofNamespace, run.Namespace}] + before[run.Namespace]
		before[run.Namespace]++
	}
	slices.SortStableFunc(sorted, func(a, b *v1alpha1.RecoveryRun) int { return cmp.Or(byPriority(a, b), cmp.Compare(turn[a], turn[b])) })
	return sorted
}

// waits reports whether a run waits in a queue. Cancelled runs do not. Neither does one that waits
// outside: the run of another plan would never get its place, nor would those of other shards.
func waits(run *v1alpha1.RecoveryRun) bool {
	return run.Spec.Schedule != nil && run.Status.StartedAt == nil && run.Status.FinishedAt == nil &&
		run.Spec.Cancel == nil && run.DeletionTimestamp == nil && !WaitsOutside(run)
}

// WaitsOutside reports whether a run that has not started waits for the cluster of another plan, or for the controller
// of its shard.
func WaitsOutside(run *v1alpha1.RecoveryRun) bool {
	w := run.Status.Waiting
	return w != nil && (w.Reason == v1alpha1.ReasonOtherPlan || w.Reason == v1alpha1.ReasonNoController && run.Status.StartedAt == nil)
}

// compare orders the runs in a queue: drills last, then by priority, then by due time.
func compare(a, b *v1alpha1.RecoveryRun) int {
	return cmp.Or(byPriority(a, b), a.Spec.Schedule.Due.Compare(b.Spec.Schedule.Due.Time), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

func byPriority(a, b *v1alpha1.RecoveryRun) int {
	return cmp.Or(cmp.Compare(drillsLast(a), drillsLast(b)), cmp.Compare(b.Spec.Schedule.Priority, a.Spec.Schedule.Priority))
}

func drillsLast(run *v1alpha1.RecoveryRun) int {
	if run.Spec.Operation == v1alpha1.OperationDrill {
		return 1
	}
	return 0
}

// Next returns the runs that may be able to start now: those with a free place, and those that wait
// in no queue. Those without a controller do not depend on other runs.
func Next(all []v1alpha1.RecoveryRun, limits Limits) []*v1alpha1.RecoveryRun {
	working, waiting := limits.occupied(all, nil)
	behind := limits.turns(working, waiting)
	var next []*v1alpha1.RecoveryRun
	for i := range all {
		if run := &all[i]; run.Status.StartedAt == nil && run.Status.FinishedAt == nil && behind[run.UID].limit == 0 && !recovery.Unadmitted(run) {
			next = append(next, run)
		}
	}
	return next
}
