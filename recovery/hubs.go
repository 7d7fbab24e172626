package recovery

import (
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	// defaultRegisterTimeout is how long a run tries to register a cluster with one hub.
	defaultRegisterTimeout = 10 * time.Minute
	// detachTimeout is how long a run tries to detach or reattach a cluster. deadDetachTimeout
	// replaces it when users wait for the recovery of a dead cluster.
	detachTimeout     = time.Minute
	deadDetachTimeout = 5 * time.Second
	// longestHubBackoff is the longest pause between two attempts.
	longestHubBackoff = 30 * time.Second
)

// Announces reports whether a plan tells a hub about each new cluster before its workloads start.
func Announces(plan v1beta1.RecoveryPlanSpec) bool {
	return slices.ContainsFunc(plan.Hubs, func(h v1beta1.Hub) bool { return h.Announce })
}

// HubCall returns the call of a step on a hub. An attempt that began within its limit may take as long again.
func HubCall(run *v1beta1.RecoveryRun, step v1beta1.CallStep, hub v1beta1.Hub) Call {
	call := Call{Step: step, Name: hub.Name, Hub: &hub, Limit: detachTimeout}
	switch {
	case step == v1beta1.CallAnnounce || step == v1beta1.CallRegister:
		call.Limit = RegisterTimeout(hub)
	case step == v1beta1.CallDetach && IntentOf(run).Dead():
		call.Limit = deadDetachTimeout
	}
	return call
}

// RegisterTimeout returns how long Refloat tries to tell a hub about a new cluster.
func RegisterTimeout(hub v1beta1.Hub) time.Duration {
	return orDefault(hub.Timeout.Duration, defaultRegisterTimeout)
}

// Registered reports whether every call of the Register phase succeeded.
func Registered(run *v1beta1.RecoveryRun) bool {
	return !slices.ContainsFunc(run.Status.Calls, func(c v1beta1.CallRecord) bool {
		return c.Step == v1beta1.CallRegister && c.Outcome != v1beta1.CallDone
	})
}

// withRegister adds the Register phase if the plan has hubs. The phase has no deadline, because each
// hub has its own limit, and a hub must not fail a run that recovered its cluster. A hub would deploy the newest
// commit, so a cluster in which GitOps is suspended is registered by its release.
func withRegister(run *v1beta1.RecoveryRun, phases []v1beta1.Phase) []v1beta1.Phase {
	if Registers(run) {
		return append(phases, v1beta1.PhaseRegister)
	}
	return phases
}

// Registers reports whether a run that builds a cluster has hubs to register it with.
func Registers(run *v1beta1.RecoveryRun) bool {
	p := run.Status.Pinned
	return p != nil && len(p.Plan.Hubs) > 0 && p.Suspension == nil
}

// detachTime returns the time that dead hubs can take from the phase that deletes a cluster.
func detachTime(run *v1beta1.RecoveryRun) time.Duration {
	if CleaningUp(run) {
		return 0
	}
	return time.Duration(len(OutgoingPlan(run).Hubs)) * (2*detachTimeout + longestHubBackoff)
}
