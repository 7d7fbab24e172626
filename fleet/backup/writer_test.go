package backup

import (
	"errors"
	"testing"
	"time"
)

func TestBackupProgress(t *testing.T) {
	start, failure := time.Unix(1e9, 0), errors.New("refused")
	if !(&backupProgress{}).givesUp(failure, start) {
		t.Error("Watch continues although its first backup failed")
	}
	p := &backupProgress{digest: "a", takenAt: start}
	if p.due("a", start.Add(59*time.Minute)) || !p.due("b", start) || !p.due("a", start.Add(time.Hour)) {
		t.Error("a backup is due after a change and after an hour, and only then")
	}
	for _, attempt := range []struct {
		minute int
		err    error
		exits  bool
	}{{10, failure, false}, {14, failure, false}, {15, nil, false}, {16, failure, false}, {20, failure, false}, {21, failure, true}} {
		if got := p.givesUp(attempt.err, start.Add(time.Duration(attempt.minute)*time.Minute)); got != attempt.exits {
			t.Errorf("minute %d: exits is %t", attempt.minute, got)
		}
	}
}
