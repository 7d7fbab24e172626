package steps

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// maxHubText limits the texts of a HubRecord.
const maxHubText = 1024

// detachFirst detaches the cluster from its hubs. A hub that does not answer only delays the
// deletion. One that refuses stops it, because it would refuse the next cluster, too. That does not
// apply to failovers and dead clusters, for which users are waiting.
func detachFirst(o recovery.Observation) *recovery.Decision {
	intent := recovery.IntentOf(o.Run)
	if o.Run.Status.Previous == nil || !o.Cluster.Exists || !intent.Deletes() {
		return nil
	}
	for _, hub := range recovery.OutgoingPlan(o.Run).Hubs {
		task := recovery.HubTask{Step: v1beta1.HubDetach, Hub: hub}
		if d := onHub(o, task); d != nil {
			return d
		}
		if h := task.Record(o.Run); h.Outcome == v1beta1.HubRefused && !intent.Dead() && !recovery.FailsOver(o.Run) {
			return new(recovery.Failedf(o, v1beta1.ReasonHubRefused, "hub %s: %s. Nothing was deleted", hub.Name, h.Message))
		}
	}
	return nil
}

// Reattach gives a cluster back to its hubs if the run failed before it deleted it; nil if nothing
// is left to do. It includes hubs that did not answer, because the request may have arrived. A cluster
// that was marked as compromised stays detached, and so does one in which GitOps is suspended.
func Reattach(o recovery.Observation) *recovery.Decision {
	s := o.Run.Status
	if s.Failure == nil || o.Marked != "" || !recovery.Deletes(s.Failure.Phase) || s.Previous == nil || s.Previous.DeleteRequestedAt != nil {
		return nil
	}
	if o.Suspended {
		return nil
	}
	for _, hub := range recovery.OutgoingPlan(o.Run).Hubs {
		if h := (recovery.HubTask{Step: v1beta1.HubDetach, Hub: hub}).Record(o.Run); h == nil || h.Outcome == v1beta1.HubRefused {
			continue
		}
		if d := onHub(o, recovery.HubTask{Step: v1beta1.HubReattach, Hub: hub}); d != nil {
			return d
		}
	}
	return nil
}

// announce tells the hubs that ask for it about a cluster without workloads; nil if all know it. A drill tells none,
// because they would no longer trust the live cluster.
func announce(o recovery.Observation) *recovery.Decision {
	for _, hub := range o.Run.Status.Pinned.Plan.Hubs {
		if !hub.Announce || o.Run.Spec.Operation == v1beta1.OperationDrill {
			continue
		}
		task := recovery.HubTask{Step: v1beta1.HubAnnounce, Hub: hub}
		if d := onHub(o, task); d != nil {
			return d
		}
		if h := task.Record(o.Run); h.Outcome != v1beta1.HubDone {
			return new(recovery.Failedf(o, v1beta1.ReasonHookFailed,
				"the new cluster was not announced to hub %s, so no workloads were applied: %s", hub.Name, h.Message))
		}
	}
	return nil
}

// Register registers the new cluster with one hub after the other, and then enters the next phase.
func Register(o recovery.Observation) recovery.Decision {
	for _, hub := range o.Run.Status.Pinned.Plan.Hubs {
		if d := onHub(o, recovery.HubTask{Step: v1beta1.HubRegister, Hub: hub}); d != nil {
			return *d
		}
	}
	summary, _ := registrations(o.Run)
	return recovery.Decision{Action: recovery.Advance, Message: summary}
}

// onHub returns the next action of a step; nil if it ended. A step times out only after a failed
// attempt, so a controller that was down for a long time still makes one.
func onHub(o recovery.Observation, task recovery.HubTask) *recovery.Decision {
	record := task.Record(o.Run)
	if record == nil {
		return &recovery.Decision{Action: recovery.RecordCall, Hub: &task}
	}
	if record.Outcome != "" {
		return nil
	}
	until := record.StartedAt.Add(task.Limit(o.Run))
	if o.Jobs[recovery.JobHub].State == recovery.WorkFailed || o.Jobs[recovery.JobHub].State == recovery.WorkBackoff && !o.Now.Before(until) {
		return &recovery.Decision{Action: recovery.RecordJob, Job: recovery.JobHub, Hub: &task}
	}
	waiting := fmt.Sprintf("hub %s to %s the cluster", task.Hub.Name, strings.ToLower(string(task.Step)))
	d := recovery.JobHub.Await(o, waiting)
	d.Hub, d.Since, d.Until = &task, record.StartedAt.Time, until
	return &d
}

// RecordHubStep records that a step on a hub is about to begin.
func RecordHubStep(run *v1beta1.RecoveryRun, task recovery.HubTask, now time.Time) {
	run.Status.Hubs = append(run.Status.Hubs, v1beta1.HubRecord{Name: task.Hub.Name, Step: task.Step, StartedAt: *recovery.Micro(now)})
}

// RecordHubOutcome ends a step that was recorded. message and warning are the result of work that
// succeeded.
func RecordHubOutcome(run *v1beta1.RecoveryRun, task recovery.HubTask, work recovery.Work, message, warning string, now time.Time) {
	outcome := v1beta1.HubDone
	if work.State == recovery.WorkFailed {
		outcome, message = v1beta1.HubRefused, work.Fault.Message
	} else if work.State != recovery.WorkReady {
		outcome, message = v1beta1.HubTimedOut, fmt.Sprintf("timed out after %s: %s", text.Duration(task.Limit(run)), work.Waiting)
	}
	record := task.Record(run)
	record.Outcome, record.Message, record.Warning = outcome, text.Line(message, maxHubText), text.Line(warning, maxHubText)
	run.Status.Waiting = nil
	hubs := run.Status.Pinned.Plan.Hubs
	if task.Step != v1beta1.HubRegister || task.Hub.Name != hubs[len(hubs)-1].Name {
		return
	}
	if summary, all := registrations(run); all {
		recovery.SetCondition(run, now, v1beta1.ConditionRegistered, metav1.ConditionTrue, v1beta1.ReasonSucceeded, summary)
	} else {
		recovery.SetCondition(run, now, v1beta1.ConditionRegistered, metav1.ConditionFalse, v1beta1.ReasonTimedOut, summary)
	}
}

// registrations summarizes the Register phase, and reports whether every hub has the cluster.
func registrations(run *v1beta1.RecoveryRun) (summary string, all bool) {
	var parts []string
	all = true
	for _, h := range run.Status.Hubs {
		switch {
		case h.Step != v1beta1.HubRegister:
		case h.Outcome != v1beta1.HubDone:
			all = false
			parts = append(parts, fmt.Sprintf("NOT registered with hub %s: %s", h.Name, h.Message))
		case h.Warning != "":
			parts = append(parts, fmt.Sprintf("hub %s: %s (%s)", h.Name, h.Message, h.Warning))
		default:
			parts = append(parts, fmt.Sprintf("hub %s: %s", h.Name, h.Message))
		}
	}
	summary = strings.Join(parts, "; ")
	if !all {
		summary += ". To try again: refloat cluster register " + recovery.IncomingSide(run).Plan
	}
	return summary, all
}
