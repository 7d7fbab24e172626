package show

import (
	_ "embed"
	"html/template"
	"io"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules/simulation"
)

//go:embed page.html
var pageText string

var page = template.Must(template.New("page").Parse(pageText))

// maxPerDay limits the lines for one day. The others are counted.
const maxPerDay = 12

type month struct {
	Name  string
	Weeks [][]day
}

type day struct {
	// Number is the day of the month; 0 for an empty cell.
	Number  int
	Weekend bool
	Lines   []line
	More    int
}

type line struct {
	Time, Plan, Kind, Reason string
}

// HTML writes a page with a calendar of months. The page loads nothing.
func HTML(w io.Writer, r *simulation.Result, title string) error {
	return page.Execute(w, struct {
		Title, Summary, Zone string
		Months               []month
	}{title, Summary(r), zone(r), months(r)})
}

// zone returns the time zone; empty when there are several.
func zone(r *simulation.Result) string {
	name := r.From.Location().String()
	for _, t := range r.Transitions {
		if t.Time.Location().String() != name {
			return ""
		}
	}
	return name
}

// clock returns the format of times. It includes the time zone when there are several.
func clock(r *simulation.Result) string {
	if zone(r) == "" {
		return "15:04 MST"
	}
	return "15:04"
}

func months(r *simulation.Result) []month {
	byDay := map[string][]simulation.Transition{}
	for _, t := range r.Transitions {
		key := t.Time.Format("2006-01-02")
		byDay[key] = append(byDay[key], t)
	}
	var all []month
	last := r.Until.Add(-1)
	for first := time.Date(r.From.Year(), r.From.Month(), 1, 12, 0, 0, 0, time.UTC); first.Before(last) || first.Format("2006-01") == last.Format("2006-01"); first = first.AddDate(0, 1, 0) {
		all = append(all, monthOf(first, byDay, clock(r)))
	}
	return all
}

func monthOf(first time.Time, byDay map[string][]simulation.Transition, clock string) month {
	m := month{Name: first.Format("January 2006")}
	week := make([]day, (int(first.Weekday())+6)%7)
	for at := first; at.Month() == first.Month(); at = at.AddDate(0, 0, 1) {
		week = append(week, dayOf(at, byDay[at.Format("2006-01-02")], clock))
		if len(week) == 7 {
			m.Weeks, week = append(m.Weeks, week), nil
		}
	}
	if len(week) > 0 {
		m.Weeks = append(m.Weeks, append(week, make([]day, 7-len(week))...))
	}
	return m
}

func dayOf(at time.Time, transitions []simulation.Transition, clock string) day {
	d := day{Number: at.Day(), Weekend: at.Weekday() == time.Saturday || at.Weekday() == time.Sunday}
	if len(transitions) > maxPerDay {
		d.Lines = together(transitions, clock)
		d.More = max(0, len(d.Lines)-maxPerDay)
		d.Lines = d.Lines[:len(d.Lines)-d.More]
		return d
	}
	for _, t := range transitions {
		l := line{Time: t.Time.Format(clock), Plan: t.Plan, Kind: string(t.Operation), Reason: t.Reason}
		if t.Skipped != "" {
			l.Kind, l.Reason = "Skipped", t.Skipped
		}
		l.Reason += queue(t)
		d.Lines = append(d.Lines, l)
	}
	return d
}

// together combines the transitions of a day that are the same for several plans, one line each.
func together(transitions []simulation.Transition, clock string) []line {
	type same struct{ schedule, nominal, kind, skipped string }
	var order []same
	of := map[same][]simulation.Transition{}
	for _, t := range transitions {
		key := same{t.Schedule, t.Nominal, string(t.Operation), t.Skipped}
		if of[key] == nil {
			order = append(order, key)
		}
		of[key] = append(of[key], t)
	}
	var lines []line
	for _, key := range order {
		all := of[key]
		first, last := all[0].Time.Format(clock), all[len(all)-1].Time.Format(clock)
		l := line{Time: first, Plan: text.Count(len(all), "plan"), Kind: key.kind, Reason: all[0].Reason}
		if last != first {
			l.Time += "–" + last
		}
		if len(all) == 1 {
			l.Plan = all[0].Plan
		}
		if key.skipped != "" {
			l.Kind, l.Reason = "Skipped", key.skipped
		}
		lines = append(lines, l)
	}
	return lines
}
