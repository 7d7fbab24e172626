package verify

import (
	"strings"
	"testing"
	"time"

	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/manifests"
)

// scriptedClock moves the time forward when there is a wait, or triggers the next event
// instead.
type scriptedClock struct {
	clock.RealClock
	now    time.Time
	script []func() // one entry for each wait; nil moves the time forward
}

func (c *scriptedClock) Now() time.Time { return c.now }

type firedTimer struct{ c chan time.Time }

func (t firedTimer) C() <-chan time.Time    { return t.c }
func (firedTimer) Stop() bool               { return true }
func (firedTimer) Reset(time.Duration) bool { return true }

func (c *scriptedClock) NewTimer(d time.Duration) clock.Timer {
	timer := firedTimer{make(chan time.Time, 1)}
	if len(c.script) > 0 {
		next := c.script[0]
		c.script = c.script[1:]
		if next != nil {
			c.now = c.now.Add(time.Second)
			go next()
			return timer
		}
	}
	c.now = c.now.Add(d)
	timer.c <- c.now
	return timer
}

func TestAwaitStable(t *testing.T) {
	object := manifests.Object{Unstructured: managedBy(t, `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","namespace":"b"}}`, "", "")}
	events := make(chan watchEvent)
	send := func(e watchEvent) func() { return func() { events <- e } }
	listed := send(watchEvent{source: "pods/v1", whole: true, item: -1})
	down, up := send(watchEvent{item: 0, message: "Failed: it crashed"}), send(watchEvent{item: 0})
	cases := map[string]struct {
		script []func()
		took   time.Duration
		found  string
	}{
		"undisturbed":          {[]func(){listed}, 31 * time.Second, ""},
		"a relapse":            {[]func(){listed, down, up}, 33 * time.Second, ""},
		"never seen":           {nil, stabilityTimeout(30 * time.Second), "cannot watch whether"},
		"ill to the end":       {[]func(){listed, down}, stabilityTimeout(30 * time.Second), "became unhealthy 1 times, last: Failed: it crashed"},
		"up and down all long": {flapping(listed, down, up), stabilityTimeout(30 * time.Second), "last: Failed: it crashed"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			start := time.Date(2026, 3, 1, 10, 0, 0, 0, time.UTC)
			c := &scriptedClock{now: start, script: tc.script}
			v := &stabilityWatch{target: newTarget([]manifests.Object{object}, Options{Clock: c, StableFor: 30 * time.Second}, nil), events: events}
			found, err := v.awaitStable(t.Context(), newStabilityCheck(30*time.Second, []string{"pods/v1"}))
			if err != nil {
				t.Fatal(err)
			}
			if took := c.now.Sub(start); took < tc.took || took > tc.took+2*time.Second {
				t.Errorf("it took %s, want %s", took, tc.took)
			}
			if (len(found) == 0) != (tc.found == "") || len(found) > 0 && !strings.Contains(found[0].Detail, tc.found) {
				t.Errorf("found %+v, want %q", found, tc.found)
			}
		})
	}
}

func flapping(listed, down, up func()) []func() {
	out := []func(){listed}
	for range 200 {
		out = append(out, down, up)
	}
	return out
}
