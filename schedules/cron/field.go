package cron

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// field describes the allowed values of one of the five fields.
type field struct {
	name             string
	low, high, steps int
	// names are alternative names for the numbers, starting at low.
	names []string
}

var fields = [5]field{
	{name: "minute", low: 0, high: 59, steps: 60},
	{name: "hour", low: 0, high: 23, steps: 24},
	{name: "day-of-month", low: 1, high: 31, steps: 31},
	{name: "month", low: 1, high: 12, steps: 12,
		names: []string{"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"}},
	{name: "day-of-week", low: 0, high: 7, steps: 7,
		names: []string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}},
}

const (
	dayOfMonth = 2
	weekday    = 4
	sunday     = 7
)

type span struct {
	star            bool
	low, high, step int
}

// parse returns the values of a list of items as bits. star is true if an item is a star that skips no value.
func (f field) parse(list string) (bits uint64, star bool, err error) {
	for item := range strings.SplitSeq(list, ",") {
		s, err := f.span(item)
		if err != nil {
			return 0, false, err
		}
		for n := s.low; n <= s.high; n += s.step {
			bits |= 1 << (f.low + (n-f.low)%f.steps) // the weekday 7 is 0
		}
		star = star || s.star && s.step == 1
	}
	return bits, star, nil
}

func (f field) span(item string) (span, error) {
	if item == "" {
		return span{}, fmt.Errorf("has an empty item in the list of its %s", f.name)
	}
	values, step, stepped := strings.Cut(item, "/")
	s := span{step: 1}
	if stepped {
		n, ok := number(step)
		if !ok || n < 1 || n > f.steps {
			return span{}, fmt.Errorf("has the %s step %s; want a number of 1-%d", f.name, quote(step), f.steps)
		}
		s.step = n
	}
	if values == "*" || values == "?" {
		s.star, s.low, s.high = true, f.low, f.low+f.steps-1
		return s, nil
	}
	low, high, ranged := strings.Cut(values, "-")
	var err error
	if s.low, err = f.value(low, item); err != nil {
		return span{}, err
	}
	s.high = s.low
	switch {
	case ranged:
		if s.high, err = f.value(high, item); err != nil {
			return span{}, err
		}
		// In a range like fri-sun, Sunday is 7.
		if f.high == sunday && strings.EqualFold(high, "sun") && s.low > 0 {
			s.high = sunday
		}
	case stepped:
		// The range goes from the value to the end. For weekdays it ends at 6, because 7 is Sunday
		// again.
		s.high = max(s.low, f.low+f.steps-1)
	}
	if s.low > s.high {
		return span{}, fmt.Errorf("has the %s range %s, which runs backwards; write two ranges", f.name, values)
	}
	return s, nil
}

func (f field) value(text, item string) (int, error) {
	if i := slices.Index(f.names, strings.ToLower(text)); i >= 0 {
		return f.low + i, nil
	}
	n, ok := number(text)
	if ok && n >= f.low && n <= f.high {
		return n, nil
	}
	if len(f.names) > 0 {
		return 0, fmt.Errorf("has the %s %s; want %d-%d or %s-%s", f.name, quote(item), f.low, f.high, f.names[0], f.names[len(f.names)-1])
	}
	return 0, fmt.Errorf("has the %s %s; want %d-%d", f.name, quote(item), f.low, f.high)
}

// number parses one or two digits, which is enough for all fields.
func number(text string) (int, bool) {
	if len(text) < 1 || len(text) > 2 {
		return 0, false
	}
	n, err := strconv.Atoi(text)
	if err != nil || text[0] < '0' || text[0] > '9' {
		return 0, false
	}
	return n, true
}
