package schedules

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/planorder"
)

const (
	// measured is how many recovery times count: the latest.
	measured = 20
	// share is the percentile of the recovery times that is used.
	share = 90
	// maxExpected limits how early a rebuild starts.
	maxExpected = 24 * time.Hour
)

// Expected returns the expected duration of a rebuild. history are the plan's
// recovery times, the latest first. objective is the recovery-time objective; 0 for none.
func (t *Timetable) Expected(history []metav1.Duration, objective time.Duration) time.Duration {
	if len(history) > 0 {
		sorted := slices.Clone(history[:min(len(history), measured)])
		slices.SortFunc(sorted, func(a, b metav1.Duration) int { return cmp.Compare(a.Duration, b.Duration) })
		nearest := (len(sorted)*share + 99) / 100
		return min(sorted[nearest-1].Duration, maxExpected)
	}
	switch {
	case t.expected > 0:
		return t.expected
	case objective > 0:
		return min(objective, maxExpected)
	}
	return defaultExpected
}

// Rounds returns how many rounds of rebuilds come after that of a plan. With more plans than concurrent runs, clusters are
// rebuilt in rounds, and the last round must be ready in time too. number is that of the plan, starting from 0. maxActive
// is the controller's limit; 0 for none. Other schedules are ignored.
func Rounds(number, plans int, concurrency int32, maxActive int) int {
	after := func(limit int) int {
		if limit <= 0 {
			return 0
		}
		return (plans-1)/limit - number/limit
	}
	return max(after(int(concurrency)), after(maxActive))
}

// Behind returns the duration of the rounds that come after a rebuild. Each is assumed to take as
// long as this rebuild.
func Behind(rounds int, expected time.Duration) time.Duration {
	return min(time.Duration(rounds)*expected, maxExpected)
}

// Chains has, by plan, how much sooner its cluster must be ready, because plans wait for it (spec.after).
type Chains map[string]time.Duration

// Add records the time that a plan needs after those that it waits for. Add the plans that wait for it before.
func (c Chains) Add(plan *v1beta1.RecoveryPlan, p Pace) {
	for _, before := range plan.Spec.After {
		c[before.Name] = max(c[before.Name], min(p.Expected+p.Behind, maxExpected))
	}
}

// DependentsFirst returns the indexes of plans, each before those that it waits for, and otherwise in their order.
func DependentsFirst(plans []*v1beta1.RecoveryPlan) []int {
	graph, order := planorder.Graph{}, make([]int, len(plans))
	for i, plan := range plans {
		graph[plan.Name], order[i] = plan.Spec.After, i
	}
	compare := graph.Compare()
	slices.SortStableFunc(order, func(a, b int) int { return compare(plans[b].Name, plans[a].Name) })
	return order
}

// Jitter returns a plan's share of a schedule's jitter. It never changes, and the shares are spread
// evenly.
func Jitter(schedule types.UID, plan string, of time.Duration) time.Duration {
	if of <= 0 {
		return 0
	}
	h := fnv.New64a()
	fmt.Fprintf(h, "%s/%s", schedule, plan)
	return time.Duration(h.Sum64() % uint64(of)).Truncate(time.Second)
}
