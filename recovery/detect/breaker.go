package detect

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
)

// DefaultMaxUnhealthy is how many watched clusters may look dead at once by default.
var DefaultMaxUnhealthy = intstr.FromString("30%")

// thawAfter is how long the fleet must stay within the limit before an open breaker closes.
// Otherwise the last cluster to recover would look like the only dead one.
const thawAfter = 5 * time.Minute

// Fleet counts the watched clusters, except those that a run is working on and those without any
// known signal. Pending clusters have missing or late readings. Remade clusters replaced one that
// died within the last hour.
type Fleet struct{ Watched, LookDead, Pending, Remade int }

// For returns the counts for a policy. If the policy acts without approval, recently recreated
// clusters count as dead, so that a spreading fault does not take one cluster after another. With
// approval they do not count: in a small fleet they would hide the next outage.
func (f Fleet) For(automatic bool) Fleet {
	if automatic {
		f.LookDead += f.Remade
	} else {
		f.Remade = 0
	}
	return f
}

// Breaker is a policy's circuit breaker. The zero value is closed.
type Breaker struct {
	// Since is when it opened; zero when it is closed.
	Since time.Time
	// Calm is since when an open breaker is within the limit again.
	Calm time.Time
	// Thawed is when it last closed. Earlier failures do not count.
	Thawed time.Time
	// Unsure is true while so many clusters are pending that the breaker may be about to open, for
	// example right after the controller starts.
	Unsure bool
	// Why is the reason, in one sentence.
	Why string
}

// Next returns the next state of the breaker.
func (b Breaker) Next(fleet Fleet, most intstr.IntOrString, now time.Time) Breaker {
	limit := Limit(most, fleet.Watched)
	b.Unsure = fleet.LookDead+fleet.Pending > limit
	if fleet.LookDead > limit {
		if b.Since.IsZero() {
			b.Since = now
		}
		b.Calm = time.Time{}
		counted := ""
		if fleet.Remade > 0 {
			counted = fmt.Sprintf(", including %d recreated in the last hour", fleet.Remade)
		}
		b.Why = fmt.Sprintf("%d of %d watched clusters look dead at once%s (limit %d), probably because of a problem on this side; "+
			"no runs are started. If the clusters are dead, start the runs manually", fleet.LookDead, fleet.Watched, counted, limit)
		return b
	}
	if b.Since.IsZero() {
		b.Why = ""
		if b.Unsure {
			b.Why = fmt.Sprintf("%d of %d watched clusters look dead, and %d were not checked yet", fleet.LookDead, fleet.Watched, fleet.Pending)
		}
		return b
	}
	if b.Calm.IsZero() {
		b.Calm = now
	}
	if now.Before(b.Calm.Add(thawAfter)) {
		until := text.Timestamp(b.Calm.Add(thawAfter))
		b.Why = fmt.Sprintf("too many clusters looked dead at once; no runs are started before %s", until)
		return b
	}
	return Breaker{Thawed: now, Unsure: b.Unsure}
}

const (
	// lookWhileOpen and lookWhileUnsure are how often an open breaker checks the fleet. Changes of
	// other clusters do not trigger a reconcile.
	lookWhileOpen   = 5 * time.Second
	lookWhileUnsure = 500 * time.Millisecond
)

// Again returns when to check the fleet again; zero when the breaker is closed.
func (b Breaker) Again(now time.Time) time.Time {
	switch {
	case b.Since.IsZero() && b.Unsure:
		return now.Add(lookWhileUnsure)
	case b.Since.IsZero():
		return time.Time{}
	case b.Calm.IsZero():
		return now.Add(lookWhileOpen)
	}
	return deadline.Earlier(b.Calm.Add(thawAfter), now.Add(lookWhileOpen))
}

// Limit returns how many of the watched clusters may look dead, at least one. An invalid percentage
// counts as 0%.
func Limit(most intstr.IntOrString, watched int) int {
	if most.Type == intstr.Int {
		return max(1, most.IntValue())
	}
	percent, err := strconv.Atoi(strings.TrimSuffix(most.StrVal, "%"))
	if err != nil || percent < 0 {
		percent = 0
	}
	return max(1, watched*min(percent, 100)/100)
}
