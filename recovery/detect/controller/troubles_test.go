package controller_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// trouble is a sequence of states that a living cluster goes through now and then.
type trouble struct {
	name  string
	steps []step
}

type step struct {
	state   state
	seconds int
}

var troubles = []trouble{
	{"a restart", []step{{refused, 8}}},
	{"a partition", []step{{cut, 30}}},
	{"overload", []step{{slow, 45}}},
	{"a restart on a slow machine", []step{{refused, 6}, {starting, 25}}},
	{"severe overload", []step{{crawling, 60}}},
	{"a partition, a restart, and then all clients at once", []step{{cut, 30}, {refused, 6}, {slow, 20}}},
	{"a crash loop that ends", []step{{refused, 5}, {up, 3}, {refused, 5}, {up, 3}, {refused, 5}}},
}

func withDefaults(s *v1beta1.FailoverPolicySpec) { s.Unhealthy = v1beta1.UnhealthyRule{} }

// survive fails if a trouble causes an outage. With restart, it meets a controller that has not seen the cluster alive.
func (w *world) survive(p *v1beta1.FailoverPolicy, tr trouble, restart bool) {
	w.t.Helper()
	for i, now := range tr.steps {
		w.set(p.Name, now.state)
		if i == 0 && restart {
			w.start()
		}
		w.noRunFor(time.Duration(now.seconds) * time.Second)
	}
	w.set(p.Name, up)
	w.until(p, "healthy again", lives)
	if p.Status.LastOutage() != nil {
		w.t.Fatalf("%s is taken for an outage: %+v", tr.name, p.Status.LastOutage())
	}
}

// TestTroublesAreNoOutage checks the defaults of a policy: restarts, slow servers and temporary partitions do not cause
// an outage, and a dead cluster does.
func TestTroublesAreNoOutage(t *testing.T) {
	for _, tr := range troubles {
		for _, restart := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, new controller %t", tr.name, restart), func(t *testing.T) {
				inMemory(t, func(_ *testing.T, w *world) {
					p := w.healthyPolicy(withDefaults)
					w.survive(p, tr, restart)
					w.set("prod", refused)
					w.until(p, "requested", requested)
				})
			})
		}
	}
}
