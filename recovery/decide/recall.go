package decide

import (
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
)

// The controller may be down for hours after it recorded a deletion and before it sends it, and
// users may object in that time. So a deletion that was not sent is decided again, as if
// it had not been recorded. Any other decision withdraws the record.

// Unsent reports whether the run recorded the deletion of a cluster that it did not create, but the
// Cluster is not being deleted.
func Unsent(o recovery.Observation) bool {
	return deletionRecorded(o.Run) && o.Cluster.Exists && o.Cluster.UID == o.Run.Status.Previous.UID && o.Cluster.DeletingSince.IsZero()
}

// Unrecorded returns the run as it was before it recorded a deletion that was not sent. Other runs
// are returned unchanged.
func Unrecorded(o recovery.Observation) *v1beta1.RecoveryRun {
	if !Unsent(o) {
		return o.Run
	}
	run := o.Run.DeepCopy()
	run.Status.Deletion.RequestedAt = nil
	return run
}

func reconsider(o recovery.Observation) recovery.Decision {
	o.Run = Unrecorded(o)
	d := decide(o)
	if d.Reason == v1beta1.ReasonBudgetExceeded { // a budget counts its hour from the record
		return consent.TooLateToWait(o, d.Waiting)
	}
	if d.Action == recovery.RecordDelete {
		d.Action = recovery.Delete
	}
	return d
}
