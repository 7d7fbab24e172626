package verdict

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	// notice is how long before its date an expiry is a warning.
	notice = 30 * 24 * time.Hour
	// maxNear limits the warnings about expiries, and maxPast the past dates in the status.
	maxNear, maxPast = 3, 4
	// maxSubject limits the name of what expires, in bytes.
	maxSubject = 256
	// lastYear is the last year that a time of the API can have.
	lastYear = 9999
)

// sorted returns the expiries as the status has them, the earliest first and each only once.
func sorted(expiries []Expiry) []v1beta1.Expiry {
	var all []v1beta1.Expiry
	for _, e := range expiries {
		if at := e.At.UTC().Truncate(time.Second); at.Year() > 1 && at.Year() < lastYear { // 9999 means never, see RFC 5280
			all = append(all, v1beta1.Expiry{Subject: text.Shorten(oneLine(e.Subject), maxSubject), At: metav1.NewTime(at), Blocks: e.Blocks})
		}
	}
	blocking := func(e v1beta1.Expiry) int {
		if e.Blocks {
			return 0
		}
		return 1
	}
	slices.SortFunc(all, func(a, b v1beta1.Expiry) int {
		return cmp.Or(a.At.Compare(b.At.Time), cmp.Compare(a.Subject, b.Subject), cmp.Compare(blocking(a), blocking(b)))
	})
	return slices.CompactFunc(all, func(a, b v1beta1.Expiry) bool { return a.Subject == b.Subject && a.At.Equal(&b.At) })
}

// listed returns the sorted expiries that fit into the status: the last that have passed, and the
// next ones. The next that blocks a rebuild is always among them.
func listed(all []v1beta1.Expiry, now time.Time) []v1beta1.Expiry {
	past := 0
	for past < len(all) && !all[past].At.After(now) {
		past++
	}
	all = all[max(past-maxPast, 0):]
	out := slices.Clone(all[:min(len(all), maxListed)])
	if next := nextBlocking(all, now); next != nil && nextBlocking(out, now) == nil {
		out[len(out)-1] = *next
	}
	return out
}

// nextBlocking returns the first of the sorted expiries after a time that blocks a rebuild; nil if
// there is none.
func nextBlocking(all []v1beta1.Expiry, after time.Time) *v1beta1.Expiry {
	if i := slices.IndexFunc(all, func(e v1beta1.Expiry) bool { return e.Blocks && e.At.After(after) }); i >= 0 {
		return &all[i]
	}
	return nil
}

// Near returns the warnings about the dates in the next 30 days.
func Near(expiries []Expiry, now time.Time) []string {
	near := slices.DeleteFunc(sorted(expiries), func(e v1beta1.Expiry) bool { return !e.At.After(now) || e.At.Sub(now) > notice })
	var out []string
	for _, e := range near {
		message := fmt.Sprintf("%s expires on %s, %s", e.Subject, Day(e.At.Time), Left(now, e.At.Time))
		if e.Blocks {
			message += "; a rebuild fails after that"
		}
		out = append(out, message)
	}
	return Truncate(out, maxNear, "%d more dates in the next 30 days")
}

// Day formats the day of a time in UTC.
func Day(t time.Time) string { return t.UTC().Format(time.DateOnly) }

// Left formats the time until a date, such as "in 3 days", or since it.
func Left(now, at time.Time) string {
	if !at.After(now) {
		return Ago(now, at)
	}
	return "in " + between(now, at)
}

// until describes the expiry after which a rebuild fails.
func until(e *v1beta1.Expiry) string {
	return fmt.Sprintf("until %s: %s expires", Day(e.At.Time), e.Subject)
}
