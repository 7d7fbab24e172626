package verify

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
)

// stabilityCheck decides when the objects have been healthy for long enough. The callers pass the time.
// The period runs while all sources are observed and all objects are healthy. After an
// interruption, it starts again.
type stabilityCheck struct {
	need time.Duration
	// since is the start of the period. It is zero while the period does not run.
	since time.Time
	// unobserved contains the sources that are not observed at the moment.
	unobserved map[string]bool
	// ill contains the unhealthy objects with their messages.
	ill map[int]string
	// relapses contains how often each object became unhealthy, with the last message.
	relapses map[int]relapse
}

type relapse struct {
	count   int
	message string
	at      time.Time
}

func newStabilityCheck(need time.Duration, sources []string) *stabilityCheck {
	v := &stabilityCheck{need: need, unobserved: map[string]bool{}, ill: map[int]string{}, relapses: map[int]relapse{}}
	for _, s := range sources {
		v.unobserved[s] = true
	}
	return v
}

// begin starts the period if all sources are observed and no object is unhealthy.
func (v *stabilityCheck) begin(now time.Time) {
	switch {
	case len(v.unobserved) > 0 || len(v.ill) > 0:
		v.since = time.Time{}
	case v.since.IsZero():
		v.since = now
	}
}

// observed records that a source was listed completely, or that its watch ended.
func (v *stabilityCheck) observed(source string, whole bool, now time.Time) {
	if whole {
		delete(v.unobserved, source)
	} else {
		v.unobserved[source] = true
	}
	v.begin(now)
}

// sick records the health of an object. An empty message means healthy.
func (v *stabilityCheck) sick(item int, message string, now time.Time) {
	if message == "" {
		delete(v.ill, item)
		v.begin(now)
		return
	}
	if _, already := v.ill[item]; !already {
		v.relapses[item] = relapse{count: v.relapses[item].count + 1, message: message, at: now}
	}
	v.ill[item] = message
	v.begin(now)
}

// left returns the remaining time. The second result is false if the period does not run.
func (v *stabilityCheck) left(now time.Time) (time.Duration, bool) {
	if v.since.IsZero() {
		return 0, false
	}
	return v.need - now.Sub(v.since), true
}

// culprits returns the objects that interrupted the period, latest first.
func (v *stabilityCheck) culprits() []int {
	return slices.SortedFunc(maps.Keys(v.relapses), func(a, b int) int {
		return cmp.Or(v.relapses[b].at.Compare(v.relapses[a].at), cmp.Compare(a, b))
	})
}

// says describes how an object interrupted the period.
func (v *stabilityCheck) says(item int) string {
	r := v.relapses[item]
	if now, ill := v.ill[item]; ill {
		r.message = now
	}
	return fmt.Sprintf("did not stay healthy for %s: became unhealthy %d times, last: %s", text.Duration(v.need), r.count, r.message)
}
