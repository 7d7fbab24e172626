//go:build real

package controller_test

import (
	"flag"
	"strconv"
	"testing"
	"time"
)

var soakFor = flag.Duration("soak", 20*time.Minute, "how long TestSoak disturbs clusters")

// TestSoak repeats TestTroublesAreNoOutage in real time, with real connections. Each controller watches only
// one cluster, so that the breaker does not hide mistakes.
func TestSoak(t *testing.T) {
	for first := range 8 {
		t.Run(strconv.Itoa(first), func(t *testing.T) {
			t.Parallel()
			w := newRealWorld(t)
			p := w.healthyPolicy(withDefaults)
			round := first
			for end := time.Now().Add(*soakFor); time.Now().Before(end); round++ {
				w.survive(p, troubles[round%len(troubles)], round%4 == 3)
			}
			t.Logf("%d troubles in %s caused no outage", round-first, *soakFor)
			w.set("prod", refused)
			w.until(p, "requested", requested)
		})
	}
}
