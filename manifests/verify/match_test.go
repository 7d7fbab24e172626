package verify

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"
)

func TestCompareAgainWithoutEvents(t *testing.T) {
	for name, c := range map[string]struct {
		watched bool
		before  error
		want    time.Duration
	}{
		"soon after an error":    {true, errors.New("connection reset"), compareDelay},
		"soon without watches":   {false, nil, compareDelay},
		"once more at the limit": {true, nil, time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				o, began := Options{Clock: clock.RealClock{}, MatchTimeout: time.Hour}, time.Now()
				var changed chan struct{}
				if c.watched {
					changed = make(chan struct{})
				}
				matches := func() (*Report, error) { return &Report{Rendered: 1, Matched: 1}, nil }
				r, err := o.compareAgain(t.Context(), matches, changed, c.before)
				if took := time.Since(began); err != nil || !r.Clean() || took != c.want {
					t.Errorf("after %s: %+v, %v; want a match after %s", took, r, err, c.want)
				}
			})
		})
	}
}
