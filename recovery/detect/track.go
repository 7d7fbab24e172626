package detect

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Kind is the kind of an answer.
type Kind int

const (
	// Unknown shows nothing about the cluster: the request could not be sent, or something else
	// answered.
	Unknown Kind = iota
	// Alive is an answer that only a running cluster gives.
	Alive
	// Dead is an answer that shows that the cluster is not running there.
	Dead
	// NoAnswer means that there was no answer before the timeout.
	NoAnswer
	// Blind means that this machine has no network or no name server. It shows nothing about the
	// cluster.
	Blind
)

// Reading is one answer.
type Reading struct {
	At      time.Time
	Kind    Kind
	Message string
}

// Track summarizes the readings of one signal. The zero value has no readings.
type Track struct {
	Last Reading
	// Since is when the kind of the readings last changed.
	Since time.Time
	// lifeless is since when readings are Dead or NoAnswer, and times is their number. Any other
	// reading resets both.
	lifeless time.Time
	times    int
}

// Next returns the track after a reading.
func (t Track) Next(r Reading) Track {
	next := Track{Last: r, Since: t.Since, lifeless: t.lifeless, times: t.times}
	if t.Pending() || t.Last.Kind != r.Kind {
		next.Since = r.At
	}
	switch r.Kind {
	case Alive, Unknown, Blind:
		next.lifeless, next.times = time.Time{}, 0
	case Dead, NoAnswer:
		if next.lifeless.IsZero() {
			next.lifeless = r.At
		}
		next.times++
	}
	return next
}

// Pending reports whether there is no reading yet.
func (t Track) Pending() bool { return t.Last.At.IsZero() }

// Sample is the state of a signal at one moment.
type Sample struct {
	Name    string
	State   v1beta1.SignalState
	Since   time.Time
	Message string
	Pending bool
	// Blind is true when the signal could not be probed from here. The breaker counts it as
	// failing.
	Blind bool
	// Changes is when the state changes if no further reading comes; zero for never.
	Changes time.Time
}

// ProbeTiming is how a signal is probed.
type ProbeTiming struct {
	// Every is the interval, and Timeout the time for an answer.
	Every, Timeout time.Duration
	// UnreachableAfter is how long silence is tolerated.
	UnreachableAfter time.Duration
}

// Late reports whether an answer is overdue that a healthy server would have given at once. If many
// are late at the same time, the fault is on this side.
func (a ProbeTiming) Late(t Track, now time.Time) bool {
	return !t.Pending() && now.Sub(t.Last.At) > a.Every+1500*time.Millisecond
}

// maxAge returns the age from which a reading is too old.
func (a ProbeTiming) maxAge() time.Duration { return a.Every + a.Timeout + 5*time.Second }

// failureThreshold is how many Dead or NoAnswer readings in a row are a failure.
// A single one may be a lost packet.
const failureThreshold = 2

// Sample returns the state of a track. Silence is a failure when it lasted longer than
// UnreachableAfter. Old readings count as unknown.
func (t Track) Sample(name string, how ProbeTiming, now time.Time) Sample {
	s := Sample{Name: name, State: v1beta1.SignalUnknown, Since: t.Since, Message: t.Last.Message, Pending: t.Pending()}
	if s.Pending {
		return s
	}
	age := now.Sub(t.Last.At)
	if age > how.maxAge() {
		s.Since, s.Message = t.Last.At.Add(how.maxAge()), "not checked recently"
		return s
	}
	fails, kind := t.lifeless.Add(how.UnreachableAfter), t.Last.Kind
	if kind == Dead && how.Late(t, now) {
		kind = NoAnswer // a refusal comes at once, so a late answer means that something else is wrong
	}
	switch kind {
	case Alive:
		s.State = v1beta1.SignalHealthy
	case Dead:
		s.State = v1beta1.SignalFailing
		if fails.Before(s.Since) {
			s.Since = fails // it was silent for too long before
		}
	case NoAnswer:
		s.State, s.Since = v1beta1.SignalFailing, fails
		if now.Before(fails) {
			s.State, s.Since, s.Changes = v1beta1.SignalSilent, t.lifeless, fails
		}
	case Unknown:
	case Blind:
		s.Blind = true
	}
	if s.State == v1beta1.SignalFailing && t.times < failureThreshold {
		s.State = v1beta1.SignalSilent
	}
	return s
}
