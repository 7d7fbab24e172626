package work

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// Timer names something that a run tries, or observes, for a limited time. It starts again in a new process.
type Timer string

// span is when a timer was first and last asked for.
type span struct{ first, last time.Time }

// Elapsed returns the time since it was first called for a timer of a run.
func (w *Pool) Elapsed(run types.UID, timer Timer) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	timers, now := w.timersOf(run), w.clock.Now()
	if _, started := timers[timer]; !started {
		timers[timer] = span{first: now}
	}
	return now.Sub(timers[timer].first)
}

// Reset stops a timer, so that it starts from zero the next time.
func (w *Pool) Reset(run types.UID, timer Timer) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.timers[run], timer)
}

const (
	silence Timer = "silence"
	// silenceGap is the maximum time between two checks of a silent cluster. A preflight may render in between.
	silenceGap = 5 * time.Minute
)

// Silence records one check of the cluster that a run deletes. It returns how long the cluster has
// not answered, over all checks in the phase. began is when this check began. After the first
// check it returns 0, however long that took.
func (w *Pool) Silence(run types.UID, silent bool, began time.Time) time.Duration {
	if !silent {
		w.Reset(run, silence)
		return 0
	}
	now := w.clock.Now()
	if since, continues := w.Streak(run, silence, began, now, silenceGap); continues {
		return now.Sub(since)
	}
	return 0
}

// Streak records a check that found what a timer is about. It returns when the first of a series of such checks began,
// and whether that was an earlier one. Reset ends the series, and so does a pause of more than gap.
func (w *Pool) Streak(run types.UID, timer Timer, began, ended time.Time, gap time.Duration) (since time.Time, continues bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	timers := w.timersOf(run)
	known, started := timers[timer]
	continues = started && began.Sub(known.last) <= gap
	if !continues {
		known.first = began
	}
	timers[timer] = span{first: known.first, last: ended}
	return known.first, continues
}

// timersOf returns the timers of a run. The caller holds the lock.
func (w *Pool) timersOf(run types.UID) map[Timer]span {
	if w.timers[run] == nil {
		w.timers[run] = map[Timer]span{}
	}
	return w.timers[run]
}
