package controller

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/common/model"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/serverclock"
	"github.com/refloat-dev/refloat/schedules"
)

// agreed reports whether a run is due by the clocks of both this machine and the API server. If
// they differ, it is unknown which one is wrong, and a teardown for the evening might run at noon.
func (p *planPass) agreed(request schedules.Decision, decide func(schedules.Observed) schedules.Decision) bool {
	apart := serverclock.Difference(p.Clock)
	if apart == 0 {
		return true
	}
	seen := p.seen
	seen.Now = seen.Now.Add(apart)
	later := decide(seen)
	if later.Action == schedules.Request && later.Due.Operation == request.Due.Operation && later.Due.Nominal == request.Due.Nominal {
		return true
	}
	p.skew = fmt.Sprintf("the clocks of the controller and of the API server differ by %s, "+
		"and the %s of %s is due by only one of them. Correct the wrong clock",
		model.Duration(apart.Round(time.Second)), request.Due.Operation, request.Due.Nominal)
	return false
}

// skews has, by schedule and plan, why a run waits for the clocks to agree. The status of the schedule shows it.
type skews struct {
	mu sync.Mutex
	of map[client.ObjectKey]map[string]string
}

// set stores the message of a plan; empty for none. It reports whether the schedule got its first message or lost its last.
func (s *skews) set(schedule client.ObjectKey, plan, message string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	messages, had := s.of[schedule]
	switch {
	case message == "":
		delete(messages, plan)
		if len(messages) == 0 {
			delete(s.of, schedule)
		}
	case had:
		messages[plan] = message
	default:
		s.of[schedule] = map[string]string{plan: message}
	}
	_, has := s.of[schedule]
	return has != had
}

// first returns one of the messages of a schedule; empty if it has none.
func (s *skews) first(schedule client.ObjectKey) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.of[schedule]) == 0 {
		return ""
	}
	return slices.Min(slices.Collect(maps.Values(s.of[schedule])))
}

// maxDrift is how far the wall clock may move against the timers of the process.
const maxDrift = 2 * time.Second

// watchClock calls jumped when the wall clock was set or the machine has slept, until the context ends. The timers
// behind RequeueAfter notice neither.
func watchClock(ctx context.Context, wall clock.PassiveClock, jumped func()) {
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	// Round removes the monotonic reading, which hides changes of the wall clock.
	start, wallStart := time.Now(), wall.Now().Round(0)
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		if drift := wall.Now().Sub(wallStart) - time.Since(start); drift.Abs() > maxDrift {
			start, wallStart = time.Now(), wall.Now().Round(0)
			jumped()
		}
	}
}
