package tzdb_test

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/calendar"
	"github.com/refloat-dev/refloat/schedules/tzdb"
)

// TestChangesOf2026 decides a teardown in every zone whose future changed in the releases 2026a to
// 2026f. The times are from their NEWS file.
func TestChangesOf2026(t *testing.T) {
	defer tzdb.Use(tzdb.Current())
	old := []string{"testdata/2025c.tar.gz"}
	for title, places := range map[string]tzdb.Places{
		"an image without zone files":    {BuiltIn: true},
		"a system with old ones":         {BuiltIn: true, System: old},
		"only old data and $ZONEINFO":    {Own: []string{"testdata/2026f.tar.gz"}, System: old},
		"only old data and a new system": {System: append(old, "testdata/2026f.tar.gz")},
		"only old data":                  {System: old},
	} {
		tzdb.Use(tzdb.Read(places))
		for zones, text := range map[string]string{
			"America/Vancouver Canada/Pacific":                                    "2026-12-24T08:00:00-07:00",
			"America/Edmonton America/Yellowknife Canada/Mountain America/Inuvik": "2026-12-24T08:00:00-06:00",
			"America/Winnipeg America/Rainy_River Canada/Central":                 "2026-12-24T08:00:00-05:00",
			"America/Havana Cuba":                                                 "2026-12-24T08:00:00-04:00",
			"Africa/Casablanca Africa/El_Aaiun":                                   "2026-12-24T08:00:00Z",
			// Clocks now go back at 04:00, so the first 03:30 is in summer time.
			"Europe/Chisinau Europe/Tiraspol": "2026-10-25T03:30:00+03:00",
		} {
			want, err := time.Parse(time.RFC3339, text)
			if err != nil {
				t.Fatal(err)
			}
			right := title != "only old data"
			for zone := range strings.FieldsSeq(zones) {
				if startsAt(t, zone, want) != right || coveredFrom(t, zone, want) != right {
					t.Errorf("%s, %s: a teardown and a calendar entry start at %s: want %t", title, zone, text, right)
				}
			}
		}
	}
}

// startsAt reports whether a daily teardown at the local time of want starts at that instant.
func startsAt(t *testing.T, zone string, want time.Time) bool {
	t.Helper()
	table, err := schedules.Compile(&v1alpha1.RecoveryScheduleSpec{
		PlanRef: &v1alpha1.PlanReference{Name: "dev"}, TimeZone: zone, Teardown: &v1alpha1.TeardownTimes{Cron: v1alpha1.CronExpression(want.Format("15:04"))},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	starts := func(now time.Time) bool {
		return table.Decide(schedules.Observed{Now: now, Since: want.Add(-12 * time.Hour), State: schedules.Up}).Action == schedules.Request
	}
	return !starts(want.Add(-time.Second)) && starts(want)
}

// coveredFrom is like startsAt for a repeated calendar entry with a TZID.
func coveredFrom(t *testing.T, zone string, want time.Time) bool {
	t.Helper()
	holidays, err := calendar.Parse([]byte("BEGIN:VCALENDAR\r\nVERSION:2.0\r\nBEGIN:VEVENT\r\nUID:1\r\nDTSTART;TZID=" + zone + ":20260101T" + want.Format("150405") +
		"\r\nDURATION:PT10M\r\nRRULE:FREQ=DAILY\r\nSUMMARY:Pause\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"))
	if err != nil {
		t.Fatal(err)
	}
	entry, ok, err := holidays.Covering(want, time.UTC)
	return err == nil && ok && entry.Start.Equal(want)
}
