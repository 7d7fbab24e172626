package observe

import (
	"testing"
	"time"
)

// TestLives checks that two answers with a long gap between them do not count as uninterrupted.
func TestLives(t *testing.T) {
	l, now := &lives{}, time.Date(2026, 7, 1, 0, 0, 0, 0, time.UTC)
	since := l.seen("run", true, now)
	if got := l.seen("run", true, now.Add(10*time.Second)); got != since {
		t.Errorf("alive since %s, want %s", got, since)
	}
	if late := now.Add(time.Hour); l.seen("run", true, late) != late {
		t.Error("an hour without a look counts as alive")
	}
	if !l.seen("run", false, now).IsZero() || len(l.known) != 0 {
		t.Errorf("what is dead is remembered: %v", l.known)
	}
}
