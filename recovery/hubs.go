package recovery

import (
	"cmp"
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

// HubTask is one step of a run on one hub.
type HubTask struct {
	Step v1beta1.HubStep
	Hub  v1beta1.Hub
}

// ForNewCluster reports whether the step is about the cluster that the run creates.
func (t HubTask) ForNewCluster() bool {
	return t.Step == v1beta1.HubAnnounce || t.Step == v1beta1.HubRegister
}

// Announces reports whether a plan tells a hub about each new cluster before its workloads start.
func Announces(plan v1beta1.RecoveryPlanSpec) bool {
	return slices.ContainsFunc(plan.Hubs, func(h v1beta1.Hub) bool { return h.Announce })
}

// Limit returns how long the step is tried. An attempt that began within it may take as long again.
func (t HubTask) Limit(run *v1beta1.RecoveryRun) time.Duration {
	switch {
	case t.ForNewCluster():
		return orDefault(t.Hub.Timeout.Duration, defaultRegisterTimeout)
	case t.Step == v1beta1.HubDetach && IntentOf(run).Dead():
		return deadDetachTimeout
	}
	return detachTimeout
}

// Record returns the record of the step; nil if it has not begun.
func (t HubTask) Record(run *v1beta1.RecoveryRun) *v1beta1.HubRecord {
	for i := range run.Status.Hubs {
		if h := &run.Status.Hubs[i]; h.Step == t.Step && h.Name == t.Hub.Name {
			return h
		}
	}
	return nil
}

// Subject returns the plan and the cluster that the step is about.
func (t HubTask) Subject(run *v1beta1.RecoveryRun) (v1beta1.FailoverSide, *v1beta1.Incarnation) {
	if t.ForNewCluster() {
		return IncomingSide(run), run.Status.Target
	}
	return OutgoingSide(run), cmp.Or(Isolated(run), run.Status.Previous)
}

// ManagedClusterName returns the name that an OCM hub has for a cluster.
func ManagedClusterName(ocm *v1beta1.HubManagedCluster, cluster string) string {
	return cmp.Or(ocm.Name, cluster)
}

// withRegister adds the Register phase if the plan has hubs. The phase has no deadline, because each
// hub has its own limit, and a hub must not fail a run that recovered its cluster. A hub would deploy the newest
// commit, so a cluster in which GitOps is suspended is registered by its release.
func withRegister(run *v1beta1.RecoveryRun, phases []v1beta1.Phase) []v1beta1.Phase {
	if p := run.Status.Pinned; p != nil && len(p.Plan.Hubs) > 0 && p.Suspension == nil {
		return append(phases, v1beta1.PhaseRegister)
	}
	return phases
}

// detachTime returns the time that dead hubs can take from the phase that deletes a cluster.
func detachTime(run *v1beta1.RecoveryRun) time.Duration {
	if CleaningUp(run) {
		return 0
	}
	return time.Duration(len(OutgoingPlan(run).Hubs)) * (2*detachTimeout + longestHubBackoff)
}
