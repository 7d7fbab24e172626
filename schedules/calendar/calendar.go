package calendar

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"
)

const (
	// MaxBytes is the maximum size of a file.
	MaxBytes = 1 << 20

	maxEvents      = 5_000
	maxRules       = 1_000
	maxDates       = 1_000
	maxLine        = 8 << 10
	maxDepth       = 8
	maxName        = 64
	maxSummary     = 200
	maxOccurrences = 10_000
	maxEntries     = 10_000
	maxLength      = 366 * day
	maxSpan        = 5 * maxLength

	day = 24 * time.Hour
	// maxOffset is larger than the UTC offset of any time zone.
	maxOffset = 26 * time.Hour
)

// Calendar is the content of an iCalendar file.
type Calendar struct{ events []event }

// Entry is one occurrence of an event.
type Entry struct {
	Summary string
	// Start is inclusive, End is exclusive.
	Start, End time.Time
}

// Covering returns the entry that covers a moment. If there are several, it returns the one that
// started first. All-day and floating times are interpreted in zone.
func (c *Calendar) Covering(at time.Time, zone *time.Location) (Entry, bool, error) {
	entries, err := c.Between(at, at.Add(1), zone)
	for _, e := range entries {
		if !e.Start.After(at) && e.End.After(at) {
			return e, true, nil
		}
	}
	return Entry{}, false, err
}

// Between returns the entries that overlap the time between from (inclusive) and until (exclusive),
// sorted by start.
func (c *Calendar) Between(from, until time.Time, zone *time.Location) ([]Entry, error) {
	if c == nil || !from.Before(until) {
		return nil, nil
	}
	if until.Sub(from) > maxSpan {
		return nil, fmt.Errorf("cannot read %d days of the calendar at once; at most %d are allowed", until.Sub(from)/day, maxSpan/day)
	}
	if zone == nil {
		zone = time.UTC
	}
	var entries []Entry
	for i := range c.events {
		more, err := c.events[i].between(from, until, zone)
		if err != nil {
			return nil, err
		}
		entries = append(entries, more...)
		if len(entries) > maxEntries {
			return nil, errTooMany
		}
	}
	slices.SortStableFunc(entries, func(a, b Entry) int {
		return cmp.Or(a.Start.Compare(b.Start), a.End.Compare(b.End), cmp.Compare(a.Summary, b.Summary))
	})
	return entries, nil
}

var errTooMany = errors.New("the calendar has more than 10000 entries in this period; choose a shorter one")
