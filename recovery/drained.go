package recovery

import "github.com/refloat-dev/refloat/api/v1beta1"

// DrainInterrupted reports whether a drain began in a cluster that was not deleted. Its Flux and Argo CD
// controllers then have to be started again.
func DrainInterrupted(run *v1beta1.RecoveryRun) bool {
	return LeftStopped(run) && run.Status.Deletion.RequestedAt == nil
}

// LeftStopped reports whether a drain may have left controllers stopped. It is false if a user
// confirmed that the cluster is stopped for good.
func LeftStopped(run *v1beta1.RecoveryRun) bool {
	drain, f := PreviousDrain(run), run.Status.Failover
	if f != nil && f.Fence == v1beta1.FenceWaived {
		return false
	}
	if drain == nil || drain.ResumedAt != nil {
		return false
	}
	return drain.FinishedAt == nil || drain.Outcome == v1beta1.DrainComplete || drain.Outcome == v1beta1.DrainTimedOut
}
