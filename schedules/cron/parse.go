package cron

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/robfig/cron/v3"
)

// MaxLength is the maximum length of an expression in bytes.
const MaxLength = 256

// maxQuoted limits how much of an invalid text an error quotes.
const maxQuoted = 80

// ErrNeverFires is the error for an expression whose day does not exist in any year.
var ErrNeverFires = errors.New("never fires")

const (
	wantFields = "minute hour day-of-month month day-of-week"
)

var (
	descriptors   = []string{"@hourly", "@daily", "@midnight", "@weekly", "@monthly", "@yearly", "@annually"}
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
	parts := strings.Fields(text)
	clean := strings.Join(parts, " ")
	if strings.Contains(clean, ":") || beginsWithDay.MatchString(clean) {
		return parseList(clean)
	}
	normal, err := normalize(parts)
	if err != nil {
		return Expression{}, fmt.Errorf("cron %s %w", quote(clean), err)
	}
	e, err := read(normal)
	if err != nil {
		return Expression{}, fmt.Errorf("cron %s %w", quote(clean), err)
	}
	e.text = clean
	if fault := e.never(); fault != "" {
		return Expression{}, fmt.Errorf("cron %s %w: %s", quote(clean), ErrNeverFires, fault)
	}
	return e, nil
}

// normalize checks the fields and rewrites them for the library. The library alone would accept
// 1,,2 and *-x and +5, and panic at TZ=.
func normalize(parts []string) (string, error) {
	if len(parts) == 0 {
		return "", fmt.Errorf("is empty; want five fields: %s", wantFields)
	}
	switch first := parts[0]; {
	case strings.HasPrefix(strings.ToUpper(first), "TZ="), strings.HasPrefix(strings.ToUpper(first), "CRON_TZ="):
		return "", errors.New("contains a time zone; set spec.timeZone instead")
	case first == "@every":
		return "", fmt.Errorf("is not supported, because it has no fixed times; use five fields: %s", wantFields)
	case strings.HasPrefix(first, "@"):
		if len(parts) == 1 && slices.Contains(descriptors, first) {
			return first, nil
		}
		return "", fmt.Errorf("is unknown; use one of %s, or five fields: %s", strings.Join(descriptors, " "), wantFields)
	case len(parts) != len(fields):
		have := fmt.Sprintf("%d fields", len(parts))
		if len(parts) < len(counts) {
			have = counts[len(parts)]
		}
		return "", fmt.Errorf("has %s; want five: %s", have, wantFields)
	}
	for i, part := range parts {
		for _, item := range strings.Split(part, ",") {
			if err := fields[i].check(item); err != nil {
				return "", err
			}
		}
	}
	last := len(fields) - 1
	return strings.Join(append(append([]string{}, parts[:last]...), plainWeekdays(parts[last])), " "), nil
}

var parser = cron.NewParser(cron.Minute | cron.Hour | cron.Dom | cron.Month | cron.Dow | cron.Descriptor)

// read parses an expression with the library. A panic of the library becomes an error.
func read(normal string) (e Expression, err error) {
	defer func() {
		if r := recover(); r != nil {
			e, err = Expression{}, fmt.Errorf("cannot be read: %v", r)
		}
	}()
	schedule, err := parser.Parse(normal)
	if err != nil {
		return Expression{}, fmt.Errorf("cannot be read: %w", err)
	}
	spec, ok := schedule.(*cron.SpecSchedule)
	if !ok {
		return Expression{}, errors.New("is not a calendar expression")
	}
	const star = 1 << 63
	return Expression{
		minutes: spec.Minute &^ star, hours: spec.Hour &^ star, months: spec.Month &^ star,
		days: spec.Dom &^ star, weekdays: spec.Dow &^ star,
		either: spec.Dom&star == 0 && spec.Dow&star == 0,
	}, nil
}

// never returns why no date ever matches; empty when one does. It can only be a day that the months
// do not have.
func (e Expression) never() string {
	if e.either {
		return ""
	}
	var days, months []string
	for month := time.January; month <= time.December; month++ {
		if e.months&(1<<month) == 0 {
			continue
		}
		months = append(months, month.String())
		// 2024 is a leap year, so it has every possible date.
		if e.days&(1<<(daysIn(2024, month)+1)-1) != 0 {
			return ""
		}
	}
	for day := 1; day <= 31; day++ {
		if e.days&(1<<day) != 0 {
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
