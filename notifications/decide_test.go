package notifications

import (
	"errors"
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestDecide(t *testing.T) {
	outage, failure := Event{ID: "o", Type: v1beta1.EventOutage, State: Open, Severity: Critical}, Event{ID: "f", Type: v1beta1.EventRunFailed, State: Once}
	resolved := outage
	resolved.State = Closed
	const slack, hook, alerts = v1beta1.ReceiverSlack, v1beta1.ReceiverWebhook, v1beta1.ReceiverAlertmanager
	for name, test := range map[string]struct {
		to           v1beta1.ReceiverType
		got, current []Event
		since        time.Duration // since the receiver got the events
		want         string
		again        time.Duration
	}{
		"new":                             {to: slack, current: []Event{outage, failure}, want: "o open,f once,"},
		"already sent":                    {to: slack, got: []Event{outage, failure}, current: []Event{outage, failure}, since: time.Hour},
		"ended":                           {to: slack, got: []Event{outage, failure}, since: time.Hour, want: "o closed,"},
		"resolved":                        {to: hook, got: []Event{outage}, current: []Event{resolved}, want: "o closed,"},
		"the receiver was down all along": {to: hook, current: []Event{resolved}, want: "o closed,"},
		"opened again":                    {to: alerts, got: []Event{resolved}, current: []Event{outage}, want: "o open,"},
		"soon after a message":            {to: slack, got: []Event{outage}, current: []Event{outage, failure}, since: 10 * time.Second, again: 50 * time.Second},
		"critical, soon after":            {to: slack, got: []Event{failure}, current: []Event{outage, failure}, want: "o open,"},
		"the clock was set back":          {to: slack, got: []Event{outage}, current: []Event{outage, failure}, since: -time.Hour, want: "f once,"},
		"programs do not wait":            {to: hook, got: []Event{outage}, current: []Event{outage, failure}, want: "f once,"},
		"an alert is fresh":               {to: alerts, got: []Event{outage}, current: []Event{outage}, since: time.Minute, again: 3 * time.Minute},
		"an alert is refreshed":           {to: alerts, got: []Event{outage, failure}, current: []Event{outage, failure}, since: Refresh, want: "o open,"},
		"new alerts refresh others":       {to: alerts, got: []Event{outage}, current: []Event{outage, failure}, want: "f once,o open,"},
	} {
		n := &v1beta1.Notifier{Spec: v1beta1.NotifierSpec{Type: test.to}}
		Record(&n.Status, test.got, test.got, now.Add(-test.since))
		d, got := Decide(n, test.current, now), ""
		for _, e := range d.Send {
			got += fmt.Sprintf("%s %s,", e.ID, e.State)
		}
		if got != test.want || d.Again.IsZero() != (test.again == 0) || test.again != 0 && d.Again.Sub(now) != test.again {
			t.Errorf("%s: sends %q, again at %s; want %q, again in %s", name, got, d.Again, test.want, test.again)
		}
		Record(&n.Status, test.current, d.Send, now)
		if left := Decide(n, test.current, now).Send; len(left) > 0 || len(n.Status.Sent) > len(test.current) || len(n.Status.Open) > len(test.current) {
			t.Errorf("%s: afterwards, it sends %v with the status %+v", name, left, n.Status)
		}
	}
}

func TestRetries(t *testing.T) {
	n, at := &v1beta1.Notifier{}, now
	var waits []time.Duration
	for range 8 {
		RecordFailure(n, "Failed", errors.New("no"), at)
		waits, at = append(waits, RetryAt(n, at).Sub(at)), RetryAt(n, at)
	}
	if got, want := fmt.Sprint(waits), "[5s 5s 10s 20s 40s 1m20s 2m0s 2m0s]"; got != want {
		t.Errorf("waits %s, want %s", got, want)
	}
	n.Status.RetryAt = new(metav1.NewTime(now.Add(time.Hour)))
	if !RetryAt(n, now).IsZero() {
		t.Error("it waits for a time from a wrong clock")
	}
	RecordFailure(n, "Failed", errors.New("no"), now)
	if n.Generation++; !RetryAt(n, now).IsZero() {
		t.Error("it waits although its spec has changed")
	}
}

func TestWatchdog(t *testing.T) {
	n := &v1beta1.Notifier{Spec: v1beta1.NotifierSpec{Type: v1beta1.ReceiverAlertmanager}}
	if events, _, _ := Find(n, Objects{}, now); len(events) > 0 {
		t.Errorf("a notifier that did not ask for it gets %v", events)
	}
	n.Spec.Events = []v1beta1.EventType{v1beta1.EventWatchdog}
	at := now
	for range 3 {
		current, again, err := Find(n, Objects{}, at)
		d := Decide(n, current, at)
		if err != nil || len(d.Send) != 1 || !again.After(at) || again.Sub(at) > WatchdogEvery {
			t.Fatalf("at %s, it sends %v and looks again at %s: %v", at, d.Send, again, err)
		}
		Record(&n.Status, current, d.Send, at)
		at = again
	}
}
