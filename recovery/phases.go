package recovery

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// NeedsApproval reports whether a user has to approve the deletion. Drills and the remains of a
// deleted cluster need no approval. A failover does even if the old cluster cannot be seen, because
// it fences it.
func NeedsApproval(run *v1beta1.RecoveryRun) bool {
	s := run.Status
	if s.Pinned == nil || run.IsDrill() {
		return false
	}
	if OutgoingPlan(run).Teardown.Policy != v1beta1.TeardownNeedsApproval && !Proposed(run) {
		return false
	}
	if FailsOver(run) {
		return s.Previous != nil || Proposed(run)
	}
	return s.Previous.HasCluster() || s.Compromised != nil
}

// failoverSequence returns the phases of a failover. rebuild are those that create and verify a
// cluster.
func failoverSequence(run *v1beta1.RecoveryRun, before, rebuild []v1beta1.Phase) []v1beta1.Phase {
	phases := append(before, v1beta1.PhaseFence)
	f := run.Status.Failover
	if f != nil && f.Standby {
		phases = append(phases, v1beta1.PhaseVerify)
	} else {
		phases = append(phases, rebuild...)
	}
	if len(SwitchCalls(run)) > 0 || Waived(run) {
		phases = append(phases, v1beta1.PhaseSwitch)
	}
	return append(withRegister(run, phases), v1beta1.PhaseCommit) // users do not wait for a hub
}

// drillSequence returns the phases of a drill, with those of the failover that it rehearses.
func drillSequence(run *v1beta1.RecoveryRun, phases, rebuild []v1beta1.Phase) []v1beta1.Phase {
	if Rehearses(run) {
		phases = append(phases, v1beta1.PhaseFence)
	}
	phases = append(phases, rebuild...)
	if len(SwitchCalls(run)) > 0 {
		phases = append(phases, v1beta1.PhaseSwitch)
	}
	if run.Spec.Drill.Keep != nil {
		phases = append(phases, v1beta1.PhaseKeep)
	}
	return append(phases, v1beta1.PhaseCleanup)
}

// The default limits, for plans that were created without the API server's defaults.
const (
	DefaultReadyTimeout    = 20 * time.Minute
	DefaultWaveTimeout     = 10 * time.Minute
	DefaultTeardownTimeout = 30 * time.Minute
	DefaultMinReadyNodes   = 1

	// preflightTimeout limits fetching, rendering and the other checks.
	preflightTimeout = 5 * time.Minute
	// verifyTimeout limits the comparison, including its repetitions.
	verifyTimeout = 10 * time.Minute
	// longestStable limits how long objects can be required to stay healthy. stableTries is how
	// often the phase may wait for that: three times in each of two comparisons.
	longestStable = time.Hour
	stableTries   = 2 * 3
	// wavesBeyond is how much longer than a single object all waves together may take.
	wavesBeyond = 24 * time.Hour
	// LongestLimit is the upper bound of all limits. The API server enforces it, too.
	LongestLimit = 7 * 24 * time.Hour
)

// Sequence returns the phases of a run, given the results of its preflight.
func Sequence(run *v1beta1.RecoveryRun) []v1beta1.Phase {
	rebuild := []v1beta1.Phase{
		v1beta1.PhaseProvision, v1beta1.PhaseBootstrap, v1beta1.PhaseSecrets, v1beta1.PhaseWaves, v1beta1.PhaseVerify,
	}
	if run.Status.Pinned != nil && len(run.Status.Pinned.Plan.BootstrapSecrets)+len(run.Status.Pinned.Plan.KeptSecrets) == 0 {
		rebuild = slices.DeleteFunc(rebuild, func(p v1beta1.Phase) bool { return p == v1beta1.PhaseSecrets })
	}
	phases := []v1beta1.Phase{v1beta1.PhasePreflight}
	if NeedsApproval(run) {
		phases = append(phases, v1beta1.PhaseApproval)
	}
	if FailsOver(run) {
		return failoverSequence(run, phases, rebuild)
	}
	if run.Status.Compromised != nil {
		phases = append(phases, v1beta1.PhaseIsolate)
	}
	if run.Status.Previous != nil {
		phases = append(phases, v1beta1.PhaseTeardown)
	}
	switch run.Spec.Operation {
	case v1beta1.OperationRebuild:
		return withRegister(run, append(phases, rebuild...))
	case v1beta1.OperationDrill:
		return drillSequence(run, phases, rebuild)
	default:
		return phases
	}
}

// next returns the phase after the given one; empty after the last.
func next(run *v1beta1.RecoveryRun, phase v1beta1.Phase) v1beta1.Phase {
	phases := Sequence(run)
	if i := slices.Index(phases, phase); i >= 0 && i+1 < len(phases) {
		return phases[i+1]
	}
	return ""
}

// Current returns the record of the current phase; nil if there is none.
func Current(run *v1beta1.RecoveryRun) *v1beta1.PhaseRecord {
	if n := len(run.Status.Phases); n > 0 && run.Status.Phases[n-1].FinishedAt == nil {
		return &run.Status.Phases[n-1]
	}
	return nil
}

// PhaseOf returns the name of the current phase; empty if there is none.
func PhaseOf(run *v1beta1.RecoveryRun) v1beta1.Phase {
	if current := Current(run); current != nil {
		return current.Name
	}
	return ""
}

// Entered returns the record of a phase; nil if the run has not been in it.
func Entered(run *v1beta1.RecoveryRun, phase v1beta1.Phase) *v1beta1.PhaseRecord {
	for i := range run.Status.Phases {
		if run.Status.Phases[i].Name == phase {
			return &run.Status.Phases[i]
		}
	}
	return nil
}

// Deadline returns when the current phase times out; zero if there is no such time.
func Deadline(run *v1beta1.RecoveryRun) time.Time {
	if WaitsForSlot(run) && run.Status.Waiting.Until != nil {
		return run.Status.Waiting.Until.Time // the phase is paused, but the budget limits the wait
	}
	current := Current(run)
	if current == nil || run.Status.Pinned == nil || Unadmitted(run) {
		return time.Time{}
	}
	return deadlineOf(run, current)
}

func deadlineOf(run *v1beta1.RecoveryRun, current *v1beta1.PhaseRecord) time.Time {
	plan, from := run.Status.Pinned.Plan, current.StartedAt.Add(Paused(run, current.Name))
	switch current.Name {
	case v1beta1.PhasePreflight:
		return from.Add(preflightTimeout)
	case v1beta1.PhaseApproval:
		return from.Add(approvalTimeout)
	case v1beta1.PhaseIsolate:
		return from.Add(isolateTimeout(run))
	case v1beta1.PhaseTeardown, v1beta1.PhaseCleanup:
		return from.Add(deletionTimeout(plan) + detachTime(run))
	case v1beta1.PhaseProvision, v1beta1.PhaseBootstrap, v1beta1.PhaseSecrets:
		// One limit covers the time from the creation of the cluster until manifests can be
		// applied.
		if by := readyBy(run); !by.IsZero() {
			return by
		}
		return from.Add(orDefault(plan.Cluster.Ready.Timeout.Duration, DefaultReadyTimeout))
	case v1beta1.PhaseWaves:
		// Each object can use the timeout twice, to be accepted and to become healthy, in each
		// wave. The extra timeout is for restarts of the controller.
		timeout := WaveTimeout(plan)
		return from.Add(atMost(2*int64(run.Status.Pinned.Waves)+1, timeout, timeout+wavesBeyond) + DataTimeout(plan))
	case v1beta1.PhaseVerify:
		// The last nodes may still be starting, within the limit for the cluster.
		if ready := readyBy(run); from.Before(ready) {
			from = ready
		}
		return from.Add(verifyTimeout + stableTries*StableFor(plan) + DataTimeout(plan) + checksTimeout(plan))
	}
	return failoverDeadline(run, current.Name, from)
}

// deletionTimeout returns how long the drain and the deletion of a cluster may take together.
func deletionTimeout(plan v1beta1.RecoveryPlanSpec) time.Duration {
	limit := orDefault(plan.Teardown.Timeout.Duration, DefaultTeardownTimeout)
	if plan.Teardown.Drain.Policy != v1beta1.DrainSkip {
		limit += SilenceTimeout + DataTimeout(plan) + DrainTimeout(plan)
	}
	return limit
}

// readyBy returns when the cluster has to be ready, counted from its creation; zero if the creation
// has not begun.
func readyBy(run *v1beta1.RecoveryRun) time.Time {
	provision := Entered(run, v1beta1.PhaseProvision)
	if provision == nil {
		return time.Time{}
	}
	readyTimeout := orDefault(run.Status.Pinned.Plan.Cluster.Ready.Timeout.Duration, DefaultReadyTimeout)
	return provision.StartedAt.Add(Paused(run, v1beta1.PhaseProvision)).Add(readyTimeout)
}

// StableFor returns how long objects have to stay healthy to be verified; 0 if that is not
// required.
func StableFor(plan v1beta1.RecoveryPlanSpec) time.Duration {
	if d := plan.Verify.StableFor; d != nil && d.Duration > 0 {
		return min(d.Duration, longestStable)
	}
	return 0
}

// CheckTimeout returns the time limit of one of the plan's own checks.
func CheckTimeout(check v1beta1.Check) time.Duration {
	return orDefault(check.Timeout.Duration, 2*time.Minute)
}

func checksTimeout(plan v1beta1.RecoveryPlanSpec) (sum time.Duration) {
	for _, check := range plan.Verify.Checks {
		sum += CheckTimeout(check)
	}
	return sum
}

// WaveTimeout returns the time limit for one object.
func WaveTimeout(plan v1beta1.RecoveryPlanSpec) time.Duration {
	return orDefault(plan.Waves.Timeout.Duration, DefaultWaveTimeout)
}

// MinReadyNodes returns how many nodes have to be Ready.
func MinReadyNodes(plan v1beta1.RecoveryPlanSpec) int {
	if n := plan.Cluster.Ready.MinReadyNodes; n != nil {
		return int(*n)
	}
	return DefaultMinReadyNodes
}

// orDefault also bounds the limits of plans that the API server did not validate.
func orDefault(d, fallback time.Duration) time.Duration {
	if d <= 0 {
		return fallback
	}
	return min(d, LongestLimit)
}

// atMost returns n times d, or the limit if that is less. It does not overflow.
func atMost(n int64, d, limit time.Duration) time.Duration {
	if n <= 0 || int64(limit/d) < n {
		return limit
	}
	return time.Duration(n) * d
}

// CleaningUp reports whether a drill has its result, and keeps or deletes what it created. Nothing may keep it
// from deleting that.
func CleaningUp(run *v1beta1.RecoveryRun) bool {
	return PhaseOf(run) == v1beta1.PhaseCleanup || Keeping(run)
}

// Keeping reports whether a drill is in the phase in which users can look at its copy.
func Keeping(run *v1beta1.RecoveryRun) bool {
	return PhaseOf(run) == v1beta1.PhaseKeep
}

// CleansUpLate reports whether a drill's cluster is kept, or still exists after the limit. Other runs no longer
// wait for it, because only what the drill created is left.
func CleansUpLate(run *v1beta1.RecoveryRun) bool {
	return Keeping(run) || CleaningUp(run) && meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionCleanedUp)
}

// Proposed reports whether a run needs approval whatever the plan sets.
func Proposed(run *v1beta1.RecoveryRun) bool {
	return run.Spec.Proposal != nil && run.Spec.Proposal.NeedsApproval
}

// Deletes reports whether a phase deletes what the run did not create.
func Deletes(phase v1beta1.Phase) bool {
	return phase == v1beta1.PhaseTeardown || phase == v1beta1.PhaseFence
}
