package schedules

import (
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// Check is the name of the check that reads the manifests of a plan together with its schedules.
const Check = "Schedule"

// maxLives limits the clusters that Lives returns.
const maxLives = 2000

// Life is the time of one cluster. Created is zero for the one that exists at the start.
type Life struct{ Created, Deleted time.Time }

// Lives returns the clusters that a timetable creates and deletes between two times, if nothing fails. The last
// one ends with the second time. A cluster that must be ready at a time counts from then.
func (t *Timetable) Lives(from, until time.Time) (lives []Life) {
	ends := v1beta1.DirectionRebuild
	if t.wakes {
		ends = v1beta1.DirectionTeardown
	}
	for created, after := (time.Time{}), from; len(lives) < maxLives; {
		end, ok := t.NextOf(ends, after, Pace{})
		if !ok || end.Start.After(until) {
			return append(lives, Life{created, until})
		}
		lives = append(lives, Life{created, end.Start})
		if ends == v1beta1.DirectionTeardown {
			if end, ok = t.NextOf(v1beta1.DirectionRebuild, end.Start, Pace{}); !ok || end.Start.After(until) {
				break
			}
		}
		created, after = end.Tick, end.Tick
	}
	return lives
}

// Reaches reports whether one of the new clusters exists at a time of a cron expression. It is true if there are none.
func Reaches(lives []Life, times cron.Expression, zone *time.Location) bool {
	lives = slices.DeleteFunc(slices.Clone(lives), func(l Life) bool { return l.Created.IsZero() })
	if len(lives) == 0 {
		return true
	}
	if first, ok := times.Next(zone, lives[0].Created); !ok || first.At.After(lives[len(lives)-1].Deleted) {
		return true // it is too rare to tell
	}
	return slices.ContainsFunc(lives, func(l Life) bool {
		next, ok := times.Next(zone, l.Created)
		return ok && next.At.Before(l.Deleted)
	})
}

// Exhausts returns the first new cluster that finds a token bucket empty, and its number from 1; 0 if there is none.
// The bucket starts with burst tokens and gains one in each refill.
func Exhausts(lives []Life, burst int, refill time.Duration) (n int, at time.Time) {
	var full time.Time // when the bucket is full again
	for _, l := range lives {
		if l.Created.IsZero() {
			continue
		}
		if n++; full.Before(l.Created) {
			full = l.Created
		}
		full = full.Add(refill)
		if full.Sub(l.Created) > time.Duration(burst)*refill {
			return n, l.Created
		}
	}
	return 0, time.Time{}
}
