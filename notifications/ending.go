package notifications

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// closing returns the end of an event that is no longer current. It says only what is certain without the objects that
// caused the event, because they may no longer exist. Complete adds the rest.
func closing(namespace string, open v1beta1.OpenEvent) Event {
	e := Event{
		ID:        open.ID,
		Type:      open.Type,
		State:     Closed,
		Severity:  open.Severity,
		Namespace: namespace,
		Plan:      open.Plan,
		Time:      open.Since.Time,
		Command:   "refloat status -n " + namespace,
	}
	plan, since := namespace+"/"+open.Plan, stamp(open.Since.Time)
	switch open.Type {
	case v1beta1.EventOutage:
		e.Title = "Closed: outage of plan " + plan
		e.Message = fmt.Sprintf("No policy reports the outage of %s any more. Check that the cluster works.", since)
	case v1beta1.EventApprovalWaiting:
		e.Title = "Closed: request for approval of plan " + plan
		e.Message = fmt.Sprintf("The request of %s no longer needs an answer.", since)
	case v1beta1.EventUnrecoverable:
		e.Title = "Closed: blockers of plan " + plan
		e.Message = "The plan no longer exists."
	default:
		e.Title = "Closed: late rebuild of plan " + plan
		e.Message = fmt.Sprintf("The rebuild that was due at %s has ended.", since)
	}
	return e.tidy()
}

// Complete returns an event as it is sent. read returns a run with all its details, which a cache drops when the run
// finishes; nil if it cannot.
func Complete(e Event, o Objects, read func(name string) *v1beta1.RecoveryRun, now time.Time) Event {
	if e.State == Closed {
		return howItEnded(e, o, read, now).tidy()
	}
	if run := read(e.Run); run != nil {
		for _, full := range OfRun(run, now) {
			if full.ID == e.ID {
				return full
			}
		}
	}
	return e
}

func howItEnded(e Event, o Objects, read func(name string) *v1beta1.RecoveryRun, now time.Time) Event {
	i := slices.IndexFunc(o.Plans, func(p v1beta1.RecoveryPlan) bool { return p.Name == e.Plan })
	if i >= 0 && e.Type == v1beta1.EventUnrecoverable {
		e.Message = endOfBlockers(&o.Plans[i], now)
	}
	for i := range o.Runs {
		if opened(&o.Runs[i], e) {
			if run := read(o.Runs[i].Name); run != nil {
				e.Run, e.Message = run.Name, endOf(run, e.Type)
			}
		}
	}
	return e
}

// endOfBlockers says why the blockers of a plan that exists are no longer reported.
func endOfBlockers(plan *v1beta1.RecoveryPlan, now time.Time) string {
	if active := plan.FailedOverTo(); active != "" {
		return "The plan has failed over to plan " + active + "."
	}
	switch status, why := verdict.Standing(plan, now); status {
	case metav1.ConditionTrue:
		return "The cluster can be rebuilt again."
	case metav1.ConditionFalse:
		return "A later check has replaced them."
	default:
		return "It is unknown whether the cluster can be rebuilt: " + why
	}
}

// opened reports whether a run caused an event that has an end.
func opened(run *v1beta1.RecoveryRun, e Event) bool {
	if asked := recovery.Entered(run, v1beta1.PhaseApproval); asked != nil && e.Type == v1beta1.EventApprovalWaiting {
		return run.Spec.PlanRef.Name == e.Plan && asked.StartedAt.Unix() == e.Time.Unix()
	}
	return e.Type == v1beta1.EventRebuildLate && idOf(e.Type, run.UID) == e.ID
}

// endOf says why a run no longer waits for approval, or is no longer late.
func endOf(run *v1beta1.RecoveryRun, kind v1beta1.EventType) string {
	s := &run.Status
	switch {
	case kind == v1beta1.EventApprovalWaiting && s.Approval != nil && s.Approval.ApprovedAt != nil:
		return fmt.Sprintf("%s approved run %s.", s.Approval.ApprovedBy, run.Name)
	case s.Failure != nil:
		return failureOf(run)
	case s.RecoveredAt != nil:
		return "The cluster has been up since " + stamp(s.RecoveredAt.Time) + "."
	}
	return fmt.Sprintf("Run %s continues.", run.Name)
}
