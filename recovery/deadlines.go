package recovery

import (
	"time"

	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// approvalTimeout is how long a run waits for an approval.
const approvalTimeout = 24 * time.Hour

// DefaultDrainTimeout is for plans that were created without the API server's defaults.
const DefaultDrainTimeout = 5 * time.Minute

// DrainTimeout returns the time limit for the drain.
func DrainTimeout(plan v1beta1.RecoveryPlanSpec) time.Duration {
	return orDefault(plan.Teardown.Drain.Timeout.Duration, DefaultDrainTimeout)
}

// The default limits of a failover.
const (
	DefaultHookTimeout = 30 * time.Second
	// hookSlack is extra time around a hook, for example for a restart of the controller.
	hookSlack = time.Minute
)

// HookTimeout returns the time limit of a hook.
func HookTimeout(h v1beta1.Hook) time.Duration {
	return orDefault(h.Timeout.Duration, DefaultHookTimeout)
}

func failoverDeadline(run *v1beta1.RecoveryRun, phase v1beta1.Phase, from time.Time) time.Time {
	switch phase {
	case v1beta1.PhaseFence:
		return from.Add(FenceTimeout(run))
	case v1beta1.PhaseSwitch:
		calls := SwitchCalls(run)
		if fence := FenceCall(run); fence != nil && Waived(run) {
			calls = append(calls, *fence)
		}
		return from.Add(hooksTimeout(calls))
	case v1beta1.PhaseCommit:
		return from.Add(LongestLimit) // users are on the new cluster already, so giving up would not help them
	}
	return time.Time{}
}

// FenceTimeout returns the time limit of the whole fence. The default is the sum of its parts.
func FenceTimeout(run *v1beta1.RecoveryRun) time.Duration {
	intent := IntentOf(run)
	if d := PinnedFailover(run).Fence.Timeout.Duration; d > 0 && !Rehearses(run) {
		return min(d, LongestLimit)
	}
	var limit time.Duration
	if call := FenceCall(run); call != nil {
		limit += HookTimeout(*call.Hook) + hookSlack
	}
	if intent.Deletes() {
		plan := OutgoingPlan(run)
		limit += orDefault(plan.Teardown.Timeout.Duration, DefaultTeardownTimeout) + detachTime(run)
		if intent.Drains {
			limit += SilenceTimeout + DataTimeout(plan) + DrainTimeout(plan)
		}
	}
	return max(limit, hookSlack)
}

func hooksTimeout(calls []Call) time.Duration {
	sum := hookSlack
	for _, c := range calls {
		sum += HookTimeout(ptr.Deref(c.Hook, v1beta1.Hook{}))
	}
	return sum
}

// SilenceTimeout is how long a cluster has to be silent in one phase before it counts as
// unreachable. A single failed request proves nothing.
const SilenceTimeout = time.Minute

// ReportTimeout is how long a run tries to store its report.
const ReportTimeout = 2 * time.Minute

// Paused returns how long the phases were paused, starting with the named one.
func Paused(run *v1beta1.RecoveryRun, from v1beta1.Phase) time.Duration {
	var sum time.Duration
	counts := false
	for _, p := range run.Status.Phases {
		counts = counts || p.Name == from
		if counts && p.Paused != nil {
			sum += p.Paused.Duration
		}
	}
	return sum
}
