package detect

import (
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Verdict is the result about a cluster.
type Verdict struct {
	// Dead is true when at least quorum signals fail, since Since. Alive is true when the quorum
	// cannot fail. Both are false when the state is unknown.
	Dead, Alive bool
	Since       time.Time
	// LooksDead is true when the quorum would be reached if silent and blind signals counted as
	// failing. The breaker uses it. Pending is true when signals without a reading would have to
	// count too.
	LooksDead, Pending bool
	// Known is false when every signal has been read and is unknown.
	Known bool
}

// Judge returns the verdict. A quorum of 0 means all samples.
func Judge(samples []Sample, quorum int) Verdict {
	n := len(samples)
	if n == 0 {
		return Verdict{}
	}
	if quorum <= 0 || quorum > n {
		quorum = n
	}
	var failing, healthy []time.Time
	suspect, pending, silent := 0, 0, true
	for _, s := range samples {
		switch {
		case s.State == v1beta1.SignalFailing:
			failing = append(failing, s.Since)
		case s.State == v1beta1.SignalHealthy:
			healthy = append(healthy, s.Since)
		}
		if s.suspect() {
			suspect++
		}
		if s.Pending {
			pending++
		}
		silent = silent && s.saysNothing()
	}
	v := Verdict{LooksDead: suspect >= quorum, Known: !silent}
	v.Pending = !v.LooksDead && suspect+pending >= quorum
	if since, ok := reached(failing, quorum); ok {
		v.Dead, v.Since = true, since
	} else if since, ok := reached(healthy, n-quorum+1); ok {
		v.Alive, v.Since = true, since
	}
	return v
}

// suspect reports whether a signal fails or may be about to.
func (s Sample) suspect() bool {
	return s.State == v1beta1.SignalFailing || s.State == v1beta1.SignalSilent || s.Blind
}

// saysNothing reports whether a signal was read and is unknown.
func (s Sample) saysNothing() bool {
	return !s.Pending && !s.Blind && s.State == v1beta1.SignalUnknown
}

func reached(times []time.Time, n int) (time.Time, bool) {
	if len(times) < n {
		return time.Time{}, false
	}
	sorted := slices.SortedFunc(slices.Values(times), time.Time.Compare)
	return sorted[n-1], true
}
