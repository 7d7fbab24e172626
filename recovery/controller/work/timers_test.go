package work

import (
	"testing"
	"time"
)

// TestStreak checks that two answers with a long gap between them do not count as uninterrupted.
func TestStreak(t *testing.T) {
	pool, now := NewPool(nil, nil, nil), time.Date(2026, 7, 1, 0, 0, 0, 0, time.UTC)
	aliveSince := func(at time.Time) time.Time {
		since, _ := pool.Streak("run", "alive", at, at, 20*time.Second)
		return since
	}
	since := aliveSince(now)
	if got := aliveSince(now.Add(10 * time.Second)); got != since {
		t.Errorf("alive since %s, want %s", got, since)
	}
	if late := now.Add(time.Hour); aliveSince(late) != late {
		t.Error("an hour without a look counts as alive")
	}
	if pool.Reset("run", "alive"); len(pool.timers["run"]) != 0 {
		t.Errorf("what is dead is remembered: %v", pool.timers)
	}
}
