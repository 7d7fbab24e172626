package recovery

import (
	"fmt"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// SuspensionFor returns the suspension of GitOps for a run that uses a recovery point; nil if it needs none. head
// returns the commit that the plan refers to now, or an empty string if that is unknown.
func SuspensionFor(run *v1beta1.RecoveryRun, use PointUse, head func() string) *v1beta1.GitOpsSuspension {
	pinned, operation := run.Status.Pinned, run.Spec.Operation
	switch {
	case operation == v1beta1.OperationTeardown:
		return nil
	case AfterAttack(run):
		return &v1beta1.GitOpsSuspension{AfterAttack: true}
	case operation == v1beta1.OperationDrill && pinned.Plan.Drill.Profile != v1beta1.ProfileNone: // the profile does it
		return nil
	case use.Skipped != nil && FailsOver(run): // no record remembers a commit that failed in a failover
		return &v1beta1.GitOpsSuspension{Avoid: use.Skipped.Commit}
	case use.Skipped != nil: // the check of the plan fails for as long as the reason lasts
		return &v1beta1.GitOpsSuspension{}
	}
	if commit := head(); commit != use.Commit {
		return &v1beta1.GitOpsSuspension{Avoid: commit}
	}
	return nil
}

// SuspensionNote says that a run suspends GitOps, and how that ends; empty if it does not.
func SuspensionNote(scope Scope) string {
	if scope.Suspension == nil || scope.Operation == v1beta1.OperationDrill {
		return ""
	}
	release := fmt.Sprintf("refloat cluster release %s -n %s", scope.Plan, scope.Namespace)
	const suspended = "GitOps is suspended: Flux, Argo CD and hubs deploy nothing to the cluster"
	if scope.Suspension.AfterAttack {
		return suspended + ". When the repository is clean: " + release
	}
	return suspended + " until a newer commit passes refloat check. To end this earlier: " + release
}

// Suspended returns the suspension of a cluster; nil if it has none, or a user has released it in the plan. plan can be nil.
func Suspended(plan *v1beta1.RecoveryPlan, cluster v1beta1.KnownIncarnation) *v1beta1.SuspendedCluster {
	if plan != nil && plan.Annotations[keys.AnnotationReleased] == string(cluster.UID) {
		return nil
	}
	return cluster.Suspended
}

// StaysSuspended returns why a check of a plan does not release its suspended cluster; empty if it does. passed is
// the commit that passed the check, or empty.
func StaysSuspended(plan *v1beta1.RecoveryPlan, s *v1beta1.SuspendedCluster, passed string) string {
	switch {
	case s.AfterAttack || plan.Status.Compromise != nil:
		return "when the repository is clean: refloat cluster release " + plan.Name
	case s.ReleasedAt != nil: // a part of the cluster may follow the branch already
		return ""
	case passed == "":
		return "the newest commit does not pass refloat check"
	case passed == s.Avoid:
		return fmt.Sprintf("the branch still has commit %.12s", passed)
	}
	return ""
}
