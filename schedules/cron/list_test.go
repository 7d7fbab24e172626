package cron

import (
	"testing"
	"time"
)

func TestListOfTimes(t *testing.T) {
	wednesday := time.Date(2026, 12, 2, 12, 0, 0, 0, time.UTC)
	for text, want := range map[string][]string{
		"Mon-Thu 20:00, Friday 23:00":  {"Wed 20:00", "Thu 20:00", "Fri 23:00", "Mon 20:00"},
		"Fri 8:00, 20:00":              {"Fri 08:00", "Fri 20:00", "Fri 08:00"},
		"8:05,20:00":                   {"Wed 20:00", "Thu 08:05"},
		"sat-mon, thu 07:00, Sun 7:00": {"Thu 07:00", "Sat 07:00", "Sun 07:00", "Mon 07:00", "Thu 07:00"},
	} {
		e, err := Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		at := wednesday
		for _, next := range want {
			tick, _ := e.Next(time.UTC, at)
			last, _ := e.Last(time.UTC, wednesday, tick.At.Add(time.Hour))
			if at = tick.At; at.Format("Mon 15:04") != next || last != tick {
				t.Errorf("%s: next is %s, last is %s, want %s", text, at, last.At, next)
			}
		}
	}
	for _, text := range []string{"Fri 24:00", "Fry 20:00", "Fri 20:00,", "Mon- 20:00", "20:00 Fri", "Fri 8:00-20:00"} {
		if _, err := Parse(text); err == nil {
			t.Errorf("%q is accepted", text)
		}
	}
	one, _ := Parse("Mon 8:00, Fri 23:00")
	other, _ := Parse("Fri 8:00, 23:00")
	if at, _ := Both(one, other, time.UTC, wednesday); at.String() != "2026-12-04T23:00" {
		t.Errorf("both at %s", at)
	}
}
