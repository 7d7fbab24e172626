package controller

import (
	"context"
	"slices"
	"sync"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/deadline"
)

// maxSleep limits how long the alarm sleeps. Timers do not notice when the clock is set forward or
// the machine was suspended.
const maxSleep = 5 * time.Second

// alarm triggers the reconcile of schedules at the requested times, by the wall clock.
type alarm struct {
	clock clock.Clock
	call  func(client.ObjectKey)

	mu    sync.Mutex
	times map[client.ObjectKey]time.Time
	// next is the time that run waits for; zero for none.
	next time.Time
	// last is when the clock was last read.
	last   time.Time
	sooner chan struct{} // has room for one
}

func newAlarm(c clock.Clock, call func(client.ObjectKey)) *alarm {
	return &alarm{clock: c, call: call, times: map[client.ObjectKey]time.Time{}, sooner: make(chan struct{}, 1)}
}

// set sets when a schedule is reconciled; zero for never.
func (a *alarm) set(key client.ObjectKey, at time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if at.IsZero() {
		delete(a.times, key)
		return
	}
	a.times[key] = at
	if a.next.IsZero() || at.Before(a.next) {
		select {
		case a.sooner <- struct{}{}:
		default: // a wake-up is already pending
		}
	}
}

// run triggers reconciles until the context ends.
func (a *alarm) run(ctx context.Context) {
	for {
		due, sleep := a.due()
		for _, key := range due {
			a.call(key)
		}
		timer := a.clock.NewTimer(sleep)
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-a.sooner:
			timer.Stop()
		case <-timer.C():
		}
	}
}

// due removes and returns the schedules to reconcile now, and returns how long to sleep.
func (a *alarm) due() ([]client.ObjectKey, time.Duration) {
	a.mu.Lock()
	defer a.mu.Unlock()
	now := a.clock.Now().Round(0) // without the monotonic reading, which hides changes of the wall clock
	// Trigger all schedules when the clock was set back. Their times may come from the wrong clock.
	clockWentBack := now.Before(a.last.Add(-maxSleep))
	a.last = now
	var keys []client.ObjectKey
	a.next = time.Time{}
	for key, at := range a.times {
		if clockWentBack || !at.After(now) {
			keys = append(keys, key)
		} else {
			a.next = deadline.Earlier(a.next, at)
		}
	}
	slices.SortFunc(keys, func(x, y client.ObjectKey) int { return a.times[x].Compare(a.times[y]) })
	for _, key := range keys {
		delete(a.times, key)
	}
	if a.next.IsZero() {
		return keys, maxSleep
	}
	return keys, min(a.next.Sub(now), maxSleep)
}
