package html

import (
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

type gantt struct {
	Width, Height, Top, Bottom, TickY int
	Ticks                             []tick
	Rows                              []ganttRow
	Lines                             []ganttLine
	// Beyond is the label of an objective that is beyond the right end.
	Beyond *note
}

type tick struct {
	X     string
	Label string
}

type ganttRow struct {
	Label, Class  string
	LabelX, TextY int
	Bars          []bar
	Note          *note
}

type bar struct {
	Class, X, W, Title string
	Y, H               int
}

type note struct {
	X     string
	Y     int
	Label string
}

type ganttLine struct {
	Class, X, LabelX, Anchor, Label string
	LabelY                          int
}

const (
	ganttWidth = 1060
	gutter     = 150
	margin     = 90 // on the right, for the last label
	rowHeight  = 24
	barHeight  = 14
	ganttTop   = 36
	// maxWaveRows limits the rows for waves. Further waves share the last row.
	maxWaveRows = 30
	// farAway limits how far the axis is extended to show the objective, as a multiple of the run's
	// duration.
	farAway = 3
	// mostTicks limits the ticks of the axis.
	mostTicks = 8
)

// scale converts times to positions.
type scale struct {
	from  time.Time
	whole time.Duration
}

func (s scale) x(t time.Time) float64 {
	share := float64(t.Sub(s.from)) / float64(s.whole)
	return gutter + min(max(share, 0), 1)*(ganttWidth-gutter-margin)
}

func px(v float64) string { return fmt.Sprintf("%.1f", v) }

func ganttOf(r *report.Report, path *report.Path) *gantt {
	s := scale{from: path.From, whole: path.To.Sub(path.From)}
	objective := objectiveAt(r)
	// Do not extend the axis for a distant objective, or the bars would be tiny.
	if until := objective.Sub(path.From); until <= farAway*s.whole {
		s.whole = max(s.whole, until)
	}
	if s.whole <= 0 {
		return nil
	}
	g := &gantt{Width: ganttWidth, Top: ganttTop}
	row := g.row("critical path", 0, "")
	for _, step := range path.Steps {
		end := step.StartedAt.Add(report.Duration(step.Seconds))
		title := fmt.Sprintf("%s: %s, %s", step.Part, step.What, report.Seconds(step.Seconds))
		row.Bars = append(row.Bars, s.bar(step.StartedAt, end, partClass(step.Part), title, row))
	}
	for _, p := range r.Phases {
		end := path.To
		if p.FinishedAt != nil {
			end = *p.FinishedAt
		}
		row := g.row(string(p.Name), 0, "")
		elapsed := report.Seconds(end.Sub(p.StartedAt).Seconds())
		row.Bars = append(row.Bars, s.bar(p.StartedAt, end, partClass(report.Part(p.Name)), fmt.Sprintf("%s: %s", p.Name, elapsed), row))
		row.Note = &note{X: px(s.x(end) + 5), Y: row.TextY, Label: elapsed}
		if p.Name == v1beta1.PhaseWaves {
			g.waves(r.Waves, s)
		}
	}
	g.Bottom = ganttTop + len(g.Rows)*rowHeight
	g.Height, g.TickY = g.Bottom+24, g.Bottom+16
	g.axis(s)
	if !objective.IsZero() {
		label := "objective " + report.Seconds(r.Objective.RecoveryTimeSeconds)
		if objective.After(s.from.Add(s.whole)) {
			g.Beyond = &note{X: px(ganttWidth - 4), Y: 14, Label: label + " →"}
		} else {
			g.line(s, "objective", label, objective, 14)
		}
	}
	if r.RecoveryTimeSeconds != nil && r.StartedAt != nil {
		g.line(s, "recovered", "recovered "+report.Seconds(*r.RecoveryTimeSeconds), r.Recovered(), 28)
	}
	return g
}

// objectiveAt returns the deadline for the recovery; zero without an objective.
func objectiveAt(r *report.Report) time.Time {
	if r.Objective == nil || r.StartedAt == nil || r.Operation == v1beta1.OperationTeardown {
		return time.Time{}
	}
	return r.Began().Add(report.Duration(r.Objective.RecoveryTimeSeconds))
}

func (g *gantt) row(label string, indent int, class string) *ganttRow {
	y := ganttTop + len(g.Rows)*rowHeight
	g.Rows = append(g.Rows, ganttRow{Label: label, Class: class, LabelX: 4 + indent, TextY: y + 16})
	return &g.Rows[len(g.Rows)-1]
}

func (s scale) bar(from, to time.Time, class, title string, row *ganttRow) bar {
	x := s.x(from)
	return bar{Class: class, X: px(x), W: px(max(s.x(to)-x, 1)), Title: title, Y: row.TextY - 11, H: barHeight}
}

// waves adds a row for each wave. If there are too many, the last share one.
func (g *gantt) waves(waves []report.Wave, s scale) {
	var rest []report.Wave
	if len(waves) > maxWaveRows {
		waves, rest = waves[:maxWaveRows-1], waves[maxWaveRows-1:]
	}
	for _, w := range waves {
		g.wave(fmt.Sprintf("wave %d", w.Number), w, s)
	}
	if len(rest) == 0 {
		return
	}
	var all report.Wave
	for _, w := range rest {
		all.Objects = append(all.Objects, w.Objects...)
	}
	g.wave(fmt.Sprintf("%d more waves", len(rest)), all, s)
}

func (g *gantt) wave(label string, w report.Wave, s scale) {
	from, to := reach(w)
	if from.IsZero() {
		return
	}
	row := g.row(label, 14, "dim")
	title := fmt.Sprintf("%s: %s, %s", label, text.Count(len(w.Objects), "object"), report.Seconds(to.Sub(from).Seconds()))
	row.Bars = append(row.Bars, s.bar(from, to, partClass(report.PartGates), title, row))
	row.Note = &note{X: px(s.x(to) + 5), Y: row.TextY, Label: text.Count(len(w.Objects), "object")}
}

func (g *gantt) axis(s scale) {
	step := roundStep(s.whole, mostTicks)
	for at := time.Duration(0); at <= s.whole; at += step {
		g.Ticks = append(g.Ticks, tick{X: px(s.x(s.from.Add(at))), Label: axisLabel(at)})
	}
}

// roundStep returns a round interval that gives at most the given number of parts.
func roundStep(whole time.Duration, most int) time.Duration {
	for _, step := range []time.Duration{
		time.Second, 2 * time.Second, 5 * time.Second, 10 * time.Second, 15 * time.Second, 30 * time.Second,
		time.Minute, 2 * time.Minute, 5 * time.Minute, 10 * time.Minute, 15 * time.Minute, 30 * time.Minute,
		time.Hour, 2 * time.Hour, 4 * time.Hour, 6 * time.Hour, 12 * time.Hour, 24 * time.Hour,
	} {
		if whole <= time.Duration(most)*step {
			return step
		}
	}
	return (whole/time.Duration(most) + 24*time.Hour).Truncate(24 * time.Hour)
}

func axisLabel(d time.Duration) string {
	if d == 0 {
		return "0"
	}
	return text.Duration(d)
}

func (g *gantt) line(s scale, class, label string, at time.Time, y int) {
	x := s.x(at)
	l := ganttLine{Class: class, X: px(x), LabelX: px(x + 5), Anchor: "start", LabelY: y, Label: label}
	if x > ganttWidth-160 {
		l.LabelX, l.Anchor = px(x-5), "end"
	}
	g.Lines = append(g.Lines, l)
}
