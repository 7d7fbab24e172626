package recovery

import (
	"strings"

	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// FenceName is the name of the call of the fence hook.
const FenceName = "fence"

// Rehearses reports whether the run is a drill that rehearses a failover.
func Rehearses(run *v1beta1.RecoveryRun) bool {
	return run.IsDrill() && run.Spec.Drill.Rehearses != nil
}

// PinnedFailover returns spec.failover of the primary plan, from the start of a failover or its rehearsal. It is
// empty for other runs.
func PinnedFailover(run *v1beta1.RecoveryRun) v1beta1.PlanFailover {
	if run.Status.Pinned == nil {
		return v1beta1.PlanFailover{}
	}
	return ptr.Deref(run.Status.Pinned.FromPlan.Failover, v1beta1.PlanFailover{})
}

// FenceCall returns the call that stops the old cluster of a failover; nil if there is none. A drill gets the
// address for drills.
func FenceCall(run *v1beta1.RecoveryRun) *Call {
	fence, f := PinnedFailover(run).Fence, run.Status.Failover
	if !FencesByHook(fence) || f != nil && f.FromIdle {
		return nil
	}
	hook := *fence.Hook
	if !FailsOver(run) {
		hook.URL = fence.DrillURL
	}
	return &Call{Step: v1beta1.CallFence, Name: FenceName, Hook: &hook}
}

// FencesByHook reports whether a fence calls its hook.
func FencesByHook(fence v1beta1.FencePolicy) bool {
	return fence.Hook != nil && (fence.Method == v1beta1.FenceHook || fence.Method == v1beta1.FenceDeleteAfterHook)
}

// FenceRecord returns the record of the call of the fence hook; nil if that has not begun.
func FenceRecord(run *v1beta1.RecoveryRun) *v1beta1.CallRecord {
	return Call{Step: v1beta1.CallFence, Name: FenceName}.Record(run)
}

// Waived reports whether a user let the run continue although the fence hook had not answered.
func Waived(run *v1beta1.RecoveryRun) bool {
	f, record := run.Status.Failover, FenceRecord(run)
	approved := f != nil && f.WaiverDigest != "" && f.Fence != v1beta1.FenceStarted
	return approved && record != nil && record.Outcome != v1beta1.CallDone
}

// SwitchCalls returns the calls that send users to the new cluster. A drill gets the addresses for drills. It gets no
// directories, because its preflight applies them as a dry run.
func SwitchCalls(run *v1beta1.RecoveryRun) []Call {
	var calls []Call
	drill := !FailsOver(run)
	for _, s := range PinnedFailover(run).Switch {
		call := Call{Step: v1beta1.CallSwitch, Name: "switch-" + s.Name}
		switch {
		case s.Apply != "" && drill:
			continue
		case s.Apply != "":
			call.Apply = strings.ReplaceAll(s.Apply, "${CLUSTER_NAME}", IncomingSide(run).Cluster)
		case drill:
			call.Hook = &v1beta1.Hook{URL: s.DrillURL, SecretRef: s.SecretRef, Timeout: s.Timeout}
		default:
			call.Hook = &v1beta1.Hook{URL: s.URL, SecretRef: s.SecretRef, Timeout: s.Timeout}
		}
		calls = append(calls, call)
	}
	return calls
}
