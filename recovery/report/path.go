package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Part is a category of a run's time.
type Part string

// The parts. Each phase is a part, too, with the name of the phase.
const (
	// PartEarlier is the failed attempt that this run continues.
	PartEarlier Part = "EarlierAttempt"
	// PartWaiting is the time in the queue. A step also has it while it waits for the controller or a slot of a budget.
	PartWaiting Part = "Waiting"
	// Only the steps of phase Waves have these: PartApply for requests to the new cluster, PartGates until objects are healthy.
	PartApply Part = "Apply"
	PartGates Part = "Gates"
	// PartOther is the time between phases and at the end.
	PartOther Part = "Other"
)

// maxSteps limits the steps of a critical path to the longest.
const maxSteps = 40

// Path is the critical path of a run: the steps that determined its duration, one after the other.
// Anything that happened in parallel did not make the run longer.
type Path struct {
	// From is the request, or the start of the first attempt. To is the end.
	From    time.Time `json:"from"`
	To      time.Time `json:"to"`
	Seconds float64   `json:"seconds"`
	// Parts add up to the whole duration.
	Parts []Share `json:"parts"`
	// Recovery are the parts of the recovery time only.
	Recovery []Share `json:"recovery,omitempty"`
	// Steps are in order of time. Short ones may be left out; Shorter and ShorterSeconds count
	// them.
	Steps          []Step  `json:"steps"`
	Shorter        int     `json:"shorter,omitempty"`
	ShorterSeconds float64 `json:"shorterSeconds,omitempty"`
}

// Share is the time of one part. The percentages of all shares add up to 100.
type Share struct {
	Part    Part    `json:"part"`
	Seconds float64 `json:"seconds"`
	Percent float64 `json:"percent"`
}

// Step is one step of a critical path.
type Step struct {
	Part      Part          `json:"part"`
	Phase     v1beta1.Phase `json:"phase,omitempty"`
	What      string        `json:"what,omitempty"`
	StartedAt time.Time     `json:"startedAt"`
	Seconds   float64       `json:"seconds"`
}

// leg is a step before rounding.
type leg struct {
	part     Part
	phase    v1beta1.Phase
	what     string
	from, to time.Time
}

func (l leg) length() time.Duration { return l.to.Sub(l.from) }

// share returns the part that a leg counts for.
func (l leg) share() Part { return cmp.Or(Part(l.phase), l.part) }

// Path returns the stored critical path, or computes it.
func (r *Report) Path() *Path {
	if r.CriticalPath != nil {
		return r.CriticalPath
	}
	return PathOf(r)
}

// PathOf returns the critical path of a run; nil when its duration is unknown.
func PathOf(r *Report) *Path {
	from, to := r.span()
	if !to.After(from) {
		return nil
	}
	w := &walk{at: from, end: to}
	if r.Retried != nil {
		until := to
		if r.StartedAt != nil {
			until = *r.StartedAt
		}
		if requested := r.requested(); requested != nil && requested.Before(until) {
			until = *requested
		}
		w.until(until, PartEarlier, "", fmt.Sprintf("run %s, which failed", r.Retried.Name))
	}
	if r.StartedAt != nil {
		w.until(*r.StartedAt, PartWaiting, "", "in the queue")
	}
	for _, p := range r.Phases {
		w.until(p.StartedAt, PartOther, "", "between phases")
		w.phase(p, r.Waves)
	}
	if r.StartedAt == nil {
		w.until(to, PartWaiting, "", "in the queue; the run never started")
	}
	w.until(to, PartOther, "", "after the last phase")
	path := &Path{From: from, To: to, Seconds: to.Sub(from).Seconds(), Parts: shares(w.legs, from, to)}
	path.Steps, path.Shorter, path.ShorterSeconds = steps(w.legs)
	if r.RecoveryTimeSeconds != nil && r.StartedAt != nil {
		path.Recovery = shares(w.legs, r.Began(), r.Recovered())
	}
	return path
}

// Began returns the start of the recovery time. The run must have started.
func (r *Report) Began() time.Time {
	if r.Retried != nil {
		return r.Retried.StartedAt.UTC()
	}
	return *r.StartedAt
}

// Recovered returns the end of the recovery time, which the run must have.
func (r *Report) Recovered() time.Time { return r.Began().Add(Duration(*r.RecoveryTimeSeconds)) }

// span returns the time from the request or the first attempt to the last known time of the run.
func (r *Report) span() (from, to time.Time) {
	for _, t := range []*time.Time{r.requested(), r.StartedAt} {
		if t != nil && (from.IsZero() || t.Before(from)) {
			from = *t
		}
	}
	if r.Retried != nil && !from.IsZero() && r.Retried.StartedAt.Time.Before(from) {
		from = r.Retried.StartedAt.UTC()
	}
	if r.FinishedAt != nil {
		return from, *r.FinishedAt
	}
	for _, p := range r.Phases {
		to = p.StartedAt
		if p.FinishedAt != nil {
			to = *p.FinishedAt
		}
	}
	return from, to
}

// requested returns the latest time at which the run may have been requested. The API server
// truncates the time to seconds, and the difference must not count as waiting.
func (r *Report) requested() *time.Time {
	if r.RequestedAt == nil {
		return nil
	}
	t := r.RequestedAt.Add(time.Second)
	return &t
}

// walk divides the time of the run into legs without gaps.
type walk struct {
	at, end time.Time
	legs    []leg
}

func (w *walk) until(t time.Time, part Part, phase v1beta1.Phase, what string) {
	if t.After(w.end) {
		t = w.end
	}
	if t.After(w.at) {
		w.legs = append(w.legs, leg{part: part, phase: phase, what: what, from: w.at, to: t})
		w.at = t
	}
}

func (w *walk) phase(p Phase, waves []Wave) {
	end := w.end
	if p.FinishedAt != nil {
		end = *p.FinishedAt
	}
	if p.StoodStillSeconds > 0 {
		// Only the duration of the suspension is recorded, not when it was.
		still := w.at.Add(Duration(p.StoodStillSeconds))
		if still.After(end) {
			still = end
		}
		w.until(still, PartWaiting, p.Name, "waiting for the controller, or for a slot of a budget")
	}
	if p.Name == v1beta1.PhaseWaves && w.at.Before(end) {
		for _, l := range waveChain(waves, w.at, end) {
			w.until(l.to, l.part, p.Name, l.what)
		}
	}
	w.until(end, Part(p.Name), p.Name, firstLine(p.Message))
}

// shares returns the time of each part between two times. All legs of a phase count for that phase, so that
// it has the same name and time in every table.
func shares(legs []leg, from, to time.Time) []Share {
	parts := []Share{}
	var whole time.Duration
	var sums []time.Duration // up to the end of each part
	for _, same := range text.Group(within(legs, from, to), leg.share) {
		before := whole
		for _, l := range same {
			whole += l.length()
		}
		parts, sums = append(parts, Share{Part: same[0].share(), Seconds: (whole - before).Seconds()}), append(sums, whole)
	}
	// Rounding the sums instead of the shares makes those add up to 100.
	given := 0.0
	for i, sum := range sums {
		tenths := math.Round(1000 * float64(sum) / float64(whole))
		parts[i].Percent, given = (tenths-given)/10, tenths
	}
	return parts
}

// within returns the parts of legs that are between two times.
func within(legs []leg, from, to time.Time) []leg {
	w := &walk{at: from, end: to}
	for _, l := range legs {
		if l.from.After(w.at) {
			w.at = l.from
		}
		w.until(l.to, l.part, l.phase, l.what)
	}
	return w.legs
}

// steps keeps the longest legs and counts the others.
func steps(legs []leg) (kept []Step, shorter int, seconds float64) {
	byLength := slices.SortedStableFunc(slices.Values(legs), func(a, b leg) int { return cmp.Compare(b.length(), a.length()) })
	for i, l := range byLength {
		if i < maxSteps {
			kept = append(kept, Step{Part: l.part, Phase: l.phase, What: l.what, StartedAt: l.from, Seconds: l.length().Seconds()})
		} else {
			shorter, seconds = shorter+1, seconds+l.length().Seconds()
		}
	}
	slices.SortFunc(kept, func(a, b Step) int { return a.StartedAt.Compare(b.StartedAt) })
	return kept, shorter, seconds
}

const maxWhat = 300

func firstLine(s string) string {
	s, _, _ = strings.Cut(s, "\n")
	return text.Shorten(s, maxWhat)
}
