package teardown

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// MaxLeft limits how many leftovers a record names. maxID and maxWhy limit the length of their
// texts.
const MaxLeft = 64

const maxID = 512

const maxWhy = 256

// drainFirst drains the cluster before its deletion is recorded; nil if that is done or not needed.
// A cluster that never answered has no external resources that Refloat could know of.
func drainFirst(o recovery.Observation, inc *v1beta1.Incarnation) *recovery.Decision {
	deleting := o.Run.Status.Deletion.RequestedAt != nil || !o.Cluster.DeletingSince.IsZero()
	if deleting || inc.KubeSystemUID == "" || !recovery.IntentOf(o.Run).Drains {
		return nil
	}
	return Draining(o, inc)
}

// DrainsYet reports whether the old cluster of a failover still has to be drained before the fence
// hook, which may power it off. A cluster that only a hook fences is not drained.
func DrainsYet(run *v1beta1.RecoveryRun) bool {
	p := run.Status.Previous
	if !recovery.FenceBegan(run) || p == nil || p.KubeSystemUID == "" {
		return false
	}
	intent := recovery.IntentOf(run)
	hookAhead := recovery.FenceCall(run) != nil && recovery.FenceRecord(run) == nil
	record := run.Status.Deletion.Drain
	drained := record != nil && record.FinishedAt != nil
	return intent.Deletes() && intent.Drains && hookAhead && !drained
}

// Draining returns the next step of a drain; nil if it ended.
func Draining(o recovery.Observation, inc *v1beta1.Incarnation) *recovery.Decision {
	var d recovery.Decision
	switch record := o.Run.Status.Deletion.Drain; {
	case record == nil:
		waiting := fmt.Sprintf("the list of external resources of Cluster %s", inc.Name)
		d = JobSurvey.Await(o, waiting)
	case recovery.AwaitsBackup(o.Run):
		d = JobBackup.Await(o, "the last backup of Cluster "+inc.Name)
	case record.FinishedAt == nil:
		waiting := fmt.Sprintf("Cluster %s to release its external resources", inc.Name)
		d = JobDrain.Await(o, waiting)
	default:
		return nil
	}
	d = CheckFirst(o, d)
	return &d
}

// DeletionUnconfirmed reports whether a run failed with a recorded deletion that it could neither confirm nor
// withdraw, after a drain stopped controllers in the cluster.
func DeletionUnconfirmed(run *v1beta1.RecoveryRun) bool {
	f := run.Status.Failure
	if f == nil || f.Phase != v1beta1.PhaseTeardown && f.Phase != v1beta1.PhaseFence {
		return false
	}
	ending := recovery.Current(run) == nil && !run.Finished()
	return ending && recovery.LeftStopped(run) && run.Status.Deletion.RequestedAt != nil
}

// LivesOn reports whether to assume that a cluster with an unconfirmed deletion will stay.
func LivesOn(o recovery.Observation) bool {
	if !DeletionUnconfirmed(o.Run) {
		return false
	}
	return o.Cluster.Silent != "" || o.Cluster.Exists && o.Cluster.UID == o.Run.Status.Previous.UID && o.Cluster.DeletingSince.IsZero()
}

// DrainMandate returns what a drain may delete outside of the cluster. Data needs a waiver in the plan.
func DrainMandate(run *v1beta1.RecoveryRun, now time.Time) drain.Mandate {
	rules := LossRules(recovery.OutgoingPlan(run), now)
	return drain.Mandate{Drill: run.IsDrill(), MayLose: rules.WaivesData}
}

// KeptOutside returns the external resources of a survey that can outlive their objects: those that are kept on
// purpose, and DNS names.
func KeptOutside(record *v1beta1.DrainRecord) []drain.Entry {
	var out []drain.Entry
	for _, l := range record.Left {
		if l.Kept || l.Kind == drain.DNSName {
			out = append(out, drain.Entry{Kind: l.Kind, ID: l.ID, Object: l.Object, Kept: l.Kept, Why: l.Why})
		}
	}
	return out
}

// Surveyed is the result of the survey before a drain.
type Surveyed struct {
	drain.Survey
	// Outcome and Message are set if the cluster is not drained.
	Outcome v1beta1.DrainOutcome
	Message string
}

// RecordSurvey stores what was found before anything is released.
func RecordSurvey(run *v1beta1.RecoveryRun, found Surveyed, now time.Time) {
	record := &v1beta1.DrainRecord{StartedAt: *recovery.Micro(now), Found: int32(len(found.Ledger))}
	run.Status.Deletion.Drain = record
	if !found.Newest.IsZero() {
		at := metav1.NewTime(found.Newest)
		record.Newest = &at
	}
	left(record, found.Ledger) // until the drain releases it
	switch {
	case found.Outcome != "":
		end(record, found.Outcome, found.Message, now)
	case !found.Needed && !recovery.AwaitsBackup(run):
		end(record, v1beta1.DrainNothing, "there were no external resources to release", now)
	}
}

// RecordBackup stores the last backup, which is nil if none was needed. The time for the drain starts now.
func RecordBackup(run *v1beta1.RecoveryRun, backup *v1beta1.DataRecord, now time.Time) {
	record := run.Status.Deletion.Drain
	run.Status.Data, record.BackedUp, record.StartedAt, record.Paused = backup, true, *recovery.Micro(now), nil
}

// RecordDrain stores how a drain ended.
func RecordDrain(run *v1beta1.RecoveryRun, out drain.Outcome, now time.Time) {
	record := run.Status.Deletion.Drain
	if !out.Unreadable {
		left(record, out.Left)
	}
	outcome := v1beta1.DrainComplete
	message := fmt.Sprintf("%d of %d external resources were released", max(record.Found-record.LeftCount, 0), record.Found)
	if !out.Complete {
		outcome = v1beta1.DrainTimedOut
		message += "; it timed out while waiting for " + out.Waiting
	}
	if len(out.Refused) > 0 {
		message += "; refused: " + recovery.Some(out.Refused)
	}
	end(record, outcome, message, now)
}

func end(record *v1beta1.DrainRecord, outcome v1beta1.DrainOutcome, message string, now time.Time) {
	record.Outcome, record.Message, record.FinishedAt = outcome, text.Shorten(message, recovery.MaxMessage), recovery.Micro(now)
}

// left stores the external resources that still exist.
func left(record *v1beta1.DrainRecord, entries []drain.Entry) {
	record.LeftCount = int32(len(entries))
	record.Left = listed(entries, func(e drain.Entry) string {
		switch {
		case e.Why != "":
			return text.Shorten(e.Why, maxWhy)
		case e.Kept:
			return "kept by persistentVolumeReclaimPolicy"
		}
		return "its object still existed when the cluster was deleted"
	})
}

func listed(entries []drain.Entry, why func(drain.Entry) string) []v1beta1.Leftover {
	var out []v1beta1.Leftover
	for _, e := range entries[:min(len(entries), MaxLeft)] {
		out = append(out, v1beta1.Leftover{
			Kind:   e.Kind,
			ID:     text.Shorten(e.ID, maxID),
			Object: text.Shorten(e.Object, maxID),
			Kept:   e.Kept,
			Why:    why(e),
		})
	}
	return out
}

// RecordResumed records that the cluster's controllers were started again, or why not.
func RecordResumed(run *v1beta1.RecoveryRun, err error, now time.Time) {
	if err == nil {
		run.Status.Data = nil // it is no longer the last backup
	}
	record := run.Status.Deletion.Drain
	record.ResumedAt = recovery.Micro(now)
	if err == nil {
		message := strings.TrimPrefix(record.Message+"; stopped workloads were restarted, because the cluster is not deleted", "; ")
		record.Message = text.Shorten(message, recovery.MaxMessage)
		return
	}
	record.Message = fmt.Sprintf("stopped workloads could not be restarted (%v): if the cluster stays, "+
		"delete ValidatingAdmissionPolicy %s, and scale up those with the annotation %s",
		err, manifests.DrainGuard, keys.AnnotationReplicasBeforeTeardown)
	if fault := recovery.AsFault(err); fault != nil && fault.Reason == v1beta1.ReasonDrainInterrupted {
		record.Message = fault.Message
	} else if recovery.BacksUp(recovery.ScopeOf(run)) {
		record.Message += ", and patch those with the annotation " + keys.AnnotationResumeWith + " as it says"
	}
	record.Message = text.Shorten(record.Message, recovery.MaxMessage)
	if f := run.Status.Failure; f != nil { // part of the failure, because the user has to act
		message := fmt.Sprintf("%s; Cluster %s had been drained: %s", f.Message, run.Status.Previous.Name, record.Message)
		f.Message = text.Shorten(message, recovery.MaxFailure)
	}
}

// Undrained is the warning in the message about a cluster that was deleted without a drain.
const Undrained = " without a drain; check for leftover load balancers, volumes and other external resources"

// deletedMessage says that a cluster is deleted and, if that is known, that nothing is left.
func deletedMessage(run *v1beta1.RecoveryRun) string {
	inc, record := recovery.Outgoing(run), run.Status.Deletion.Drain
	switch {
	case run.Status.Pinned != nil && run.Status.Pinned.Borrowed != "":
		return "deleted; the provider does not undo its changes to " + run.Status.Pinned.Borrowed
	case record != nil && (record.LeftCount > 0 || record.Outcome == v1beta1.DrainUnreachable || record.Outcome == v1beta1.DrainSkipped):
		return "deleted"
	case inc != nil && record == nil && inc.KubeSystemUID != "" && recovery.OutgoingPlan(run).Teardown.Drain.Policy == v1beta1.DrainSkip:
		return "deleted" + Undrained
	case record == nil && run.Status.Loss != nil && run.Status.Loss.Unreadable != "": // it was dead, and had no ledger
		return "deleted" + Undrained
	}
	return "deleted, nothing is left"
}

// drainMessage returns the drain's part of the phase's message.
func drainMessage(record *v1beta1.DrainRecord) string {
	if record == nil || record.Outcome == v1beta1.DrainNothing && record.LeftCount == 0 {
		return ""
	}
	s := "; drain: " + record.Message
	var kept, leaked []string
	for _, l := range record.Left {
		if l.Kept {
			kept = append(kept, l.Kind+" "+l.ID)
		} else {
			leaked = append(leaked, l.Kind+" "+l.ID)
		}
	}
	if len(leaked) > 0 {
		s += fmt.Sprintf("; check for leftovers (%d): %s", len(leaked), recovery.Some(leaked))
	}
	if len(kept) > 0 {
		s += fmt.Sprintf("; kept on purpose (%d): %s", len(kept), recovery.Some(kept))
	}
	if more := int(record.LeftCount) - len(record.Left); more > 0 {
		s += fmt.Sprintf("; %d more are left, and not listed", more)
	}
	return s
}
