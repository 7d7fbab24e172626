package html

import (
	"html/template"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/report"
)

// The size of the plot, in the units of the SVG in page.tmpl.
const (
	plotWidth  = 600
	plotHeight = 130
	// minSlots keeps the bars narrow when there are few.
	minSlots = 10
	maxBars  = 100
)

// Chart shows the recovery times of a plan as bars, in a report and on the web page.
type Chart struct {
	Bars []chartBar
	// ObjectiveY is the position of the objective's line from the top; 0 without an objective.
	ObjectiveY int
	Objective  string
	// From and To are the dates of the first and the last bar.
	From, To string
	// Summary says the same in words.
	Summary string
}

type chartBar struct {
	X, Y, Width, Height int
	// Class is met, missed or failed.
	Class, Label string
}

// Middle returns the position of the bar's center.
func (b chartBar) Middle() int { return b.X + b.Width/2 }

// ChartOf returns the chart of the last runs, with dates in the given zone. objective is in seconds,
// and 0 if there is none. It returns nil if no run has measured a recovery time.
func ChartOf(trend *report.Trend, objective float64, zone *time.Location) *Chart {
	var runs []report.Past
	for _, p := range trend.Runs {
		// Teardowns, and runs that were refused or interrupted, say nothing about the recovery time.
		if p.Ending == "" && p.Operation != v1beta1.OperationTeardown {
			runs = append(runs, p)
		}
	}
	if trend.Measured == 0 || len(runs) == 0 {
		return nil
	}
	runs = runs[max(0, len(runs)-maxBars):]
	top := max(1, objective)
	for _, p := range runs {
		if p.RecoveryTimeSeconds != nil {
			top = max(top, *p.RecoveryTimeSeconds)
		}
	}
	date := func(p report.Past) string { return p.FinishedAt.In(zone).Format("Jan 2") }
	c := &Chart{From: date(runs[0]), To: date(runs[len(runs)-1]), Summary: trend.Sentence()}
	height := func(seconds float64) int { return max(int(seconds/top*plotHeight*0.85), 2) }
	if objective > 0 {
		c.ObjectiveY, c.Objective = plotHeight-height(objective), report.Seconds(objective)
	}
	slot := plotWidth / max(len(runs), minSlots)
	for i, p := range runs {
		b := chartBar{X: i*slot + slot/6, Width: slot * 2 / 3, Class: "failed", Label: date(p) + ": failed"}
		if took := p.RecoveryTimeSeconds; took != nil && p.Result == v1beta1.ResultSucceeded {
			b.Height, b.Class, b.Label = height(*took), "met", date(p)+": "+report.Seconds(*took)
			if objective > 0 && *took > objective {
				b.Class = "missed"
			}
		}
		b.Y = plotHeight - b.Height
		c.Bars = append(c.Bars, b)
	}
	return c
}

// HTML returns the chart as SVG, and its summary. The page must have styles for the class chart.
func (c *Chart) HTML() (template.HTML, error) {
	var b strings.Builder
	err := page.ExecuteTemplate(&b, "chart", c)
	return template.HTML(b.String()), err
}

// Last returns the newest bar.
func (c *Chart) Last() chartBar { return c.Bars[len(c.Bars)-1] }
