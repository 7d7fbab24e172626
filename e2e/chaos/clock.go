package chaos

import (
	"sync/atomic"
	"time"

	"k8s.io/utils/clock"
)

// offsetClock is a clock with an offset that tests can change.
type offsetClock struct {
	clock.RealClock
	offset atomic.Int64
}

func (j *offsetClock) jump(by time.Duration) { j.offset.Add(int64(by)) }

// Now returns the time with the offset.
func (j *offsetClock) Now() time.Time { return j.RealClock.Now().Add(time.Duration(j.offset.Load())) }

// Since returns the time since t by this clock.
func (j *offsetClock) Since(t time.Time) time.Duration { return j.Now().Sub(t) }
