// Package notifications decides what a Notifier sends. Find derives the current events from the
// status of runs, schedules and policies, and Decide compares them with what the receiver got. No
// other controller calls this package or waits for it.
package notifications

import (
	"fmt"
	"strings"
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
	// Message has the cause and then the details, in one line.
	Message string `json:"message"`
	// Command is what a user can run next.
	Command string `json:"command,omitempty"`
	// URL leads to the web page; empty unless the controller knows its address.
	URL string `json:"url,omitempty"`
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

// Link returns the address of the view for an event in the web page at an address; empty if that is empty. The view of
// a plan has its outage and the button that snoozes.
func (e Event) Link(page string) string {
	base := strings.TrimSuffix(page, "/")
	switch {
	case page == "":
		return ""
	case e.Run != "" && e.Type != v1beta1.EventOutage:
		return base + "/runs/" + e.Namespace + "/" + e.Run
	case e.Plan != "":
		return base + "/plans/" + e.Namespace + "/" + e.Plan
	}
	return base + "/?namespace=" + e.Namespace
}

func stamp(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
