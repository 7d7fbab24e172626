package consent

import (
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// rejected cancels a run that a user has rejected, also if another user has approved it. The rules about a second
// person do not apply, because a rejection deletes nothing.
func rejected(o recovery.Observation) *recovery.Decision {
	asked := o.Run.Status.Approval
	for i := range o.Approvals {
		no := o.Approvals[i].Spec
		if asked == nil || !no.Rejected || no.Digest != asked.Digest {
			continue
		}
		message := "the run was rejected by " + no.ApprovedBy
		if o.Unproven != "" {
			message += " (the API server did not verify this name)"
		}
		if no.Reason != "" {
			message += ": " + no.Reason
		}
		d := recovery.Failed(o, &recovery.Fault{
			Reason:  v1beta1.ReasonCancelled,
			Cause:   v1beta1.ReasonCalledOff,
			Message: message + "; " + notDeleted(o.Run),
		})
		return &d
	}
	return nil
}
