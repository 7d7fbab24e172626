package controller_test

import (
	"flag"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// soakFor is how long TestExtendedSoak disturbs clusters in real time; see make soak.
var soakFor = flag.Duration("soak", 0, "let TestExtendedSoak trouble clusters for so long, at real times and with the defaults of a policy")

// trouble is a sequence of states that a living cluster goes through now and then.
type trouble []struct {
	state state
	lasts time.Duration
}

// soak configures the disturbed clusters and the policy that watches them.
type soak struct {
	clusters int
	lasts    time.Duration
	troubles []trouble
	spec     func(*v1alpha1.FailoverPolicySpec)
}

// defaults returns a soak with the default settings of a policy.
func defaults(lasts time.Duration) soak {
	return soak{
		clusters: 8, lasts: lasts,
		troubles: []trouble{
			{{refused, 8 * time.Second}},                               // a restart
			{{cut, 30 * time.Second}},                                  // a partition
			{{slow, 45 * time.Second}},                                 // overload
			{{refused, 6 * time.Second}, {starting, 25 * time.Second}}, // a restart on a slow machine
			{{crawling, time.Minute}},                                  // severe overload
			{{cut, 30 * time.Second}, {refused, 6 * time.Second}, {slow, 20 * time.Second}},                                                    // a partition, a restart, and then all clients at once
			{{refused, 5 * time.Second}, {up, 3 * time.Second}, {refused, 5 * time.Second}, {up, 3 * time.Second}, {refused, 5 * time.Second}}, // a crash loop that ends
		},
		spec: func(s *v1alpha1.FailoverPolicySpec) { s.Unhealthy = v1alpha1.UnhealthyRule{} },
	}
}

// TestExtendedSoak checks that restarts, slow servers and temporary partitions do not cause an outage, and
// that a dead cluster does. Each controller watches only one cluster, so that the breaker does not
// hide mistakes.
func TestExtendedSoak(t *testing.T) {
	if *soakFor == 0 {
		t.Skip("takes real time and a machine that does nothing else: make soak")
	}
	t.Parallel()
	s := defaults(*soakFor)
	var troubles, restarts atomic.Int64
	t.Cleanup(func() {
		t.Logf("%d clusters for %s: %d troubles, %d restarts of the controller, no false proposal unless one is named above", s.clusters, s.lasts, troubles.Load(), restarts.Load())
	})
	for i := range s.clusters {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.start(nil)
			p := w.policy("prod", s.spec)
			w.until(p, "healthy", lives)
			end := time.Now().Add(s.lasts)
			for round := i; time.Now().Before(end); round++ {
				for step, now := range s.troubles[round%len(s.troubles)] {
					w.set("prod", now.state)
					if step == 0 && round%4 == 3 { // a new process, which has not seen the cluster alive
						restarts.Add(1)
						w.start(nil)
					}
					w.noRunFor(now.lasts)
				}
				troubles.Add(1)
				w.set("prod", up)
				w.until(p, "healthy again", lives)
				if p.Status.Outage != nil {
					t.Fatalf("an outage was found: %+v", p.Status.Outage)
				}
			}
			w.set("prod", refused)
			w.until(p, "requested", requested)
		})
	}
}
