package recovery

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// CompromisedSince returns the time from which a run trusts neither Git nor the earlier cluster; zero if it
// trusts both.
func CompromisedSince(run *v1beta1.RecoveryRun) time.Time {
	if p := run.Status.Pinned; p != nil && p.Plan.CompromisedSince != nil {
		return p.Plan.CompromisedSince.Time
	}
	return time.Time{}
}

// AfterAttack reports whether the plan of a run is marked as compromised.
func AfterAttack(run *v1beta1.RecoveryRun) bool { return !CompromisedSince(run).IsZero() }

// MarkedLater reports whether a plan distrusts more now than a run's copy of it.
func MarkedLater(now *v1beta1.RecoveryPlan, pinned v1beta1.RecoveryPlanSpec) bool {
	since := now.Spec.CompromisedSince
	return since != nil && (pinned.CompromisedSince == nil || since.Before(pinned.CompromisedSince))
}

// Isolated returns the compromised cluster that a run isolates; nil if there is none. It is never
// status.previous, so no step that deletes can reach it.
func Isolated(run *v1beta1.RecoveryRun) *v1beta1.Incarnation {
	c := run.Status.Compromised
	if c == nil {
		return nil
	}
	return &v1beta1.Incarnation{Name: c.Name, UID: c.UID, CAFingerprint: c.CAFingerprint}
}

// IsolatingCall returns the call of the plan's fence hook; nil if it has none.
func IsolatingCall(run *v1beta1.RecoveryRun) *Call {
	f := run.Status.Pinned.Plan.Failover
	if f == nil || f.Fence.Hook == nil {
		return nil
	}
	return &Call{Name: "fence", Kind: "Fence", Hook: *f.Fence.Hook}
}

// isolateTimeout returns the limit of the phase Isolate.
func isolateTimeout(run *v1beta1.RecoveryRun) time.Duration {
	var calls []Call
	if call := IsolatingCall(run); call != nil {
		calls = append(calls, *call)
	}
	return hooksTimeout(calls) + detachTime(run) + time.Duration(len(run.Status.GitOpsOwners))*time.Minute
}
