package tzdb

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Warning is a reason why local times may be wrong, or differ from those of other machines.
type Warning struct{ Reason, Message string }

// The reasons of warnings.
const (
	// DataIgnored means that data which a user provided is invalid or not the newest.
	DataIgnored = "DataIgnored"
	// DataOutdated means that the data is more than a year old.
	DataOutdated = "DataOutdated"
	// ZoneChanged means that the two newest releases disagree about a time in the next year.
	ZoneChanged = "ZoneChanged"
)

// Warnings returns the warnings about the newest data.
func (s *Set) Warnings(now time.Time) []Warning {
	if len(s.releases) == 0 {
		return ignored(s.ignored)
	}
	return append(ignored(s.ignored), s.outdated(s.releases[0].Version, now)...)
}

// WarningsOf returns the warnings about a time zone from now on. UTC and fixed offsets have none.
func (s *Set) WarningsOf(name string, now time.Time) []Warning {
	l, err := s.load(name)
	if err != nil || l.zone == time.UTC || strings.HasPrefix(name, "Etc/") {
		return nil
	}
	all := ignored(slices.Concat(s.ignored, l.ignored))
	if l.from == nil {
		return all
	}
	all = append(all, s.outdated(l.from.Version, now)...)
	if l.older == nil {
		return all
	}
	at, differs := firstDifference(l.zone, l.before, now, now.AddDate(1, 0, 0))
	if !differs {
		return all
	}
	when := "now"
	if at.After(now) {
		when = "on " + at.In(l.zone).Format(time.DateOnly)
	}
	return append(all, Warning{ZoneChanged, fmt.Sprintf(
		"the rules of %s changed. Refloat uses time zone data %s (UTC%s %s); machines with %s have UTC%s. Update tzdata on those that use this zone",
		name, l.from.Version, at.In(l.zone).Format("-07:00"), when, l.older.Version, at.In(l.before).Format("-07:00"))})
}

func ignored(messages []string) []Warning {
	var all []Warning
	for _, message := range messages {
		all = append(all, Warning{DataIgnored, message})
	}
	return all
}

// outdated checks every copy of a version, because the oldest is closest to the day of the release.
func (s *Set) outdated(version string, now time.Time) []Warning {
	if !slices.ContainsFunc(s.releases, func(r *release) bool { return r.Version == version && now.After(r.date.AddDate(1, 0, 0)) }) {
		return nil
	}
	return []Warning{{DataOutdated, fmt.Sprintf(
		"time zone data %s is more than a year old. Upgrade Refloat or the package tzdata", version)}}
}

// firstDifference returns the first time in a span at which two zones have different offsets.
func firstDifference(a, b *time.Location, from, until time.Time) (time.Time, bool) {
	at := from
	for i := 0; i < maxPeriods && at.Before(until); i++ {
		_, one := at.In(a).Zone()
		if _, other := at.In(b).Zone(); one != other {
			return at, true
		}
		at = slices.MinFunc([]time.Time{nextChange(at, a), nextChange(at, b)}, time.Time.Compare)
	}
	return time.Time{}, false
}
