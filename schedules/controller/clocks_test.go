package controller_test

import (
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/internal/serverclock"
	"github.com/refloat-dev/refloat/schedules/controller"
)

type roundTripFunc func() *http.Response

func (a roundTripFunc) RoundTrip(*http.Request) (*http.Response, error) { return a(), nil }

// serverTime lets a clock learn the time of the API server.
func (w *world) serverTime(wall *serverclock.Clock, now time.Time) {
	w.t.Helper()
	answer := roundTripFunc(func() *http.Response {
		return &http.Response{Header: http.Header{"Date": {now.UTC().Format(http.TimeFormat)}}}
	})
	_, err := wall.Observe(answer).RoundTrip(nil) //nolint:bodyclose // there is none
	w.must(err)
}

// TestClockAhead uses a controller whose clock is ahead of the API server's clock, where it is not evening yet.
func TestClockAhead(t *testing.T) {
	w := newWorld(t)
	wall := serverclock.New(w.clock)
	w.r.Clock = wall
	s := w.office(nil)
	w.clock.SetTime(w.time("20:00"))
	w.serverTime(wall, w.time("13:00"))
	w.at("20:00", s)
	w.runs(0)
}

// TestClocksDiffer uses clocks of which one shows evening and the other morning. It is unknown
// which one is right, so nothing is deleted. A difference of a few minutes only delays the
// teardown.
func TestClocksDiffer(t *testing.T) {
	w := newWorld(t)
	wall := serverclock.New(w.clock)
	w.r.Clock = wall
	s := w.office(nil)
	w.clock.SetTime(w.time("20:00"))
	w.serverTime(wall, w.time("1 8:00"))
	w.at("20:00", s)
	w.runs(0)
	w.condition(s, v1beta1.ConditionReady, metav1.ConditionFalse, "ClocksDiffer", "differ by 12h")
	w.serverTime(wall, w.time("20:05"))
	w.at("20:01", s)
	w.runs(1)
	w.condition(s, v1beta1.ConditionReady, metav1.ConditionTrue, "AsExpected", "")
}

// TestClockJumps checks that all schedules and plans are reconciled when the clock is set a year ahead, and when it is corrected.
func TestClockJumps(t *testing.T) {
	inBubble(t, func(t *testing.T, w *world) {
		w.office(nil)
		wall := &scheduleload.Clock{}
		var jumps atomic.Int32
		go controller.WatchClock(t.Context(), wall, func() { jumps.Add(1); w.r.WakeAll() })
		for _, step := range []struct {
			by    time.Duration
			jumps int32
		}{{0, 0}, {365 * 24 * time.Hour, 1}, {-time.Second, 1}, {-365 * 24 * time.Hour, 2}, {0, 2}} {
			synctest.Wait()
			wall.Set(wall.Now().Add(step.by))
			time.Sleep(time.Minute) //nolint:forbidigo // it only advances the virtual clock
			if got := jumps.Load(); got != step.jumps {
				t.Errorf("after a step of %s: %d jumps, want %d", step.by, got, step.jumps)
			}
		}
		if schedules, plans := len(w.called), w.wokenPlans(); schedules != 2 || plans != "dev dev" {
			t.Errorf("triggered %d schedules and the plans %q", schedules, plans)
		}
	})
}
