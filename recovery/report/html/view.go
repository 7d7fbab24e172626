package html

import (
	"fmt"
	"html/template"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

type view struct {
	Title   string
	Style   template.CSS
	R       *report.Report
	Summary *report.Summary
	Notes   []string
	Path    *report.Path
	// Recovery has the share of each part in the recovery time.
	Recovery          map[report.Part]string
	Gantt             *gantt
	Gates             []report.Object
	Waves             []waveView
	WavesSum, LeftOut string
	Loss              *lossView
	Trend             *trendView
}

const (
	// maxText limits a message, and maxGates the number of gates that are listed.
	maxText  = 600
	maxGates = 10
)

func viewOf(r *report.Report, budget int) *view {
	summary := report.SummaryOf(r)
	v := &view{
		Title: summary.Title + ": " + summary.Result.Text(), Style: Sheet(), R: r, Summary: summary, Notes: report.FurtherNotes(r),
		Path: r.Path(), Gates: r.SlowestGates(maxGates), Loss: lossOf(r.Loss),
	}
	if v.Path != nil {
		v.Gantt = ganttOf(r, v.Path)
		v.Recovery = map[report.Part]string{}
		for _, s := range v.Path.Recovery {
			v.Recovery[s.Part] = fmt.Sprintf("%.1f%%", s.Percent)
		}
	}
	v.waves(r, budget)
	if len(r.History) > 0 {
		runs := append(append([]report.Past{}, r.History...), r.Past())
		v.Trend = trendOf(report.TrendOf(runs))
	}
	return v
}

// partClass returns the class that gives a part its color. The style sheet has a default for unknown ones.
func partClass(p report.Part) string { return "part " + strings.ToLower(string(p)) }

func clip(s string) string { return text.Shorten(s, maxText) }
