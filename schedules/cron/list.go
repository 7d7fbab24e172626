package cron

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"
)

// entry matches the first entry of a list of times: optional days, the hour and the minute.
var entry = regexp.MustCompile(`^ ?(?:([a-z][a-z, -]*) )?([01]?\d|2[0-3]):([0-5]\d) ?,`)

// parseList parses a list of times such as "Mon-Thu 20:00, Fri 23:00". A time without days has the
// days of the time before it, as in "Mon-Fri 8:00, 20:00". At the start of the list it is daily.
func parseList(text string) (Expression, error) {
	all, names := Expression{text: text}, "mon-sun"
	for rest := strings.ToLower(text) + ","; rest != ""; {
		m := entry.FindStringSubmatch(rest)
		if m == nil {
			return Expression{}, fmt.Errorf("%s is not a list of times such as Mon-Thu 20:00, Fri 23:00", quote(text))
		}
		names = cmp.Or(m[1], names)
		days, err := weekdays(names)
		if err != nil {
			return Expression{}, err
		}
		one, err := Parse(m[3] + " " + m[2] + " * * *")
		if err != nil {
			return Expression{}, err
		}
		one.weekdays = days
		all.list, rest = append(all.list, one), rest[len(m[0]):]
	}
	return all, nil
}

// weekdays converts names and ranges of days to bits. A range can span the weekend.
func weekdays(text string) (days uint64, err error) {
	for part := range strings.SplitSeq(text, ",") {
		ends := strings.SplitN(strings.TrimSpace(part), "-", 2)
		from, to := dayNumber(ends[0]), dayNumber(ends[len(ends)-1])
		if from < 0 || to < 0 {
			return 0, fmt.Errorf("%s is not a day or a range of days such as Fri or Mon-Thu", quote(part))
		}
		for i := range (to-from+7)%7 + 1 {
			days |= 1 << ((from + i) % 7)
		}
	}
	return days, nil
}

// dayNumber returns the number of a day; -1 if the name is unknown.
func dayNumber(name string) int {
	for day := range 7 {
		if full := strings.ToLower(time.Weekday(day).String()); name == full || name == full[:3] {
			return day
		}
	}
	return -1
}

// pick returns the earliest or the latest of the times that find returns for the entries of a list.
func (e Expression) pick(latest bool, find func(Expression) (Nominal, bool)) (best Nominal, found bool) {
	for _, one := range e.list {
		if n, ok := find(one); ok && (!found || (n.Compare(best) > 0) == latest) {
			best, found = n, true
		}
	}
	return best, found
}
