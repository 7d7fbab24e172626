package scheduleload

import (
	"sync/atomic"
	"time"

	"k8s.io/utils/clock"
)

// Clock is the real clock with an offset.
type Clock struct {
	clock.RealClock
	ahead atomic.Int64
}

// Now returns the time of this clock.
func (c *Clock) Now() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())) }

// Since returns the time since t by this clock.
func (c *Clock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// Set sets the clock.
func (c *Clock) Set(now time.Time) { c.ahead.Store(int64(time.Until(now))) }
