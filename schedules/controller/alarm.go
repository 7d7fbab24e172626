package controller

import (
	"container/heap"
	"context"
	"sync"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// maxNap limits how long the alarm sleeps. Timers do not notice when the clock is set forward or
// the machine was suspended.
const maxNap = 5 * time.Second

// alarm triggers the reconcile of schedules at the requested times, by the wall clock.
type alarm struct {
	clock clock.Clock
	call  func(client.ObjectKey)

	mu    sync.Mutex
	times times
	byKey map[client.ObjectKey]*entry
	// last is when the clock was last read.
	last   time.Time
	sooner chan struct{} // has room for one
}

type entry struct {
	key client.ObjectKey
	at  time.Time
	pos int
}

func newAlarm(c clock.Clock, call func(client.ObjectKey)) *alarm {
	return &alarm{clock: c, call: call, byKey: map[client.ObjectKey]*entry{}, sooner: make(chan struct{}, 1)}
}

// set sets when a schedule is reconciled; zero for never.
func (a *alarm) set(key client.ObjectKey, at time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	e := a.byKey[key]
	switch {
	case at.IsZero():
		if e != nil {
			heap.Remove(&a.times, e.pos)
			delete(a.byKey, key)
		}
		return
	case e == nil:
		e = &entry{key: key, at: at}
		a.byKey[key] = e
		heap.Push(&a.times, e)
	default:
		e.at = at
		heap.Fix(&a.times, e.pos)
	}
	if a.times[0] == e {
		select {
		case a.sooner <- struct{}{}:
		default: // a wake-up is already pending
		}
	}
}

// Start triggers reconciles until the context ends.
func (a *alarm) Start(ctx context.Context) error {
	for {
		due, nap := a.due()
		for _, key := range due {
			a.call(key)
		}
		timer := a.clock.NewTimer(nap)
		select {
		case <-ctx.Done():
			timer.Stop()
			return nil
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
	now := a.clock.Now()
	// Trigger all schedules when the clock was set back. Their times may come from the wrong clock.
	clockWentBack := now.Before(a.last.Add(-maxNap))
	a.last = now
	var keys []client.ObjectKey
	for len(a.times) > 0 && (clockWentBack || !a.times[0].at.After(now)) {
		e, _ := heap.Pop(&a.times).(*entry)
		delete(a.byKey, e.key)
		keys = append(keys, e.key)
	}
	if len(a.times) == 0 {
		return keys, maxNap
	}
	return keys, min(a.times[0].at.Sub(now), maxNap)
}

type times []*entry

func (t times) Len() int           { return len(t) }
func (t times) Less(i, j int) bool { return t[i].at.Before(t[j].at) }
func (t times) Swap(i, j int)      { t[i], t[j] = t[j], t[i]; t[i].pos, t[j].pos = i, j }

// Push implements heap.Interface.
func (t *times) Push(x any) {
	if e, ok := x.(*entry); ok {
		e.pos = len(*t)
		*t = append(*t, e)
	}
}

// Pop implements heap.Interface.
func (t *times) Pop() any {
	last := len(*t) - 1
	e := (*t)[last]
	(*t)[last] = nil
	*t = (*t)[:last]
	return e
}
