package apply

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/order"
)

// progressEvery is the minimum time between two progress reports.
const progressEvery = 250 * time.Millisecond

// tally counts objects by status and the remaining objects of each wave.
type tally struct {
	// Progress has only the counts.
	Progress

	status []health.Status
	wave   []int // of each object, starting at 0
	left   []int // remaining objects of each wave
	first  int   // all earlier waves are complete
	// changed is true if there is news since the last report.
	changed bool
}

func newTally(g *order.Graph) tally {
	t := tally{status: make([]health.Status, g.Len()), wave: make([]int, g.Len()), left: make([]int, len(g.Waves)),
		Total: g.Len()}
	for w, members := range g.Waves {
		t.left[w] = len(members)
		for _, i := range members {
			t.wave[i] = w
		}
	}
	return t
}

func (t *tally) set(i int, s health.Status) {
	before := t.status[i]
	t.status[i], t.changed = s, true
	t.count(before, -1)
	t.count(s, 1)
	switch w := t.wave[i]; {
	case s.Settled() && !before.Settled():
		t.left[w]--
	case !s.Settled() && before.Settled():
		t.left[w]++
		t.first = min(t.first, w)
	}
}

func (t *tally) count(s health.Status, by int) {
	switch s {
	case health.Healthy:
		t.Healthy += by
	case health.NotProvable:
		t.NotProvable += by
	case health.NotReported:
		t.NotReported += by
	}
}

// giveUp counts an unhealthy object as done, or reverts this.
func (t *tally) giveUp(i int, yes bool) {
	t.changed = true
	if yes {
		t.GivenUp++
		t.left[t.wave[i]]--
		return
	}
	t.GivenUp--
	t.left[t.wave[i]]++
	t.first = min(t.first, t.wave[i])
}

func (t *tally) complete() bool { return t.Healthy+t.NotProvable+t.NotReported+t.GivenUp == t.Total }

// earliest returns the first incomplete wave, starting at 0. The second result is false if all
// are complete.
func (t *tally) earliest() (int, bool) {
	for t.first < len(t.left) && t.left[t.first] == 0 {
		t.first++
	}
	return t.first, t.first < len(t.left)
}

// reporter describes a run: its progress while it lasts, and its result.
type reporter struct {
	graph    *order.Graph
	run      *tracker
	reported time.Time
}

// report calls Progress, at most once per progressEvery except for the last call.
func (r *reporter) report(last bool) {
	due := last || r.run.tally.changed && r.run.Clock.Since(r.reported) >= progressEvery
	if r.run.Progress == nil || !due {
		return
	}
	r.reported, r.run.tally.changed = r.run.Clock.Now(), false
	p := r.run.tally.Progress
	if w, ok := r.run.tally.earliest(); ok {
		p.Wave = w + 1
		p.Waiting, p.Since, p.Until = r.waitingFor(w)
	}
	r.run.Progress(p)
}

// waitingFor describes the first object of a wave whose pods have an error, or else the first that
// is not done.
func (r *reporter) waitingFor(wave int) (sentence string, since, until time.Time) {
	members := r.graph.Waves[wave]
	at := slices.IndexFunc(members, func(i int) bool {
		it := &r.run.items[i]
		return !it.done() && it.pods.Cause != "" && it.pods.Cause != pods.Starting
	})
	if at < 0 {
		at = slices.IndexFunc(members, func(i int) bool { return !r.run.items[i].done() })
	}
	if at < 0 {
		return "", time.Time{}, time.Time{}
	}
	i, it := members[at], &r.run.items[members[at]]
	sentence = fmt.Sprintf("%s: %s", r.run.objects[i].ID(), r.stateOf(i))
	if others := r.run.tally.left[wave] - 1; others > 0 {
		sentence += fmt.Sprintf(" (and %d more of wave %d)", others, wave+1)
	}
	if it.phase == applied {
		return sentence, it.appliedAt, it.deadline
	}
	return sentence, it.startedAt, it.deadline
}

func (r *reporter) stateOf(i int) string {
	it := &r.run.items[i]
	switch {
	case it.failed:
		return it.lastError
	case it.phase == applied:
		return pods.Finding{Why: it.pods.Why}.After(it.message())
	case it.held:
		return r.run.Hold.Reason
	case it.postponed:
		return "applied last, because its backend does not run"
	case it.phase == delayed:
		return fmt.Sprintf("refused %d times, retrying: %s", it.attempts, it.lastError)
	case it.phase == inFlight:
		return "applying"
	}
	if edge, ok := r.run.sched.unmet(i); ok {
		return fmt.Sprintf("needs %s (%s)", r.need(edge), edge.Reason)
	}
	return "queued"
}

// need describes a dependency and the gate that must open.
func (r *reporter) need(edge order.Edge) string {
	n := r.graph.Nodes[edge.From]
	if n.Virtual() {
		return n.Barrier
	}
	return fmt.Sprintf("%s to be %s", n.Object.ID(), strings.ToLower(string(edge.Gate)))
}

func (r *reporter) result() *Result {
	out := &Result{Objects: make([]ObjectResult, len(r.run.items))}
	for i := range r.run.items {
		out.Objects[i] = r.resultOf(i)
	}
	return out
}

func (r *reporter) resultOf(i int) ObjectResult {
	it, n := &r.run.items[i], r.graph.Nodes[i]
	out := ObjectResult{
		ID: n.Object.ID(), Origin: n.Object.Origin, Wave: n.Wave,
		Status: it.seen.Status, Message: it.seen.Message, Cause: it.cause(), Failed: it.failed, Optional: r.run.rules(i).Optional,
		StartedAt: it.startedAt, AppliedAt: it.appliedAt, ReadyAt: it.readyAt,
		Attempts: it.attempts, Rejection: it.rejection, Adopted: it.adopted, Created: it.refusal != "" && it.phase == applied,
	}
	if out.Status == health.NotProvable {
		out.Unpulled = r.run.unpulled.Images(i)
	}
	switch {
	case it.failed:
		out.Message, out.OutputShown = it.lastError, it.pods.OutputShown
	case it.pods.Cause != "":
		out.Message = r.stateOf(i)
	case it.note != "" && it.phase == applied:
		out.Message = it.note
	case out.Created && out.Message == "":
		out.Message = "created without server-side apply, which refused it: " + it.refusal
	case it.phase == waiting && it.attempts == 0:
		out.Status, out.Message = health.Missing, "skipped: "+r.stateOf(i)
	case it.phase != applied:
		out.Status, out.Message = health.Missing, "not applied: "+r.stateOf(i)
	}
	return out
}

func (r *reporter) verdict() error {
	failed := &Error{}
	for i := range r.run.items {
		switch it := &r.run.items[i]; {
		case it.failed && !it.given:
			failed.Failed = append(failed.Failed, r.resultOf(i))
		case it.attempts == 0 && it.phase == waiting:
			failed.Skipped++
		}
	}
	if len(failed.Failed) == 0 {
		return nil
	}
	return failed
}
