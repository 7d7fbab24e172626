package notifications

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	// maxOpen is how many open events fit into the status of a Notifier.
	maxOpen = 2000
	// quiet is the time between two messages that people read, unless an event is critical.
	quiet = time.Minute
	// Refresh is how often Alertmanager gets the open events again, because it forgets alerts.
	Refresh = 4 * time.Minute
	// firstRetry and lastRetry limit the delay after a failed attempt.
	firstRetry = 5 * time.Second
	lastRetry  = 2 * time.Minute
)

// Decision is what a Notifier does now.
type Decision struct {
	// Send lists the events to send now.
	Send []Event
	// Again is when to decide again without a change of any object; zero for never.
	Again time.Time
}

// Decide compares the current events with those that the receiver got.
func Decide(n *v1beta1.Notifier, current []Event, now time.Time) Decision {
	pending := unsent(n, current)
	var earliest time.Time
	if last := n.Status.LastSentAt; last != nil && !last.After(now) { // the clock may have been set back
		switch n.Spec.Type {
		case v1beta1.ReceiverSlack, v1beta1.ReceiverTeams, v1beta1.ReceiverEmail:
			if !slices.ContainsFunc(pending, urgent) {
				earliest = last.Add(quiet)
			}
		case v1beta1.ReceiverAlertmanager:
			if len(pending) == 0 {
				earliest = last.Add(Refresh)
			}
		}
	}
	if n.Spec.Type == v1beta1.ReceiverAlertmanager {
		pending = append(pending, stillOpen(n, current)...)
	}
	if retry := RetryAt(n, now); retry.After(earliest) {
		earliest = retry
	}
	switch {
	case len(pending) == 0:
		return Decision{}
	case earliest.After(now):
		return Decision{Again: earliest}
	}
	return Decision{Send: pending}
}

func urgent(e Event) bool {
	return e.State != Closed && (e.Severity == Critical || e.Type == EventTest)
}

// unsent returns the new events, and then the ends of those that are no longer current.
func unsent(n *v1beta1.Notifier, current []Event) []Event {
	var pending []Event
	sent, open, ids := sets.New(n.Status.Sent...), openIDs(n), idsOf(current)
	for _, e := range current {
		reopened := e.State == Open && len(n.Status.Open) < maxOpen && !open.Has(e.ID)
		if !sent.Has(e.ID) || reopened || e.State == Closed && open.Has(e.ID) {
			pending = append(pending, e)
		}
	}
	for _, e := range n.Status.Open {
		if !ids.Has(e.ID) {
			pending = append(pending, closing(n.Namespace, e))
		}
	}
	return pending
}

func stillOpen(n *v1beta1.Notifier, current []Event) []Event {
	pending := idsOf(unsent(n, current))
	return slices.DeleteFunc(slices.Clone(current), func(e Event) bool { return e.State != Open || pending.Has(e.ID) })
}

// openIDs returns the events whose end the receiver does not know.
func openIDs(n *v1beta1.Notifier) sets.Set[string] {
	ids := make(sets.Set[string], len(n.Status.Open))
	for _, e := range n.Status.Open {
		ids.Insert(e.ID)
	}
	return ids
}

func idsOf(events []Event) sets.Set[string] {
	ids := make(sets.Set[string], len(events))
	for _, e := range events {
		ids.Insert(e.ID)
	}
	return ids
}

// RetryAt returns until when a Notifier waits after an attempt that did not succeed; zero if it
// does not wait. A change of its spec ends the wait.
func RetryAt(n *v1beta1.Notifier, now time.Time) time.Time {
	at := n.Status.RetryAt
	if at == nil || n.Status.ObservedGeneration != n.Generation || !at.After(now) || at.Sub(now) > 2*lastRetry {
		return time.Time{} // a time far ahead was recorded with a wrong clock
	}
	return at.Time
}

// Record adds the events that the receiver accepted to the status, and forgets those that are no
// longer current.
func Record(status *v1beta1.NotifierStatus, current, accepted []Event, now time.Time) {
	sent, open := sets.New(status.Sent...), map[string]bool{}
	for _, e := range status.Open {
		open[e.ID] = true
	}
	for _, e := range accepted {
		sent.Insert(e.ID)
		if e.State == Open && !open[e.ID] && len(status.Open) < maxOpen {
			status.Open = append(status.Open, v1beta1.OpenEvent{
				ID:       e.ID,
				Type:     e.Type,
				Severity: e.Severity,
				Plan:     e.Plan,
				Since:    metav1.NewTime(e.Time),
			})
		}
		open[e.ID] = e.State == Open
	}
	status.Open = slices.DeleteFunc(status.Open, func(e v1beta1.OpenEvent) bool { return !open[e.ID] })
	status.Sent = sets.List(sent.Intersection(idsOf(current)))
	if len(accepted) > 0 {
		status.LastSentAt = new(metav1.NewTime(now))
	}
}

// RepeatOpen marks the open events as unsent if the spec has changed, because the receiver may be
// another one. Call it before the status records the new generation.
func RepeatOpen(n *v1beta1.Notifier) {
	if n.Status.ObservedGeneration == n.Generation {
		return
	}
	n.Status.Sent = sets.List(sets.New(n.Status.Sent...).Difference(openIDs(n)))
}

// RecordReady sets the Ready condition of a Notifier that works.
func RecordReady(n *v1beta1.Notifier, reason, message string, now time.Time) {
	setReady(n, metav1.ConditionTrue, reason, message, now)
	n.Status.RetryAt = nil
}

// RecordFailure sets the Ready condition of a Notifier that does not work, and when to try again.
// The delay is as long as the Notifier has been failing, so it doubles with each attempt.
func RecordFailure(n *v1beta1.Notifier, reason string, err error, now time.Time) {
	setReady(n, metav1.ConditionFalse, reason, err.Error(), now)
	since := meta.FindStatusCondition(n.Status.Conditions, v1beta1.ConditionReady).LastTransitionTime
	n.Status.RetryAt = new(metav1.NewTime(now.Add(min(max(now.Sub(since.Time), firstRetry), lastRetry))))
}

func setReady(n *v1beta1.Notifier, status metav1.ConditionStatus, reason, message string, now time.Time) {
	n.Status.ObservedGeneration = n.Generation
	meta.SetStatusCondition(&n.Status.Conditions, metav1.Condition{
		Type: v1beta1.ConditionReady, Status: status, Reason: reason, Message: text.Line(message, maxMessage),
		ObservedGeneration: n.Generation, LastTransitionTime: metav1.NewTime(now),
	})
}
