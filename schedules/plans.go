package schedules

import (
	"fmt"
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
