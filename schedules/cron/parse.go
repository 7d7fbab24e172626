package cron

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// MaxLength is the maximum length of an expression in bytes.
const MaxLength = 256

// maxQuoted limits how much of an invalid text an error quotes.
const maxQuoted = 80

// ErrNeverFires is the error for an expression whose day does not exist in any year.
var ErrNeverFires = errors.New("never fires")

const (
	wantFields      = "minute hour day-of-month month day-of-week"
	wantDescriptors = "@hourly @daily @midnight @weekly @monthly @yearly @annually"
)

var (
	descriptors = map[string]string{
		"@hourly":   "0 * * * *",
		"@daily":    "0 0 * * *",
		"@midnight": "0 0 * * *",
		"@weekly":   "0 0 * * 0",
		"@monthly":  "0 0 1 * *",
		"@yearly":   "0 0 1 1 *",
		"@annually": "0 0 1 1 *",
	}
	beginsWithDay = regexp.MustCompile(`^(?i:mon|tue|wed|thu|fri|sat|sun)`)
	counts        = []string{"no field", "one field", "two fields", "three fields", "four fields", "five fields", "six fields", "seven fields"}
)

// Parse accepts five fields (minute, hour, day of month, month, day of week), or one of @hourly,
// @daily, @midnight, @weekly, @monthly, @yearly and @annually. If both day fields are restricted,
// one match is enough, as in every cron. It also accepts a list such as "Mon-Thu 20:00, Fri 23:00".
func Parse(text string) (Expression, error) {
	if len(text) > MaxLength {
		return Expression{}, fmt.Errorf("cron %s is %d characters long; at most %d are allowed", quote(text), len(text), MaxLength)
	}
	for i := range len(text) {
		if text[i] < ' ' || text[i] > '~' {
			return Expression{}, fmt.Errorf("cron %s has the character %s at position %d; want printable ASCII only",
				quote(text), strconv.QuoteToASCII(text[i:i+1]), i+1)
		}
	}
	clean := strings.Join(strings.Fields(text), " ")
	if strings.Contains(clean, ":") || beginsWithDay.MatchString(clean) {
		return parseList(clean)
	}
	e, err := parseFields(strings.Fields(cmp.Or(descriptors[clean], clean)))
	if err != nil {
		return Expression{}, fmt.Errorf("cron %s %w", quote(clean), err)
	}
	e.text = clean
	if fault := e.never(); fault != "" {
		return Expression{}, fmt.Errorf("cron %s %w: %s", quote(clean), ErrNeverFires, fault)
	}
	return e, nil
}

func parseFields(parts []string) (e Expression, err error) {
	if len(parts) == 0 {
		return e, fmt.Errorf("is empty; want five fields: %s", wantFields)
	}
	switch first := parts[0]; {
	case strings.HasPrefix(strings.ToUpper(first), "TZ="), strings.HasPrefix(strings.ToUpper(first), "CRON_TZ="):
		return e, errors.New("contains a time zone; set spec.timeZone instead")
	case first == "@every":
		return e, fmt.Errorf("is not supported, because it has no fixed times; use five fields: %s", wantFields)
	case strings.HasPrefix(first, "@"):
		return e, fmt.Errorf("is unknown; use one of %s, or five fields: %s", wantDescriptors, wantFields)
	case len(parts) != len(fields):
		have := fmt.Sprintf("%d fields", len(parts))
		if len(parts) < len(counts) {
			have = counts[len(parts)]
		}
		return e, fmt.Errorf("has %s; want five: %s", have, wantFields)
	}
	var star [len(fields)]bool
	for i, bits := range []*uint64{&e.minutes, &e.hours, &e.days, &e.months, &e.weekdays} {
		if *bits, star[i], err = fields[i].parse(parts[i]); err != nil {
			return e, err
		}
	}
	e.either = !star[dayOfMonth] && !star[weekday]
	return e, nil
}

// never returns why no date ever matches; empty when one does. It can only be a day that the months
// do not have.
func (e Expression) never() string {
	if e.either {
		return ""
	}
	var days, months []string
	for month := time.January; month <= time.December; month++ {
		if !has(e.months, int(month)) {
			continue
		}
		months = append(months, month.String())
		// 2024 is a leap year, so it has every possible date.
		if e.days&(1<<(daysIn(2024, month)+1)-1) != 0 {
			return ""
		}
	}
	for day := 1; day <= 31; day++ {
		if has(e.days, day) {
			days = append(days, strconv.Itoa(day))
		}
	}
	return fmt.Sprintf("there is no %s %s", strings.Join(days, " or "), strings.Join(months, " or "))
}

// quote quotes a text for an error, in ASCII and shortened.
func quote(text string) string {
	if len(text) > maxQuoted {
		return strconv.QuoteToASCII(text[:maxQuoted]) + "..."
	}
	return strconv.QuoteToASCII(text)
}
