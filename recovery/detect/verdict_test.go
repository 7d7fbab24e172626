package detect_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/detect"
)

var t0 = time.Date(2026, 11, 29, 3, 0, 0, 0, time.UTC)

func at(seconds int) time.Time { return t0.Add(time.Duration(seconds) * time.Second) }

func read(readings ...detect.Reading) detect.Track {
	var t detect.Track
	for _, r := range readings {
		t = t.Next(r)
	}
	return t
}

func readingAt(seconds int, kind detect.Kind) detect.Reading {
	return detect.Reading{At: at(seconds), Kind: kind, Message: "m"}
}

func TestTrack(t *testing.T) {
	how := detect.ProbeTiming{Every: 2 * time.Second, Timeout: 10 * time.Second, UnreachableAfter: 45 * time.Second}
	const alive, dead, no, unknown = detect.Alive, detect.Dead, detect.NoAnswer, detect.Unknown
	every := func(from, to, step int, kinds ...detect.Kind) (all []detect.Reading) {
		for at, i := from, 0; at <= to; at, i = at+step, i+1 {
			all = append(all, readingAt(at, kinds[i%len(kinds)]))
		}
		return all
	}
	for name, c := range map[string]struct {
		readings []detect.Reading
		now      int
		state    v1beta1.SignalState
		since    int
		changes  int // 0 for never
	}{
		"alive":                               {every(0, 2, 2, alive), 3, v1beta1.SignalHealthy, 0, 0},
		"refused":                             {append(every(0, 0, 1, alive), every(2, 4, 2, dead)...), 5, v1beta1.SignalFailing, 2, 0},
		"refused once":                        {append(every(0, 0, 1, alive), readingAt(2, dead)), 3, v1beta1.SignalSilent, 2, 0},
		"one success resets it":               {[]detect.Reading{readingAt(0, dead), readingAt(2, alive), readingAt(4, dead), readingAt(6, dead)}, 7, v1beta1.SignalFailing, 4, 0},
		"refused, and now it takes its time":  {every(0, 6, 2, dead), 11, v1beta1.SignalSilent, 0, 45},
		"silent":                              {every(10, 20, 10, no), 21, v1beta1.SignalSilent, 10, 55},
		"silent for too long":                 {every(10, 60, 10, no), 61, v1beta1.SignalFailing, 55, 0},
		"just not long enough":                {every(10, 50, 10, no), 54, v1beta1.SignalSilent, 10, 55},
		"refused, then silent, is silent":     {[]detect.Reading{readingAt(0, dead), readingAt(2, no)}, 10, v1beta1.SignalSilent, 0, 45},
		"refused long ago, silent since":      {append(every(0, 98, 2, dead), readingAt(100, no)), 101, v1beta1.SignalFailing, 45, 0},
		"refused and silent by turns":         {every(0, 3600, 8, dead, no), 3601, v1beta1.SignalFailing, 45, 0},
		"silence is broken by an unknown":     {[]detect.Reading{readingAt(0, no), readingAt(40, unknown), readingAt(42, no)}, 50, v1beta1.SignalSilent, 42, 87},
		"unknown":                             {[]detect.Reading{readingAt(0, dead), readingAt(2, unknown)}, 3, v1beta1.SignalUnknown, 2, 0},
		"a slow server's silence does end":    {[]detect.Reading{readingAt(0, no), readingAt(30, alive), readingAt(40, no)}, 50, v1beta1.SignalSilent, 40, 85},
		"silent, then refused, fails at once": {[]detect.Reading{readingAt(0, no), readingAt(3, dead)}, 4, v1beta1.SignalFailing, 3, 0},
		"not probed since it was refused":     {every(0, 2, 2, dead), 20, v1beta1.SignalUnknown, 19, 0},
		"not probed since it was silent":      {every(0, 10, 10, no), 60, v1beta1.SignalUnknown, 27, 0},
		"not probed since it was alive":       {every(0, 2, 2, alive), 20, v1beta1.SignalUnknown, 19, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := read(c.readings...).Sample("s", how, at(c.now))
			if s.State != c.state || !s.Since.Equal(at(c.since)) {
				t.Errorf("%s since %s, want %s since %s", s.State, s.Since, c.state, at(c.since))
			}
			if c.changes == 0 != s.Changes.IsZero() || c.changes != 0 && !s.Changes.Equal(at(c.changes)) {
				t.Errorf("changes at %s, want second %d", s.Changes, c.changes)
			}
		})
	}
	if s := (detect.Track{}).Sample("s", how, t0); s.State != v1beta1.SignalUnknown || !s.Pending {
		t.Errorf("without a reading: %+v", s)
	}
	if track := read(readingAt(0, alive)); how.Late(track, at(3)) || !how.Late(track, at(4)) || how.Late(detect.Track{}, at(4)) {
		t.Error("an answer is late at the wrong time")
	}
}

func sample(state v1beta1.SignalState, since int) detect.Sample {
	return detect.Sample{Name: "s", State: state, Since: at(since)}
}

func TestJudge(t *testing.T) {
	const h, f, s, u = v1beta1.SignalHealthy, v1beta1.SignalFailing, v1beta1.SignalSilent, v1beta1.SignalUnknown
	for name, c := range map[string]struct {
		samples     []detect.Sample
		quorum      int
		dead, alive bool
		since       int
		looks       bool
		known       bool
	}{
		"one fails":                         {[]detect.Sample{sample(f, 3)}, 1, true, false, 3, true, true},
		"one is silent":                     {[]detect.Sample{sample(s, 3)}, 1, false, false, 0, true, true},
		"one lives":                         {[]detect.Sample{sample(h, 3)}, 1, false, true, 3, false, true},
		"unknown":                           {[]detect.Sample{sample(u, 3)}, 1, false, false, 0, false, false},
		"all have to fail by default":       {[]detect.Sample{sample(f, 3), sample(h, 1)}, 0, false, true, 1, false, true},
		"all fail, since the last one does": {[]detect.Sample{sample(f, 3), sample(f, 9)}, 0, true, false, 9, true, true},
		"two of three, since the second":    {[]detect.Sample{sample(f, 9), sample(h, 1), sample(f, 3)}, 2, true, false, 9, true, true},
		"one of two, neither":               {[]detect.Sample{sample(f, 9), sample(u, 1)}, 2, false, false, 0, false, true},
		"one of three fails, two live":      {[]detect.Sample{sample(f, 9), sample(h, 1), sample(h, 5)}, 2, false, true, 5, false, true},
		"one lives, one is silent":          {[]detect.Sample{sample(f, 9), sample(h, 1), sample(s, 5)}, 2, false, false, 0, true, true},
		"nothing is looked at":              {nil, 1, false, false, 0, false, false},
		"this side cannot ask":              {[]detect.Sample{{State: u, Blind: true}}, 1, false, false, 0, true, true},
		"pending":                           {[]detect.Sample{{State: u, Pending: true}}, 1, false, false, 0, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			v := detect.Judge(c.samples, c.quorum)
			if v.Dead != c.dead || v.Alive != c.alive || v.LooksDead != c.looks || v.Known != c.known {
				t.Errorf("%+v", v)
			}
			if (v.Dead || v.Alive) && !v.Since.Equal(at(c.since)) {
				t.Errorf("since %s, want %s", v.Since, at(c.since))
			}
		})
	}
}

func TestBreaker(t *testing.T) {
	third := intstr.FromString("30%")
	for _, c := range []struct {
		most    intstr.IntOrString
		watched int
		want    int
	}{
		{third, 0, 1}, {third, 1, 1}, {third, 3, 1}, {third, 7, 2}, {third, 25, 7}, {intstr.FromString("0%"), 100, 1},
		{intstr.FromString("100%"), 4, 4}, {intstr.FromInt32(3), 100, 3}, {intstr.FromString("nonsense"), 100, 1}, {intstr.FromInt32(-3), 100, 1},
	} {
		if got := detect.Limit(c.most, c.watched); got != c.want {
			t.Errorf("limit %s of %d: %d, want %d", c.most.String(), c.watched, got, c.want)
		}
	}

	var b detect.Breaker
	steps := []struct {
		second, dead int
		open         bool
	}{
		{0, 7, false},   // at the limit
		{10, 8, true},   // one too many
		{20, 25, true},  // worse
		{30, 3, true},   // within the limit, but not for long enough
		{200, 9, true},  // above the limit again
		{300, 1, true},  // within the limit again
		{599, 1, true},  // one second too early
		{600, 1, false}, // closed
		{610, 1, false},
	}
	for _, s := range steps {
		b = b.Next(detect.Fleet{Watched: 25, LookDead: s.dead}, third, at(s.second))
		if isOpen(b) != s.open {
			t.Fatalf("second %d, %d dead: open is %v, want %v (%s)", s.second, s.dead, isOpen(b), s.open, b.Why)
		}
		if isOpen(b) == (b.Why == "") || isOpen(b) == b.Again(at(s.second)).IsZero() {
			t.Errorf("second %d: it says %q", s.second, b.Why)
		}
		if s.second == 600 && !b.Thawed.Equal(at(600)) {
			t.Errorf("thawed at %s", b.Thawed)
		}
	}

	small := detect.Fleet{Watched: 2, LookDead: 1, Remade: 1}
	if b = (detect.Breaker{}).Next(small.For(true), third, at(0)); !isOpen(b) || !strings.Contains(b.Why, "including 1 recreated in the last hour") {
		t.Errorf("a cluster dies after another one was recreated, and the breaker is closed: %+v", b)
	}
	if b = (detect.Breaker{}).Next(small.For(false), third, at(0)); isOpen(b) {
		t.Errorf("the second outage of two clusters opened the breaker: %s", b.Why)
	}
	b = detect.Breaker{}.Next(detect.Fleet{Watched: 25, LookDead: 1, Pending: 20}, third, at(0))
	if !isOpen(b) || !b.Since.IsZero() || b.Why == "" {
		t.Errorf("while 20 are pending: %+v", b)
	}
	if b = b.Next(detect.Fleet{Watched: 25, LookDead: 1}, third, at(1)); isOpen(b) || b.Why != "" {
		t.Errorf("once they are known: %+v", b)
	}
}

// isOpen reports whether no run may start.
func isOpen(b detect.Breaker) bool { return b.Unsure || !b.Since.IsZero() }
