package cron

import (
	"time"
)

const (
	firstYear = 1900
	lastYear  = 2500
)

var (
	// maxInstant is later than all times that are calculated.
	maxInstant = time.Date(lastYear+10, 1, 1, 0, 0, 0, 0, time.UTC).Unix()
	earliest   = time.Date(firstYear, 1, 1, 0, 0, 0, 0, time.UTC)
	latest     = time.Date(lastYear+1, 1, 1, 0, 0, 0, 0, time.UTC)
)

// Expression is a parsed cron expression. The zero value never fires.
type Expression struct {
	text string
	// Bit n is set when the value n matches.
	minutes, hours, days, months, weekdays uint64
	// either is true when both day fields are restricted. Then it is enough that one of them
	// matches.
	either bool
	// list has the entries of a list of times. The bits are then unused.
	list []Expression
}

// Tick is one run of an expression.
type Tick struct {
	// Nominal is the local time of the expression.
	Nominal Nominal
	// At is when it runs, in the time zone.
	At time.Time
	// Shift is set when Nominal does not exist or exists twice.
	Shift Shift
}

// String returns the expression as it was written, with single spaces.
func (e Expression) String() string { return e.text }

// Next returns the earliest tick after a time. There is none for the zero expression, and none
// after the year 2500.
func (e Expression) Next(zone *time.Location, after time.Time) (Tick, bool) {
	zone = orUTC(zone)
	if after.Before(earliest) {
		after = earliest
	}
	if !after.Before(latest) {
		return Tick{}, false
	}
	// Round up: a nominal time begins with its minute.
	from := nominalAt(reached(after, zone) + 59)
	nominal, ok := e.search(from, forward)
	if !ok {
		return Tick{}, false
	}
	p := passage(nominal.wall(), zone)
	if p.shift == ShiftGap {
		// The clock change may skip several nominal times. They run once, as the latest.
		if last, ok := e.search(nominalAt(p.shown), backward); ok && last.Compare(nominal) > 0 {
			nominal = last
			p = passage(nominal.wall(), zone)
		}
	}
	return Tick{Nominal: nominal, At: p.at, Shift: p.shift}, true
}

// Last returns the latest tick that is after the first time and not after the second.
func (e Expression) Last(zone *time.Location, after, until time.Time) (Tick, bool) {
	zone = orUTC(zone)
	if until.Before(earliest) {
		return Tick{}, false
	}
	if !until.Before(latest) {
		until = latest
	}
	nominal, ok := e.search(nominalAt(reached(until, zone)-1), backward)
	if !ok {
		return Tick{}, false
	}
	p := passage(nominal.wall(), zone)
	if !p.at.After(after) || p.at.After(until) {
		return Tick{}, false
	}
	return Tick{Nominal: nominal, At: p.at, Shift: p.shift}, true
}

// cycle is the number of years after which dates fall on the same weekdays again.
const cycle = 28

// Both returns the first local time that matches two expressions, starting with the day of from.
func Both(one, other Expression, zone *time.Location, from time.Time) (Nominal, bool) {
	if other.list != nil {
		one, other = other, one
	}
	if one.list != nil {
		return one.pick(false, func(e Expression) (Nominal, bool) { return Both(e, other, zone, from) })
	}
	minute, ok := Expression{minutes: one.minutes & other.minutes, hours: one.hours & other.hours}.minuteFrom(0, forward)
	if !ok {
		return Nominal{}, false
	}
	year, month, first := from.In(orUTC(zone)).Date()
	for i := range cycle * 366 {
		if day := time.Date(year, month, first+i, 0, 0, 0, 0, time.UTC); one.matchesDay(day) && other.matchesDay(day) {
			return on(day, minute), true
		}
	}
	return Nominal{}, false
}

// direction is the way of a search, in days or minutes.
type direction int

const (
	forward  direction = 1
	backward direction = -1
)

const minutesPerDay = 24 * 60

// search returns the matching nominal time that is nearest to n in a direction, or n itself if it matches.
func (e Expression) search(n Nominal, d direction) (Nominal, bool) {
	if e.list != nil {
		return e.pick(d == backward, func(one Expression) (Nominal, bool) { return one.search(n, d) })
	}
	day := time.Date(n.Year, n.Month, n.Day, 0, 0, 0, 0, time.UTC)
	minute := n.Hour*60 + n.Minute
	for d == forward && day.Before(latest) || d == backward && !day.Before(earliest) {
		if e.matchesDay(day) {
			if found, ok := e.minuteFrom(minute, d); ok {
				return on(day, found), true
			}
		}
		day, minute = day.AddDate(0, 0, int(d)), 0
		if d == backward {
			minute = minutesPerDay - 1
		}
	}
	return Nominal{}, false
}

func on(day time.Time, minute int) Nominal {
	return NominalOf(day.Add(time.Duration(minute) * time.Minute))
}

// minuteFrom returns the nearest matching minute of a day.
func (e Expression) minuteFrom(minute int, d direction) (int, bool) {
	for ; 0 <= minute && minute < minutesPerDay; minute += int(d) {
		if has(e.hours, minute/60) && has(e.minutes, minute%60) {
			return minute, true
		}
	}
	return 0, false
}

func (e Expression) matchesDay(day time.Time) bool {
	if !has(e.months, int(day.Month())) {
		return false
	}
	ofMonth, ofWeek := has(e.days, day.Day()), has(e.weekdays, int(day.Weekday()))
	if e.either {
		return ofMonth || ofWeek
	}
	return ofMonth && ofWeek
}

func has(bits uint64, n int) bool { return bits&(1<<n) != 0 }

func daysIn(year int, month time.Month) int {
	return time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day()
}
