package ui

import (
	"errors"
	"net/http"
	"time"

	"github.com/refloat-dev/refloat/fleet/status"
)

const (
	calendarDays = 7
	// maxPerDay limits the events of a day.
	maxPerDay = 24
)

type week struct {
	selection
	Days []day
}

type day struct {
	Date   time.Time
	Events []event
	// More is the number of events that are left out.
	More int
}

type event struct {
	status.Event
	Rows []row
}

func calendarView(v *visit) error {
	s, o, found, err := v.selected()
	if err != nil {
		return err
	}
	days, err := v.days(o, found)
	if errors.Is(err, status.ErrTooManyEvents) {
		o.Warnings = append([]string{err.Error()}, o.Warnings...) // the page has the form to select fewer
	} else if err != nil {
		return err
	}
	return v.show(http.StatusOK, "calendar", page{
		Title: "Calendar", Tab: "calendar", Refresh: 6 * refreshEvery, Overview: o, Body: week{s, days},
	})
}

// days returns the events of some clusters for today and the next days.
func (v *visit) days(o *status.Overview, clusters []*status.Cluster) ([]day, error) {
	midnight := func(n int) time.Time {
		return time.Date(v.now.Year(), v.now.Month(), v.now.Day()+n, 0, 0, 0, 0, v.now.Location())
	}
	events, err := o.Events(clusters, midnight(calendarDays))
	if err != nil {
		return nil, err
	}
	days := make([]day, calendarDays)
	for i := range days {
		d := &days[i]
		d.Date = midnight(i).Add(12 * time.Hour) // in some zones, midnight does not exist on every day
		for end := midnight(i + 1); len(events) > 0 && events[0].At.Before(end); events = events[1:] {
			if len(d.Events) == maxPerDay {
				d.More++
				continue
			}
			d.Events = append(d.Events, eventOf(events[0], v.now))
		}
	}
	return days, nil
}

func eventOf(of status.Event, now time.Time) event {
	e := event{Event: of}
	e.At = e.At.In(now.Location())
	for _, c := range of.Named {
		e.Rows = append(e.Rows, row{c, now})
	}
	return e
}
