package notifications

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules"
)

// maxEvents is how many IDs fit into the status of a Notifier.
const maxEvents = 20000

// byUrgency is the order in which events are sent, after the critical ones.
var byUrgency = []v1beta1.EventType{
	v1beta1.EventOutage, v1beta1.EventApprovalWaiting, EventTest, v1beta1.EventRunFailed, v1beta1.EventFellBack,
	v1beta1.EventNotAsBefore, v1beta1.EventUnrecoverable, v1beta1.EventRebuildLate, v1beta1.EventDrillMissed, v1beta1.EventSwitched,
	v1beta1.EventTeardownNear, v1beta1.EventWatchdog,
}

// Objects are the objects in the namespace of a Notifier. Find does not change them.
type Objects struct {
	Plans     []v1beta1.RecoveryPlan
	Runs      []v1beta1.RecoveryRun
	Schedules []v1beta1.RecoverySchedule
	Records   []v1beta1.ClusterRecord
	Policies  []v1beta1.FailoverPolicy
}

// Find returns the current events for a Notifier, the most urgent first. again is when another event
// is due without a change of any object; zero if none is.
func Find(n *v1beta1.Notifier, o Objects, now time.Time) (events []Event, again time.Time, err error) {
	selects, err := selector(&n.Spec, o)
	if err != nil {
		return nil, time.Time{}, err
	}
	for i := range o.Plans {
		events = append(events, OfPlan(&o.Plans[i])...)
	}
	for i := range o.Policies {
		events = append(events, ofPolicy(&o.Policies[i], o.Runs, now)...)
	}
	events = append(events, ofSchedules(o, now)...)
	for i := range o.Runs {
		events = append(events, OfRun(&o.Runs[i], now)...)
		if due := Due(&o.Runs[i]); due.After(now) {
			again = deadline.Earlier(again, due)
		}
	}
	open := openIDs(n)
	events = slices.DeleteFunc(events, func(e Event) bool {
		history := e.State != Open && e.Time.Before(n.CreationTimestamp.Time) && !open.Has(e.ID)
		// A plan that is gone has no labels, so its policy tells all notifiers of the namespace.
		planGone := e.Type == v1beta1.EventUnrecoverable && e.Policy != ""
		selected := planGone || selects(e.Plan)
		return history || !wants(&n.Spec, e.Type) || !selected
	})
	events = append(events, test(n, now)...)
	if slices.Contains(n.Spec.Events, v1beta1.EventWatchdog) {
		beat := now.Truncate(WatchdogEvery)
		events, again = append(events, watchdog(n, beat)), deadline.Earlier(again, beat.Add(WatchdogEvery))
	}
	slices.SortFunc(events, func(a, b Event) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), a.Time.Compare(b.Time), cmp.Compare(a.Plan, b.Plan), cmp.Compare(a.ID, b.ID))
	})
	return events[:min(len(events), maxEvents)], again, nil
}

func rank(e Event) int {
	if e.Severity == Critical {
		return slices.Index(byUrgency, e.Type) - len(byUrgency)
	}
	return slices.Index(byUrgency, e.Type)
}

func wants(spec *v1beta1.NotifierSpec, kind v1beta1.EventType) bool {
	if len(spec.Events) > 0 {
		return slices.Contains(spec.Events, kind)
	}
	needsNoAction := kind == v1beta1.EventTeardownNear || kind == v1beta1.EventSwitched
	return spec.Type != v1beta1.ReceiverPagerDuty || !needsNoAction
}

// selector returns a function that reports whether a Notifier applies to a plan.
func selector(spec *v1beta1.NotifierSpec, o Objects) (func(plan string) bool, error) {
	names := sets.New[string]()
	switch {
	case spec.PlanRef != nil:
		names.Insert(spec.PlanRef.Name)
	case spec.PlanSelector != nil:
		s, err := metav1.LabelSelectorAsSelector(spec.PlanSelector)
		if err != nil {
			return nil, fmt.Errorf("spec.planSelector: %w", err)
		}
		for i := range o.Plans {
			if s.Matches(labels.Set(o.Plans[i].Labels)) {
				names.Insert(o.Plans[i].Name)
			}
		}
	case spec.ScheduleRef != nil:
		i := slices.IndexFunc(o.Schedules, func(s v1beta1.RecoverySchedule) bool { return s.Name == spec.ScheduleRef.Name })
		if i < 0 {
			return nil, fmt.Errorf("spec.scheduleRef: schedule %s not found", spec.ScheduleRef.Name)
		}
		selects, invalid := schedules.Selector(&o.Schedules[i].Spec)
		for i := range o.Plans {
			if invalid != nil || selects(&o.Plans[i]) { // a mistake in the schedule must not silence the notifier
				names.Insert(o.Plans[i].Name)
			}
		}
	default:
		return func(string) bool { return true }, nil
	}
	return names.Has, nil
}

func test(n *v1beta1.Notifier, now time.Time) []Event {
	value := n.Annotations[keys.AnnotationTest]
	if value == "" {
		return nil
	}
	return one(Event{
		ID: idOf(EventTest, n.UID, value), Type: EventTest, State: Once, Namespace: n.Namespace, Time: now,
		Title: fmt.Sprintf("Test of notifier %s/%s", n.Namespace, n.Name), Message: "Refloat can reach this receiver.",
	})
}

// WatchdogEvery is the time between two Watchdog events.
const WatchdogEvery = time.Minute

func watchdog(n *v1beta1.Notifier, beat time.Time) Event {
	return Event{
		ID: idOf(v1beta1.EventWatchdog, n.UID, beat.Unix()), Type: v1beta1.EventWatchdog, State: Once, Namespace: n.Namespace, Time: beat,
		Title:   "Refloat is running",
		Message: fmt.Sprintf("Notifier %s/%s sends this every minute. When it stops, outages are no longer reported.", n.Namespace, n.Name),
	}.tidy()
}

func one(e Event) []Event { return []Event{e.tidy()} }

// tidy completes an event and bounds its texts, which can quote users and other programs.
func (e Event) tidy() Event {
	e.Severity = cmp.Or(e.Severity, severityOf(e))
	e.Title, e.Message, e.Command = text.Line(e.Title, maxTitle), text.Line(e.Message, maxMessage), text.Line(e.Command, maxTitle)
	e.Time = e.Time.UTC().Truncate(time.Second)
	return e
}
