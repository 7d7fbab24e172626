package queue

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Retry returns the cluster with which a retry continues, or a Fault if it cannot. The caller
// checks whether the cluster still exists.
func Retry(run, failed *v1beta1.RecoveryRun) (*v1beta1.Incarnation, *v1beta1.RetriedRun, *recovery.Fault) {
	no := func(why string) (*v1beta1.Incarnation, *v1beta1.RetriedRun, *recovery.Fault) {
		return nil, nil, recovery.Faultf(v1beta1.ReasonRequestRefused,
			"run %s cannot be retried: %s; start a rebuild instead", run.Spec.Rebuild.RetryOf, why)
	}
	if failed == nil {
		return no("it does not exist in namespace " + run.Namespace)
	}
	if why := WhyNoRetry(failed, run.Status.Pinned.PlanUID); why != "" {
		return no(why)
	}
	return failed.Status.Target.DeepCopy(), Retried(failed), nil
}

// WhyNoRetry returns why a run cannot be retried for a plan; empty if its record allows it.
func WhyNoRetry(failed *v1beta1.RecoveryRun, plan types.UID) string {
	f, target, pinned := failed.Status.Failure, failed.Status.Target, failed.Status.Pinned
	switch {
	case !failed.Finished():
		return "it has not ended"
	case f == nil:
		return "it did not fail"
	case failed.Spec.Operation != v1beta1.OperationRebuild:
		return "it is a " + string(failed.Spec.Operation) + ", not a Rebuild"
	case pinned == nil:
		return "it never started"
	case pinned.PlanUID != plan:
		return "it is a run of another plan"
	case !target.HasCluster():
		return "it failed in " + string(f.Phase) + ", before it created a cluster"
	case f.Reason == v1beta1.ReasonIdentityChanged, f.Reason == v1beta1.ReasonClusterDeleted, f.Reason == v1beta1.ReasonManagementCluster:
		return "its cluster was replaced or deleted (" + f.Reason + ")"
	}
	return ""
}

// Retried returns status.retried for the run that follows a failed one.
func Retried(failed *v1beta1.RecoveryRun) *v1beta1.RetriedRun {
	retried := &v1beta1.RetriedRun{
		Name:      failed.Name,
		StartedAt: *failed.Status.StartedAt,
	}
	if first := failed.Status.Retried; first != nil {
		retried.StartedAt = first.StartedAt
	}
	return retried
}
