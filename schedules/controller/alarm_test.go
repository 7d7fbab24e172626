package controller

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"
	testingclock "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestAlarmRingsOnTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rung := make(chan string)
		a := newAlarm(clock.RealClock{}, func(key client.ObjectKey) { rung <- key.Name })
		go a.run(t.Context())
		synctest.Wait() // it sleeps, and must be woken for an earlier time
		start := time.Now()
		a.set(client.ObjectKey{Name: "1h0m1s"}, start.Add(time.Hour+time.Second))
		a.set(client.ObjectKey{Name: "2s"}, start.Add(2*time.Second))
		for range 2 {
			if name, after := <-rung, time.Since(start); name != after.String() {
				t.Errorf("the alarm for %s rang after %s", name, after)
			}
		}
	})
}

// TestAlarmOfAClockThatWasAhead checks that all schedules are reconciled when the clock was a year
// ahead and is corrected.
func TestAlarmOfAClockThatWasAhead(t *testing.T) {
	clock := testingclock.NewFakeClock(time.Date(2026, 11, 30, 8, 0, 0, 0, time.UTC))
	a := newAlarm(clock, nil)
	one, two := client.ObjectKey{Name: "one"}, client.ObjectKey{Name: "two"}
	a.set(one, clock.Now().Add(time.Hour))
	a.set(two, clock.Now().Add(2*time.Hour))
	calls := func(want ...client.ObjectKey) {
		t.Helper()
		if got, _ := a.due(); !slices.Equal(got, want) {
			t.Errorf("at %s called %v, want %v", clock.Now(), got, want)
		}
	}
	calls()
	clock.Step(365 * 24 * time.Hour)
	calls(one, two)
	a.set(one, clock.Now().Add(time.Hour))
	a.set(two, clock.Now().Add(2*time.Hour))
	clock.SetTime(clock.Now().Add(-time.Second))
	calls() // a small correction triggers nothing
	clock.SetTime(clock.Now().Add(-365 * 24 * time.Hour))
	calls(one, two)
	a.set(one, clock.Now().Add(time.Hour))
	calls()
}

// TestAlarmComparesWallClocks completes the test above, whose fake clock has no monotonic reading. With one, Go would
// compare only that, and never see that the clock of the machine was set back.
func TestAlarmComparesWallClocks(t *testing.T) {
	a := newAlarm(clock.RealClock{}, nil)
	a.due()
	if got, want := a.last.String(), a.last.Round(0).String(); got != want {
		t.Errorf("the alarm keeps the time %s, want %s", got, want)
	}
}
