package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// foresight is how far ahead a schedule is followed. Rebuilds from Monday to Friday use up a limit only after months.
const foresight = 400 * 24 * time.Hour

// UnderSchedule warns about what a schedule uses up, and about the jobs and backups that it never reaches.
func UnderSchedule(
	name string, table *schedules.Timetable, objects []manifests.Object, findings []lint.Finding, now time.Time,
) (found []Finding) {
	lives := table.Lives(now, now.Add(foresight))
	warn := func(format string, args ...any) {
		found = append(found, warning(fmt.Sprintf(format, args...), "")...)
	}
	for _, f := range findings {
		if f.Limit == nil {
			continue
		}
		if n, at := schedules.Exhausts(lives, f.Limit.Burst, f.Limit.Refill.Duration); n > 0 {
			warn("rebuild %d of schedule %s, on %s, exceeds a limit, or an earlier one if there were rebuilds in the last days: %s. %s",
				n, name, at.In(table.Zone()).Format(time.DateOnly), f.Message, f.Fix)
		}
	}
	var never []string
	for _, o := range objects {
		if neverDue(o, lives) {
			never = append(never, fmt.Sprintf("%s (%s)", o.ID(), o.Origin))
		}
	}
	if len(never) > 0 {
		warn("%s would never run, because schedule %s has deleted the cluster whenever one is due; move their times: %s",
			text.Count(len(never), "object"), name, strings.Join(never, ", "))
	}
	return found
}

// neverDue reports whether an object has a task whose times all fall outside of the lives of the clusters.
func neverDue(o manifests.Object, lives []schedules.Life) bool {
	spec := nested.Map(o.Object, "spec")
	if spec["suspend"] == true || spec["paused"] == true {
		return false
	}
	zone := cmp.Or(nested.String(spec, "timeZone"), nested.String(spec, "timezone"), "UTC")
	return slices.ContainsFunc(kinds.Of(o.ID().GroupKind()).Times, func(path kinds.Path) bool {
		times := path.Strings(o.Object)
		return len(times) > 0 && !slices.ContainsFunc(times, func(written string) bool { return mayBeDue(written, zone, lives) })
	})
}

// mayBeDue reports whether a cluster lives at one of the times of an expression. It is true if that cannot be read.
func mayBeDue(written, zoneName string, lives []schedules.Life) bool {
	fields := strings.Fields(written)
	if _, own, zoned := strings.Cut(cmp.Or(fields...), "TZ="); zoned {
		zoneName, fields = own, fields[1:]
	}
	if len(fields) == 2 && fields[0] == "@every" { // it counts from the creation of the object
		every, err := time.ParseDuration(fields[1])
		created := slices.DeleteFunc(slices.Clone(lives), func(l schedules.Life) bool { return l.Created.IsZero() })
		longEnough := func(l schedules.Life) bool { return l.Deleted.Sub(l.Created) > every }
		return err != nil || len(created) == 0 || slices.ContainsFunc(created, longEnough)
	}
	const minuteToWeekday = 5
	e, err := cron.Parse(strings.Join(fields[max(len(fields)-minuteToWeekday, 0):], " ")) // seconds come first
	zone, errZone := cron.LoadZone(zoneName)
	return err != nil || errZone != nil || schedules.Reaches(lives, e, zone)
}
