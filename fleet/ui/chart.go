package ui

import (
	"fmt"
	"math"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/recovery/report"
)

// The size of the plot, in the units of the SVG in templates/plan.tmpl.
const (
	plotWidth  = 600
	plotHeight = 130
	// minSlots keeps the bars narrow when there are few.
	minSlots = 10
)

// chart shows the recovery times of a plan as bars.
type chart struct {
	Bars []bar
	// Objective is the position of its line from the top; 0 without an objective.
	Objective int
	// From and To are the dates of the first and the last bar.
	From, To string
	// Summary says the same in words.
	Summary string
}

type bar struct {
	X, Y, Width, Height int
	// Class is met, missed or failed.
	Class, Label string
}

// Middle returns the position of the bar's center.
func (b bar) Middle() int { return b.X + b.Width/2 }

// chartOf returns nil if no run has measured a recovery time.
func chartOf(trend *report.Trend, objective *metav1.Duration, now time.Time) *chart {
	if trend.Measured == 0 {
		return nil
	}
	var runs []report.Past
	top := 1.0
	for _, p := range trend.Runs {
		if p.Ending == "" { // runs that were refused or interrupted say nothing about the plan
			runs = append(runs, p)
		}
		if p.RecoveryTimeSeconds != nil {
			top = max(top, *p.RecoveryTimeSeconds)
		}
	}
	date := func(p report.Past) string { return p.FinishedAt.In(now.Location()).Format("Jan 2") }
	c := &chart{From: date(runs[0]), To: date(runs[len(runs)-1]), Summary: summaryOf(trend)}
	height := func(seconds float64) int { return max(int(seconds/top*plotHeight*0.85), 2) }
	if objective != nil {
		top = max(top, objective.Seconds())
		c.Objective = plotHeight - height(objective.Seconds())
	}
	slot := plotWidth / max(len(runs), minSlots)
	for i, p := range runs {
		b := bar{X: i*slot + slot/6, Width: slot * 2 / 3, Class: "failed", Label: date(p) + ": failed"}
		if took := p.RecoveryTimeSeconds; took != nil && p.Result == v1alpha1.ResultSucceeded {
			b.Height, b.Class, b.Label = height(*took), "met", date(p)+": "+tookSeconds(*took)
			if objective != nil && *took > objective.Seconds() {
				b.Class = "missed"
			}
		}
		b.Y = plotHeight - b.Height
		c.Bars = append(c.Bars, b)
	}
	return c
}

// Last returns the newest bar.
func (c *chart) Last() bar { return c.Bars[len(c.Bars)-1] }

func summaryOf(trend *report.Trend) string {
	s := fmt.Sprintf("Median %s, p90 %s.", tookSeconds(*trend.P50Seconds), tookSeconds(*trend.P90Seconds))
	change := trend.Change
	if change == nil || math.Abs(change.Percent) < 1 {
		return s
	}
	direction := "faster"
	if change.Seconds > 0 {
		direction = "slower"
	}
	s += fmt.Sprintf(" The last run was %s %s than the one before", tookSeconds(math.Abs(change.Seconds)), direction)
	if change.Phase != "" {
		s += ", mostly in phase " + string(change.Phase)
	}
	return s + "."
}

func tookSeconds(seconds float64) string {
	return status.Took(time.Duration(seconds * float64(time.Second)))
}
