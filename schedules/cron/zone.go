package cron

import (
	"fmt"
	"math"
	"regexp"
	"strings"
	"time"
)

// Shift is set when a nominal time does not exist or exists twice in its time zone.
type Shift string

const (
	// ShiftGap means that the nominal time does not exist. It runs when clocks go forward.
	ShiftGap Shift = "gap"
	// ShiftFold means that the nominal time exists twice. It runs the first time.
	ShiftFold Shift = "fold"
)

const (
	// reachSeconds is larger than any offset from UTC and any clock change. The largest one was the
	// day that Samoa skipped.
	reachSeconds = 26 * 60 * 60
	daySeconds   = 24 * 60 * 60
	// maxPeriods limits how many offset periods are checked. Two within a day are already rare.
	maxPeriods = 64
	maxZone    = 64
)

var zoneName = regexp.MustCompile(`^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$`)

// LoadZone returns the IANA time zone of a name, from $ZONEINFO or the built-in data. It refuses names
// that depend on the machine.
func LoadZone(name string) (*time.Location, error) {
	const want = "use an IANA name such as Europe/Rome, or UTC"
	switch {
	case name == "UTC":
		return time.UTC, nil
	case name == "":
		return nil, fmt.Errorf("the time zone is empty; %s", want)
	case strings.EqualFold(name, "Local"):
		return nil, fmt.Errorf("time zone %q depends on the machine; %s", name, want)
	case len(name) > maxZone || !zoneName.MatchString(name):
		return nil, fmt.Errorf("%s is not the name of a time zone; %s", quote(name), want)
	case strings.HasPrefix(name, "right/"), strings.HasPrefix(name, "posix/"):
		return nil, fmt.Errorf("time zone %q only exists on some machines; %s", name, want)
	}
	zone, err := readZone(name)
	if err != nil {
		return nil, fmt.Errorf("time zone %q %w; %s", name, err, want)
	}
	return zone, nil
}

// In returns when the nominal time runs in a time zone: when the local time first reaches it, or
// passes it because clocks go forward.
func (n Nominal) In(zone *time.Location) (at time.Time, shift Shift) {
	p := passage(n.wall(), orUTC(zone))
	return p.at, p.shift
}

// passed is how the local time reaches a nominal time.
type passed struct {
	at    time.Time
	shift Shift
	// shown is the local time at that moment, in seconds as if it were UTC. It only differs from
	// the nominal time in a gap.
	shown int64
}

// passage checks the offset periods around a local time in order. It does not use time.Date,
// because the result of time.Date in gaps and folds is not specified.
func passage(wall int64, zone *time.Location) passed {
	var found passed
	seen := false
	for p, i := periodAt(wall-reachSeconds, zone), 0; i < maxPeriods; i++ {
		switch at := wall - p.offset; {
		case !seen && at < p.start:
			return passed{at: time.Unix(p.start, 0).In(zone), shift: ShiftGap, shown: p.start + p.offset}
		case at < p.start || at >= p.end:
		case seen:
			found.shift = ShiftFold
			return found
		default:
			found, seen = passed{at: time.Unix(at, 0).In(zone), shown: wall}, true
		}
		if p.end > wall+reachSeconds {
			break
		}
		p = periodAt(p.end, zone)
	}
	return found
}

// reached returns a limit, in seconds as if it were UTC. The local time has reached or passed
// exactly the nominal times before it. If clocks recently went back, it is the time that they
// showed before.
func reached(at time.Time, zone *time.Location) int64 {
	now := at.Unix()
	limit := int64(math.MinInt64)
	for p, i := periodAt(now-2*reachSeconds, zone), 0; i < maxPeriods; i++ {
		if p.end > now {
			// The current minute has begun, and its nominal time runs at the beginning.
			return max(limit, now+p.offset+1)
		}
		limit = max(limit, p.end+p.offset)
		p = periodAt(p.end, zone)
	}
	return limit
}

// period is a time span with one offset from UTC, in seconds. The next period may have the same
// offset.
type period struct{ start, end, offset int64 }

// periodAt returns the period from a time on. It only uses the end of ZoneBounds, if it is in the
// future. For zones with recurring rules, ZoneBounds also ends periods with the year, and leap
// years one day early, so that their last day is after the end of its own period.
func periodAt(unix int64, zone *time.Location) period {
	t := time.Unix(unix, 0).In(zone)
	_, offset := t.Zone()
	p := period{start: unix, end: maxInstant, offset: int64(offset)}
	if _, end := t.ZoneBounds(); !end.IsZero() {
		p.end = end.Unix()
	}
	if p.end <= unix {
		p.end = unix - unix%daySeconds + daySeconds
	}
	return p
}

func orUTC(zone *time.Location) *time.Location {
	if zone == nil {
		return time.UTC
	}
	return zone
}
