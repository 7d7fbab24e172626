package schedules

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

func TestNewZoneDataDelaysATeardownForItsNotice(t *testing.T) {
	for name, test := range map[string]struct {
		notice       time.Duration
		rezoned, now string
		want         Action
		until        string
	}{
		"moved into the past":      {15 * time.Minute, "20:40", "20:40", Notify, "20:55"},
		"moved into its notice":    {15 * time.Minute, "19:58", "20:00", Notify, "20:13"},
		"after the notice":         {15 * time.Minute, "20:40", "20:55", Request, ""},
		"earlier data":             {15 * time.Minute, "19:45", "20:00", Request, ""},
		"a long notice":            {12 * time.Hour, "20:40", "20:40", Notify, "20:55"},
		"no notice":                {0, "20:40", "20:40", Request, ""},
		"recorded by a fast clock": {15 * time.Minute, "23:30", "20:00", Request, ""},
	} {
		spec := office()
		spec.Teardown.Notice.Before = within(test.notice)
		const day = "2026-11-30 "
		d := compiled(t, spec, nil).Decide(Observed{Now: at(t, day+test.now), Since: at(t, day+"09:00"), Rezoned: at(t, day+test.rezoned), State: Up})
		if d.Action != test.want || test.until != "" && !d.Postponed.Until.Time.Equal(at(t, day+test.until)) {
			t.Errorf("%s: %s, postponed %+v; want %s until %q", name, d.Action, d.Postponed, test.want, test.until)
		}
	}
}

func TestNewZoneDataSkipsNoCheckForUse(t *testing.T) {
	spec := office()
	spec.Teardown.InUse = &v1alpha1.InUsePolicy{Jobs: true, AtMost: within(30 * time.Minute)}
	now := at(t, "2026-11-30 20:40")
	if d := compiled(t, spec, nil).Decide(Observed{Now: now, Since: now.Add(-time.Hour), Rezoned: now, State: Up}); d.Action != Look {
		t.Errorf("%s, want %s", d.Action, Look)
	}
}

// The rebuild of 08:00 ran with the old data. With the new data, it is 07:30.
func TestNewZoneDataUndoesNoRebuildInModeLevel(t *testing.T) {
	spec := office()
	spec.Mode = v1alpha1.ModeLevel
	now := at(t, "2026-12-01 07:30")
	seen := Observed{Now: now, Since: now.AddDate(0, 0, -7), Rezoned: now, State: Up,
		Teardown: done(t, "2026-11-30 20:00", "Requested"), Rebuild: done(t, "2026-12-01 08:00", "Requested")}
	seen.Rebuild.At = micro(at(t, "2026-12-01 07:00"))
	table := compiled(t, spec, nil)
	if d := table.Decide(seen); d.Action != Rest {
		t.Errorf("%s the %s of %s", d.Action, d.Due.Operation, d.Due.Nominal)
	}
	// Without that rebuild, the cluster must still be down.
	seen.Rebuild = done(t, "2026-11-30 08:00", "Requested")
	if d := table.Decide(seen); d.Action != Request {
		t.Errorf("%s, want %s", d.Action, Request)
	}
}
