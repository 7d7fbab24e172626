package recovery

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// CompromisedSince returns the time from which a run trusts neither Git nor the earlier cluster; zero if it
// trusts both.
func CompromisedSince(run *v1beta1.RecoveryRun) time.Time {
	if p := run.Status.Pinned; p != nil && p.CompromisedSince != nil {
		return p.CompromisedSince.Time
	}
	return time.Time{}
}

// AfterAttack reports whether the plan of a run is marked as compromised.
func AfterAttack(run *v1beta1.RecoveryRun) bool { return !CompromisedSince(run).IsZero() }

// MarkedLater reports whether a mark distrusts more than the time that a run has pinned, which can be zero.
func MarkedLater(mark *v1beta1.Compromise, pinned time.Time) bool {
	return mark != nil && (pinned.IsZero() || mark.Since.Time.Before(pinned))
}

// NamesEvidence returns a Fault if a plan names its compromised cluster instead of the replacement; otherwise nil. The
// plan can be nil.
func NamesEvidence(plan *v1beta1.RecoveryPlan) *Fault {
	if plan == nil || plan.Status.Compromise == nil {
		return nil
	}
	cluster, replacement := plan.Spec.Cluster, plan.Status.Compromise.Replacement
	if cluster.Name == replacement && cluster.OriginalName() != replacement {
		return nil
	}
	return Faultf(v1beta1.ReasonInvalid,
		"plan %s is marked as compromised, and its old cluster is kept as evidence; nothing was changed. "+
			"Set spec.cluster.name to %s, and spec.cluster.nameInGit to the name in the manifests, also in Git",
		plan.Name, replacement)
}

// Isolated returns the compromised cluster that a run isolates; nil if there is none. It is never
// status.previous, so no step that deletes can reach it.
func Isolated(run *v1beta1.RecoveryRun) *v1beta1.Incarnation {
	c := run.Status.Compromised
	if c == nil {
		return nil
	}
	return &v1beta1.Incarnation{Name: c.Name, UID: c.UID}
}

// IsolatingCall returns the call of the plan's fence hook; nil if it has none.
func IsolatingCall(run *v1beta1.RecoveryRun) *Call {
	f := run.Status.Pinned.Plan.Failover
	if f == nil || f.Fence.Hook == nil {
		return nil
	}
	return &Call{Step: v1beta1.CallFence, Name: FenceName, Hook: f.Fence.Hook}
}

// isolateTimeout returns the limit of the phase Isolate.
func isolateTimeout(run *v1beta1.RecoveryRun) time.Duration {
	var calls []Call
	if call := IsolatingCall(run); call != nil {
		calls = append(calls, *call)
	}
	return hooksTimeout(calls) + detachTime(run) + time.Duration(len(run.Status.GitOpsOwners))*time.Minute
}
