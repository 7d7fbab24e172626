// Package notifications decides what a Notifier sends. Find derives the current events from the
// status of runs, schedules and policies, and Decide compares them with what the receiver got. No
// other controller calls this package or waits for it.
package notifications

import (
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// EventTest is the type of the event that keys.AnnotationTest requests.
const EventTest v1beta1.EventType = "Test"

// Limits of the texts of an event, in bytes.
const (
	maxTitle   = 400
	maxMessage = 1000
)

// State says whether an event has an end, and whether it has ended.
type State string

const (
	// Once is an event without an end, such as a failed run.
	Once State = "once"
	// Open is an event that is sent again, as Closed, when it ends.
	Open State = "open"
	// Closed is the end of an Open event. It has the same ID.
	Closed State = "closed"
)

// Severities of events. Prometheus and PagerDuty both use these words.
const (
	Critical = "critical"
	Warning  = "warning"
	Info     = "info"
)

// Event is something that happened to a plan. Its JSON form is the body that a webhook gets.
type Event struct {
	// ID is the same in every process, so that receivers can ignore a repeated event.
	ID        string            `json:"id"`
	Type      v1beta1.EventType `json:"type"`
	State     State             `json:"state"`
	Severity  string            `json:"severity"`
	Namespace string            `json:"namespace"`
	Plan      string            `json:"plan,omitempty"`
	Run       string            `json:"run,omitempty"`
	Schedule  string            `json:"schedule,omitempty"`
	Policy    string            `json:"policy,omitempty"`
	// Time is when the event began. For TeardownNear, it is when the teardown starts.
	Time  time.Time `json:"time"`
	Title string    `json:"title"`
	// Message has the details, in one line.
	Message string `json:"message"`
	// Command is what a user can run next.
	Command string `json:"command,omitempty"`
}

// severityOf returns the severity of a new event. The approval of a scheduled run is routine, and a
// schedule can ask for thousands.
func severityOf(e Event) string {
	switch {
	case e.Type == v1beta1.EventOutage,
		e.Type == v1beta1.EventApprovalWaiting && e.Schedule == "",
		e.Type == v1beta1.EventRunFailed && e.Policy != "":
		return Critical
	case e.Type == v1beta1.EventTeardownNear, e.Type == v1beta1.EventSwitched, e.Type == v1beta1.EventWatchdog, e.Type == EventTest:
		return Info
	}
	return Warning
}

// idOf returns the ID for the values that identify an event.
func idOf(values ...any) string {
	return text.Digest(fmt.Sprintln(values...))[:16]
}

// closing returns the end of an event that is no longer current. The objects that caused it may no longer exist.
func closing(namespace string, open v1beta1.OpenEvent) Event {
	e := Event{
		ID:        open.ID,
		Type:      open.Type,
		State:     Closed,
		Severity:  open.Severity,
		Namespace: namespace,
		Plan:      open.Plan,
		Time:      open.Since.Time,
	}
	plan, since := namespace+"/"+open.Plan, stamp(open.Since.Time)
	switch open.Type {
	case v1beta1.EventOutage:
		e.Title = "Closed: outage of plan " + plan
		e.Message = fmt.Sprintf("It began at %s. "+
			"Its policy was deleted or reports a newer one, or its signals no longer fail while the breaker is open.", since)
	case v1beta1.EventApprovalWaiting:
		e.Title = "Closed: request for approval of plan " + plan
		e.Message = fmt.Sprintf("The run that asked at %s was approved or has ended.", since)
	case v1beta1.EventUnrecoverable:
		e.Title = "Closed: blockers of plan " + plan
		e.Message = fmt.Sprintf("They were found at %s. "+
			"The last check found none or had no result, the plan was deleted, or its failover policy no longer misses it.", since)
	default:
		e.Title = "Closed: late rebuild of plan " + plan
		e.Message = fmt.Sprintf("The rebuild that was due at %s has ended.", since)
	}
	e.Command = "refloat get runs -n " + namespace
	return e.tidy()
}

func stamp(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
