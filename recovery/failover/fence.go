package failover

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Fence stops the active cluster. It raises the epoch of the active-cluster record, then calls the hook
// and deletes the Cluster, as the plan sets.
func Fence(o recovery.Observation) recovery.Decision {
	d := fencing(o)
	if recovery.AskedUnfenced(o.Run) {
		return unfenced(o, d)
	}
	return d
}

// LateFence asks a user once the time limit of the fence has passed. The run keeps trying to fence.
func LateFence(o recovery.Observation, d recovery.Decision) *recovery.Decision {
	if f := o.Run.Status.Failover; d.Action != recovery.Wait || f.Fence != v1beta1.FenceStarted || f.WaiverDigest != "" {
		return nil
	}
	message := fmt.Sprintf("fencing did not end within %s; it waits for %s", text.Duration(recovery.FenceTimeout(o.Run)), d.Waiting)
	return &recovery.Decision{Action: recovery.AskUnfenced, Message: message}
}

func fencing(o recovery.Observation) recovery.Decision {
	f, previous := o.Run.Status.Failover, o.Run.Status.Previous
	if !recovery.FenceBegan(o.Run) {
		return teardown.CheckFirst(o, recovery.Decision{Action: recovery.RaiseEpoch})
	}
	if teardown.DrainsYet(o.Run) {
		if d := teardown.Draining(o, previous); d != nil {
			return *d
		}
	}
	if call := recovery.FenceCall(o.Run); call != nil {
		d, work := call.Next(o), o.Jobs[recovery.JobCall]
		if d != nil && d.Action == recovery.RecordJob && work.State == recovery.WorkFailed {
			return recovery.Decision{Action: recovery.AskUnfenced, Message: work.Fault.Message} // the call stays open
		}
		if d != nil {
			return *d
		}
	}
	from := recovery.OutgoingSide(o.Run)
	message := "there was nothing to fence: Cluster " + from.Cluster + " does not exist"
	if f.FromIdle {
		message = "there was nothing to fence: the failover to Cluster " + from.Cluster + " ended before users were sent there"
	}
	if record := recovery.FenceRecord(o.Run); record != nil {
		message = "hook fence answered " + record.Message
	}
	if previous == nil || !recovery.IntentOf(o.Run).Deletes() {
		return recovery.Decision{Action: recovery.Advance, Message: message}
	}
	if o.Cluster.Silent != "" {
		return unreachable(o)
	}
	return teardown.DeleteCluster(o, previous)
}

// unreachable waits for the old cluster's management cluster, which has to delete the Cluster. It
// may be lost, too, so a user is asked after SilenceTimeout.
func unreachable(o recovery.Observation) recovery.Decision {
	what := fmt.Sprintf("Cluster %s cannot be deleted: %s", recovery.OutgoingSide(o.Run).Cluster, o.Cluster.Silent)
	if o.Now.Sub(recovery.Current(o.Run).StartedAt.Time) < recovery.SilenceTimeout {
		return recovery.Decision{Action: recovery.Wait, Waiting: "its management cluster to answer: " + what, Again: lookElsewhere}
	}
	return recovery.Decision{Action: recovery.AskUnfenced, Message: what}
}

// unfenced keeps trying to fence, and waits for a user to let the run continue without a fence.
func unfenced(o recovery.Observation, d recovery.Decision) recovery.Decision {
	if d.Action == recovery.Advance || d.Action == recovery.Fail {
		return d // the fence succeeded, or has to stop
	}
	var refused []string
	for i := range o.Approvals {
		a := &o.Approvals[i]
		if why := whyNotUnfenced(o, a); why != "" {
			refused = append(refused, fmt.Sprintf("approval %s does not count: %s", a.Name, why))
			continue
		}
		return recovery.Decision{Action: recovery.TakeApproval, Approval: a}
	}
	if back := EndRevived(o); back != nil {
		return *back
	}
	if d.Action != recovery.Wait && d.Action != recovery.AskUnfenced {
		return d
	}
	slices.Sort(refused)
	waiting := fmt.Sprintf("a decision, because Cluster %s could not be fenced: make sure that it is stopped, "+
		"then run refloat run approve %s -n %s --unfenced --reason WHY, or refloat run cancel %s -n %s --reason WHY",
		recovery.OutgoingSide(o.Run).Cluster, o.Run.Name, o.Run.Namespace, o.Run.Name, o.Run.Namespace)
	if c := o.Run.Condition(v1beta1.ConditionFenced); c != nil {
		waiting += " (" + c.Message + ")"
	}
	if len(refused) > 0 {
		waiting += " (" + recovery.Some(refused) + ")"
	}
	return recovery.Decision{Action: recovery.Wait, Waiting: waiting, Since: recovery.AskedAt(o.Run), Again: 5 * recovery.LookAgain}
}

// whyNotUnfenced returns why an approval does not let the run continue without a fence; empty if it
// does. The requester can give it, unless the plan requires a second user.
func whyNotUnfenced(o recovery.Observation, a *v1beta1.RunApproval) string {
	if !a.Spec.Unfenced {
		return "it was given without --unfenced"
	}
	return cmp.Or(consent.Mismatch(o.Run.Status.Failover.WaiverDigest, a, o.Now), consent.WhyNotBy(o.Run, a.Spec.ApprovedBy), o.Unproven)
}

// RecordAskUnfenced records that the fence failed, and what a user has to approve.
func RecordAskUnfenced(run *v1beta1.RecoveryRun, message string, now time.Time) {
	run.Status.Failover.WaiverDigest = "sha256:" + text.Digest("unfenced\n"+recovery.ApprovalDigest(run))
	recovery.SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionFalse, v1beta1.ReasonUnfenced, message)
}

// RecordUnfenced lets the run continue without a fence after a user approved that.
func RecordUnfenced(run *v1beta1.RecoveryRun, a *v1beta1.RunApproval, now time.Time) {
	run.Status.Failover.Fence = v1beta1.FenceWaived
	message := fmt.Sprintf("NOT fenced; %s let the run continue: %s", a.Spec.ApprovedBy, a.Spec.Reason)
	recovery.SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionFalse, v1beta1.ReasonUnfenced, message)
	recovery.RecordAdvance(run, message, now)
}
