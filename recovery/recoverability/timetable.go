package recoverability

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// foresight is how far ahead a schedule is followed. Rebuilds from Monday to Friday use up a limit only after months.
const foresight = 400 * 24 * time.Hour

// UnderSchedule warns about what a schedule uses up, and about the jobs and backups that it never reaches.
func UnderSchedule(name string, table *schedules.Timetable, objects []manifests.Object, findings []lint.Finding, now time.Time) (faults []Fault) {
	lives := table.Lives(now, now.Add(foresight))
	warn := func(format string, args ...any) {
		faults = append(faults, Fault{Check: CheckSchedule, Warning: true, Message: fmt.Sprintf(format, args...)})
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
		times, zone := timesOf(o)
		if len(times) > 0 && !slices.ContainsFunc(times, func(e cron.Expression) bool { return schedules.Reaches(lives, e, zone) }) {
			never = append(never, fmt.Sprintf("%s (%s)", o.ID(), o.Origin))
		}
	}
	if len(never) > 0 {
		warn("%s would never run, because schedule %s has deleted the cluster whenever one is due; move their times: %s", text.Count(len(never), "object"), name, strings.Join(never, ", "))
	}
	return faults
}

// timesOf returns when an object starts work. It returns none for a suspended one, or if one of them cannot be read.
func timesOf(o manifests.Object) (times []cron.Expression, zone *time.Location) {
	spec := nested.Map(o.Object, "spec")
	if spec["suspend"] == true || spec["paused"] == true {
		return nil, nil
	}
	name := cmp.Or(nested.String(spec, "timeZone"), nested.String(spec, "timezone"), "UTC")
	for _, path := range kinds.Of(o.ID().GroupKind()).Times {
		for _, written := range path.Strings(o.Object) {
			fields := strings.Fields(written)
			if _, own, zoned := strings.Cut(cmp.Or(fields...), "TZ="); zoned {
				name, fields = own, fields[1:]
			}
			const minuteToWeekday = 5
			e, err := cron.Parse(strings.Join(fields[max(len(fields)-minuteToWeekday, 0):], " ")) // seconds come first
			if err != nil {
				return nil, nil
			}
			times = append(times, e)
		}
	}
	if len(times) == 0 {
		return nil, nil
	}
	zone, err := cron.LoadZone(name)
	if err != nil {
		return nil, nil
	}
	return times, zone
}
