package consent

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// Approval waits until a user approves the run.
func Approval(o recovery.Observation) recovery.Decision {
	if d := rejected(o); d != nil { // HeldBack does not apply to every run
		return *d
	}
	if d := HeldBack(o); d != nil && o.Run.Status.Compromised == nil { // holds and budgets are about deletions
		return *d
	}
	asked, previous := o.Run.Status.Approval, recovery.OutgoingTarget(o.Run)
	if asked == nil {
		return recovery.Failedf(o, v1beta1.ReasonApprovalRequired,
			"status.approval of the run is missing, probably because its status was edited; start another run")
	}
	if o.Cluster.Exists && o.Cluster.UID != previous.UID {
		return recovery.Failed(o, recovery.IdentityChanged(o, &previous))
	}
	var refused []string
	for i := range o.Approvals {
		why := whyNot(o, &o.Approvals[i], o.Now)
		if why == "" {
			return recovery.Decision{Action: recovery.TakeApproval, Approval: &o.Approvals[i]}
		}
		refused = append(refused, fmt.Sprintf("approval %s does not count: %s", o.Approvals[i].Name, why))
	}
	slices.Sort(refused)
	return awaitApproval(o, refused)
}

// awaitApproval says who can approve what, and why the approvals so far do not count.
func awaitApproval(o recovery.Observation, refused []string) recovery.Decision {
	what := "the deletion of Cluster " + recovery.OutgoingTarget(o.Run).Name
	if o.Run.Status.Failover != nil {
		from, to := recovery.SidesOf(o.Run)
		what = fmt.Sprintf("the failover from Cluster %s to Cluster %s", from.Cluster, to.Cluster)
	}
	if old := o.Run.Status.Compromised; old != nil {
		what = "the replacement of the compromised Cluster " + old.Name
	}
	if _, why := requestedBy(o.Run); why != "" && SecondPerson(o.Run) {
		return recovery.Failedf(o, v1beta1.ReasonApprovalRequired, "%s cannot be approved: %s; nothing was deleted", what, why)
	}
	waiting := fmt.Sprintf("%s to approve %s: refloat run approve %s -n %s", approver(o.Run), what, o.Run.Name, o.Run.Namespace)
	d := recovery.Decision{Action: recovery.Wait, Waiting: waiting}
	if o.Run.Status.Pinned.Unpromoted != "" {
		d.Waiting += fmt.Sprintf(" (commit %.12s was set by hand, not promoted)", o.Run.Status.Pinned.Commit)
	}
	if o.Unproven != "" {
		d.Waiting += " (approvals do not count now: " + o.Unproven + ")"
	} else if len(refused) > 0 {
		d.Waiting += " (" + recovery.Some(refused) + ")"
	}
	if o.Run.Spec.Proposal != nil || o.Unproven != "" {
		d.Again = recovery.LookInQueue // no watch reports the end of this
	}
	return d
}

// whyNot returns why an approval does not count for the run; empty if it does.
func whyNot(o recovery.Observation, a *v1beta1.RunApproval, now time.Time) string {
	return cmp.Or(Mismatch(o.Run.Status.Approval.Digest, a, now), WhyNotBy(o.Run, a.Spec.ApprovedBy), o.Unproven)
}

// Mismatch returns why an approval does not match what the run asked for; empty if it does.
func Mismatch(digest string, a *v1beta1.RunApproval, now time.Time) string {
	switch {
	case a.Spec.Rejected:
		return "it is a rejection"
	case a.DeletionTimestamp != nil:
		return "it is being deleted"
	case a.Spec.Digest != digest:
		return "it does not match what the run is about to do"
	case a.Spec.ExpiresAt != nil && !now.Before(a.Spec.ExpiresAt.Time):
		return "it expired at " + text.Timestamp(a.Spec.ExpiresAt)
	}
	return ""
}

// RecordApproval stores the approval that the run took, and enters the next phase.
func RecordApproval(run *v1beta1.RecoveryRun, a *v1beta1.RunApproval, now time.Time) {
	asked := run.Status.Approval
	asked.Name, asked.ApprovedBy, asked.ApprovedAt, asked.Reason = a.Name, a.Spec.ApprovedBy, recovery.Micro(now), a.Spec.Reason
	message := "approved by " + a.Spec.ApprovedBy
	if a.Spec.Reason != "" {
		message += ": " + a.Spec.Reason
	}
	recovery.RecordAdvance(run, message, now)
}

// withdrawn fails a run whose approval no longer counts. Once the drain has begun, an approval
// cannot expire.
func withdrawn(o recovery.Observation) *recovery.Decision {
	asked, now := o.Run.Status.Approval, o.Now
	if asked == nil || asked.ApprovedAt == nil {
		return nil
	}
	if drain := recovery.PreviousDrain(o.Run); drain != nil {
		now = drain.StartedAt.Time
	}
	why := "it was deleted"
	for i := range o.Approvals {
		a := &o.Approvals[i]
		no := whyNot(o, a, now)
		if no == "" {
			return nil
		}
		if a.Name == asked.Name {
			why = no
		}
	}
	return new(recovery.Failedf(o, v1beta1.ReasonApprovalRequired,
		"approval %s by %s no longer counts: %s; %s. Start another run and have it approved",
		asked.Name, asked.ApprovedBy, why, notDeleted(o.Run)))
}
