package apply

import (
	"testing"
	"time"

	testingclock "k8s.io/utils/clock/testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/order"
)

// If no operator reports on an object, it settles after a timeout, because there is no event.
func TestMissingReportsSettleByTimer(t *testing.T) {
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	clock := testingclock.NewFakeClock(start)
	for name, then := range map[string]health.Status{"healthy": health.Healthy, "failed": health.Failed} {
		t.Run(name, func(t *testing.T) {
			g := &order.Graph{Nodes: []order.Node{node("silent"), node("behind", after(0, order.Ready))}, Waves: [][]int{{0}, {1}}}
			e, err := newEngine(g, Options{Clock: clock}.withDefaults(), nil)
			if err != nil {
				t.Fatal(err)
			}
			if got := takeAll(e.tracker.sched); len(got) != 1 {
				t.Fatalf("%d objects may go, want 1", len(got))
			}
			at := start.Add(30 * time.Second)
			e.tracker.accepted(&answer{item: 0, seen: observation{Assessment: health.Assessment{
				Status: health.Progressing, Message: "silent", Settles: &health.Settled{At: at, Status: then, Message: "silent"}}}})
			if due, ok := e.tracker.timers.next(); !ok || !due.Equal(at) {
				t.Fatalf("the timer is set for %v", due)
			}
			e.tracker.expire(at.Add(-time.Nanosecond))
			if e.tracker.tally.Healthy != 0 || e.tracker.stopping {
				t.Fatal("settled too early")
			}
			e.tracker.expire(at)
			if then == health.Failed {
				if !e.tracker.stopping || !e.tracker.items[0].failed {
					t.Error("the failure was not taken up")
				}
				return
			}
			if got := takeAll(e.tracker.sched); len(got) != 1 || e.tracker.items[0].seen.Message != "silent" {
				t.Errorf("%d objects may go behind it, want 1", len(got))
			}
		})
	}
}

// A new observation replaces the pending status.
func TestNewReportsReplaceThePendingStatus(t *testing.T) {
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	g := &order.Graph{Nodes: []order.Node{node("silent")}, Waves: [][]int{{0}}}
	e, err := newEngine(g, Options{Clock: testingclock.NewFakeClock(start)}.withDefaults(), nil)
	if err != nil {
		t.Fatal(err)
	}
	at := start.Add(30 * time.Second)
	e.tracker.accepted(&answer{item: 0, seen: observation{version: "1", Assessment: health.Assessment{
		Status: health.Progressing, Settles: &health.Settled{At: at, Status: health.Healthy}}}})
	e.tracker.observed(&observed{item: 0, version: "2",
		Status: health.Progressing, Message: "at work"})
	e.tracker.expire(at)
	if e.tracker.tally.Healthy != 0 || e.tracker.items[0].seen.Message != "at work" {
		t.Errorf("%s %q", e.tracker.items[0].seen.Status, e.tracker.items[0].seen.Message)
	}
}

func TestCheckOfTheRepository(t *testing.T) {
	with := node("a")
	c := &manifests.HealthCheck{Current: "data.x == 'y'"}
	with.Object.Rules = &manifests.Rules{Health: c}
	e, err := newEngine(&order.Graph{Nodes: []order.Node{with, node("b")}, Waves: [][]int{{0, 1}}}, Options{}.withDefaults(), nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := e.check(with.Object.ID()); got != c {
		t.Errorf("got %v", got)
	}
	if got := e.check(node("b").Object.ID()); got != nil {
		t.Errorf("an object without a rule has %v", got)
	}
	if got := e.check(node("c").Object.ID()); got != nil {
		t.Errorf("an unknown object has %v", got)
	}
}
