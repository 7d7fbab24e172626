package calendar

import (
	"errors"
	"fmt"
	"time"
)

func (e *event) between(from, until time.Time, zone *time.Location) ([]Entry, error) {
	own := e.start.in(zone)
	// The time span in local time, extended by the largest UTC offset and by the length of an
	// occurrence.
	first := wallOf(from, own).Add(-e.wall - e.exact - maxOffset)
	last := wallOf(until, own).Add(maxOffset)
	var entries []Entry
	seen := map[int64]bool{}
	excepted := e.excepted(zone)
	add := func(s stamp) {
		start := instant(s.wall, s.in(zone))
		end := instant(s.wall.Add(e.wall), s.in(zone)).Add(e.exact)
		touches := start.Before(until) && (end.After(from) || start.Equal(end) && !start.Before(from))
		if !touches || seen[start.Unix()] || excepted[start.Unix()] || e.exceptedDay(s.wall) {
			return
		}
		seen[start.Unix()] = true
		entries = append(entries, Entry{Summary: e.summary, Start: start.In(zone), End: end.In(zone)})
	}
	add(e.start)
	for _, s := range e.extra {
		add(s)
	}
	if e.rule == nil {
		return entries, nil
	}
	if e.rule.until != nil {
		if end := e.rule.end(e.start, zone); end.Before(last) {
			last = end
		}
	}
	err := e.rule.each(first, last, func(wall time.Time) bool {
		add(stamp{wall: wall, date: e.start.date, zone: e.start.zone})
		return true
	}, e.start.wall)
	if errors.Is(err, errTooMany) {
		return nil, err
	}
	if err != nil {
		return nil, fmt.Errorf("calendar %s has an RRULE %w", e.name(), err)
	}
	return entries, nil
}

// end returns the last local time of a rule with UNTIL, which is usually in UTC.
func (r *rule) end(start stamp, zone *time.Location) time.Time {
	switch {
	case r.until.date && !start.date:
		return r.until.wall.Add(day - time.Second)
	case r.until.zone != nil && !start.date:
		return wallOf(r.until.wall, start.in(zone))
	}
	return r.until.wall
}

// excepted returns the starts that EXDATE removes or other events replace.
func (e *event) excepted(zone *time.Location) map[int64]bool {
	if len(e.except) == 0 {
		return nil
	}
	all := make(map[int64]bool, len(e.except))
	for _, s := range e.except {
		switch {
		case e.start.date:
			all[instant(s.wall.Truncate(day), zone).Unix()] = true
		case !s.date:
			all[instant(s.wall, s.in(zone)).Unix()] = true
		}
	}
	return all
}

// exceptedDay reports whether an EXDATE with only a date removes the whole day from an event with a
// time. Many programs write it like this.
func (e *event) exceptedDay(wall time.Time) bool {
	if e.start.date {
		return false
	}
	for _, s := range e.except {
		if s.date && s.wall.Equal(wall.Truncate(day)) {
			return true
		}
	}
	return false
}
