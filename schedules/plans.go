package schedules

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	// MaxPlans limits the plans of one schedule.
	MaxPlans = 5000
	// defaultConcurrency applies to schedules that were created without the API server's
	// defaulting.
	defaultConcurrency = 20
)

// Concurrency returns how many runs of a schedule may be active at the same time; 0 for no limit.
func Concurrency(spec *v1beta1.RecoveryScheduleSpec) int32 {
	if spec.Concurrency == nil {
		return defaultConcurrency
	}
	return *spec.Concurrency
}

// defaultMaxSnooze applies to schedules that were created without the API server's defaulting.
const defaultMaxSnooze = 12 * time.Hour

// MaxSnooze returns how long users may delay a teardown.
func MaxSnooze(spec *v1beta1.RecoveryScheduleSpec) time.Duration {
	if spec.Teardown == nil {
		return 0
	}
	return orDefault(spec.Teardown.MaxSnooze, defaultMaxSnooze)
}

// SnoozePrefix returns the generateName of the holds that snooze a plan.
func SnoozePrefix(plan string) string { return plan + "-snooze-" }

// Selector returns a function that reports whether a schedule selects a plan.
func Selector(spec *v1beta1.RecoveryScheduleSpec) (func(*v1beta1.RecoveryPlan) bool, error) {
	if ref := spec.PlanRef; ref != nil {
		return func(p *v1beta1.RecoveryPlan) bool { return p.Name == ref.Name }, nil
	}
	selector, err := metav1.LabelSelectorAsSelector(spec.PlanSelector)
	if err != nil {
		return nil, fmt.Errorf("spec.planSelector: %w", err)
	}
	return func(p *v1beta1.RecoveryPlan) bool { return !p.Temporary() && selector.Matches(labels.Set(p.Labels)) }, nil
}

// History returns the recovery times of a plan's successful rebuilds and drills, the latest first.
func History(runs []v1beta1.RecoveryRun, plan string) []time.Duration {
	type recovered struct {
		at    time.Time
		takes time.Duration
	}
	var all []recovered
	for i := range runs {
		run := &runs[i]
		s := run.Status
		// A drill takes as long as a rebuild. A failover has other steps.
		likeRebuild := run.Spec.Operation == v1beta1.OperationRebuild || run.Spec.Operation == v1beta1.OperationDrill
		if run.Spec.PlanRef.Name != plan || !likeRebuild || run.Spec.Rebuild.RetryOf != "" ||
			s.FinishedAt == nil || s.Failure != nil || s.StartedAt == nil || s.RecoveredAt == nil {
			continue
		}
		all = append(all, recovered{s.RecoveredAt.Time, max(s.RecoveredAt.Sub(s.StartedAt.Time)-waitingTime(run), 0)})
	}
	slices.SortFunc(all, func(a, b recovered) int { return b.at.Compare(a.at) })
	history := make([]time.Duration, 0, len(all))
	for _, r := range all {
		history = append(history, r.takes)
	}
	return history
}

// waitingTime returns how long a run waited for an approval, a budget or the controller before the cluster was
// recovered. This time does not predict the next rebuild.
func waitingTime(run *v1beta1.RecoveryRun) (sum time.Duration) {
	for _, p := range run.Status.Phases {
		switch {
		case p.StartedAt.After(run.Status.RecoveredAt.Time):
		case p.Name == v1beta1.PhaseApproval && p.FinishedAt != nil:
			sum += p.FinishedAt.Sub(p.StartedAt.Time)
		case p.Paused != nil:
			sum += p.Paused.Duration
		}
	}
	return sum
}

// PaceOf returns a plan's pace.
func (t *Timetable) PaceOf(schedule *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan, runs []v1beta1.RecoveryRun) Pace {
	expected := t.Expected(History(runs, plan.Name), orDefault(plan.Spec.Objective.RecoveryTime, 0))
	return Pace{Expected: expected, Jitter: Jitter(schedule.UID, plan.Name, orDefault(schedule.Spec.Jitter, 0))}
}
