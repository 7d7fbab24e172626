package helm

import (
	"errors"
	"math"
	"reflect"
	"strconv"
	"strings"
	"text/template"
	"time"
)

// durations returns the functions that Helm 4.3 added. Refloat's engine is that of Helm 4.2, because
// the newer one needs the libraries of Kubernetes 1.37. Only mustToDuration fails for an invalid
// duration; the others take it for zero.
func durations() template.FuncMap {
	return template.FuncMap{
		"mustToDuration":       durationOf,
		"durationNanoseconds":  measured(time.Duration.Nanoseconds),
		"durationMicroseconds": measured(time.Duration.Microseconds),
		"durationMilliseconds": measured(time.Duration.Milliseconds),
		"durationSeconds":      measured(time.Duration.Seconds),
		"durationMinutes":      measured(time.Duration.Minutes),
		"durationHours":        measured(time.Duration.Hours),
		"durationDays":         measured(func(d time.Duration) float64 { return d.Hours() / 24 }),
		"durationWeeks":        measured(func(d time.Duration) float64 { return d.Hours() / 24 / 7 }),
		"durationRoundTo":      stepped(time.Duration.Round),
		"durationTruncateTo":   stepped(time.Duration.Truncate),
	}
}

func measured[T any](in func(time.Duration) T) func(any) T {
	return func(value any) T {
		d, _ := durationOf(value)
		return in(d)
	}
}

func stepped(to func(d, step time.Duration) time.Duration) func(value, step any) time.Duration {
	return func(value, step any) time.Duration {
		d, _ := durationOf(value)
		by, _ := durationOf(step) // a step of zero changes nothing
		return to(d, by)
	}
}

var errDuration = errors.New("the value is not a duration such as 90s, or a number of seconds")

// durationOf reads a duration. A number counts seconds, also as text.
func durationOf(value any) (time.Duration, error) {
	if d, ok := value.(time.Duration); ok {
		return d, nil
	}
	seconds := math.NaN()
	switch v := reflect.ValueOf(value); {
	case v.CanInt():
		return wholeSeconds(float64(v.Int()))
	case v.CanUint():
		return wholeSeconds(float64(v.Uint()))
	case v.CanFloat():
		seconds = v.Float()
	case v.Kind() == reflect.String:
		text := strings.TrimSpace(v.String())
		if d, err := time.ParseDuration(text); err == nil {
			return d, nil
		}
		if number, err := strconv.ParseFloat(text, 64); err == nil {
			seconds = number
		}
	}
	if nanoseconds := seconds * 1e9; math.Abs(nanoseconds) < math.MaxInt64 {
		return time.Duration(nanoseconds), nil
	}
	return 0, errDuration
}

// wholeSeconds multiplies as integers, which is exact also for long durations.
func wholeSeconds(n float64) (time.Duration, error) {
	if math.Abs(n) > float64(math.MaxInt64/time.Second) {
		return 0, errDuration
	}
	return time.Duration(n) * time.Second, nil
}
