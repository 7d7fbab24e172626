package queue

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	// DefaultRunHistory is for plans that were created without the API server's defaults.
	DefaultRunHistory = 100
	// MostStored is how many bytes of etcd the finished runs of a plan take, with their reports.
	// 1,000 plans then take half of etcd's default of 2 GiB.
	MostStored = 1 << 20
	// recent runs are kept whatever their number, because budgets, schedules and users need them.
	recent = 24 * time.Hour
	// InSight is how many finished runs of each operation the controllers read, to know how long a
	// rebuild takes and what a schedule did last.
	InSight = 10
)

// Expired returns the runs of a plan to delete, the oldest first: those beyond the plan's limit for
// their operation, or beyond mostStored, that no later run needs.
func Expired(plan *v1beta1.RecoveryPlan, runs []v1beta1.RecoveryRun, now time.Time) []*v1beta1.RecoveryRun {
	limit, stored := DefaultRunHistory, 0
	if l := plan.Spec.RunHistoryLimit; l != nil {
		limit = int(*l)
	}
	old := beyond(plan.Name, runs, func(run *v1beta1.RecoveryRun, nth int) bool {
		stored += StoredBytes(run)
		return nth > limit || stored > MostStored
	})
	return slices.DeleteFunc(old, func(run *v1beta1.RecoveryRun) bool { return now.Sub(run.Status.FinishedAt.Time) <= recent })
}

// StoredBytes estimates how much of etcd a run and its report take.
func StoredBytes(run *v1beta1.RecoveryRun) int {
	raw, err := json.Marshal(run)
	if err != nil {
		return 0 // cannot happen: the run was read from JSON
	}
	return len(raw) + int(run.Status.ReportBytes)
}

// Past returns the runs of a plan that no controller needs any more, the oldest first.
func Past(plan string, runs []v1beta1.RecoveryRun) []*v1beta1.RecoveryRun {
	return beyond(plan, runs, func(_ *v1beta1.RecoveryRun, nth int) bool { return nth > InSight })
}

// beyond returns the finished runs that are too many and that no other run needs, the oldest first.
// It calls tooMuch for every run, the newest first, with its number within its operation.
func beyond(plan string, runs []v1beta1.RecoveryRun, tooMuch func(run *v1beta1.RecoveryRun, nth int) bool) []*v1beta1.RecoveryRun {
	var finished []*v1beta1.RecoveryRun
	for i := range runs {
		if run := &runs[i]; run.Spec.PlanRef.Name == plan && run.Finished() {
			finished = append(finished, run)
		}
	}
	slices.SortFunc(finished, func(a, b *v1beta1.RecoveryRun) int {
		return cmp.Or(b.Status.FinishedAt.Compare(a.Status.FinishedAt.Time), cmp.Compare(a.Name, b.Name))
	})
	needed, count := stillNeeded(finished), map[v1beta1.Operation]int{}
	var old []*v1beta1.RecoveryRun
	for _, run := range finished {
		count[run.Spec.Operation]++
		if tooMuch(run, count[run.Spec.Operation]) && !needed[run.UID] && !HasWork(run) && run.DeletionTimestamp == nil {
			old = append(old, run)
		}
	}
	slices.Reverse(old)
	return old
}

// stillNeeded returns the runs with information that exists nowhere else: the manifests of the cluster,
// and the last proof of each operation. finished starts with the newest run.
func stillNeeded(finished []*v1beta1.RecoveryRun) map[types.UID]bool {
	needed, last := map[types.UID]bool{}, map[string]bool{}
	first := func(what string, is bool, run *v1beta1.RecoveryRun) {
		if is && !last[what] {
			last[what], needed[run.UID] = true, true
		}
	}
	for _, run := range finished {
		s, drilled := run.Status, run.IsDrill()
		if s.Target != nil && !drilled {
			first("maker of "+s.Target.Name, s.Target.UID != "", run)
		}
		first("proof by "+string(run.Spec.Operation), s.RecoveredAt != nil, run)
	}
	return needed
}
