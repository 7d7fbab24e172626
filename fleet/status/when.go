package status

import (
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/refloat-dev/refloat/internal/text"
)

// When returns a time as people say it, in the time zone of now: "today 20:00", "tomorrow 08:00",
// "Mon 08:00", or "Jan 4 08:00" if it is a week or more ahead, or on an earlier day.
func When(t, now time.Time) string {
	t = t.In(now.Location())
	date := func(t time.Time) time.Time { return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC) }
	switch days := date(t).Sub(date(now)) / (24 * time.Hour); {
	case days == 0:
		return t.Format("today 15:04")
	case days == 1:
		return t.Format("tomorrow 15:04")
	case days > 1 && days < 7:
		return t.Format("Mon 15:04")
	case t.Year() == now.Year():
		return t.Format("Jan 2 15:04")
	}
	return t.Format("Jan 2 2006 15:04")
}

// Ago returns the time since t in its largest unit: "3d ago".
func Ago(t, now time.Time) string { return duration.ShortHumanDuration(max(now.Sub(t), 0)) + " ago" }

// Took returns a measured duration: in seconds, or in tenths of a second below one minute.
func Took(d time.Duration) string {
	// The status of a plan has tenths. Rounding to them first gives the same text for its run.
	if d = d.Round(100 * time.Millisecond); d < time.Minute {
		return text.Duration(d)
	}
	return text.Duration(d.Round(time.Second))
}
