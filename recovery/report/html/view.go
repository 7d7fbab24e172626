package html

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

type view struct {
	Title, Result, ResultClass string
	Style                      template.CSS
	R                          *report.Report
	Tiles                      []report.Row
	Path                       *report.Path
	// Recovery has the share of each part in the recovery time.
	Recovery          map[report.Part]string
	Gantt             *gantt
	Gates             []report.Object
	Deviations        []deviationRow
	Drilled           *drilledView
	Waves             []waveView
	WavesSum, LeftOut string
	V                 *verificationView
	Loss              *lossView
	Trend             *trendView
}

type deviationRow struct {
	report.Deviation
	More string
}

const (
	// maxText limits a message, and maxGates the number of gates that are listed.
	maxText  = 600
	maxGates = 10
)

func viewOf(r *report.Report, budget int) *view {
	v := &view{
		Title: fmt.Sprintf("%s of plan %s/%s: %s", r.Operation, r.Namespace, r.Plan, outcome(r)), Style: Sheet(),
		Result: outcome(r), ResultClass: classOf(r), R: r,
		Tiles: tiles(r), Path: r.Path(), Gates: r.SlowestGates(maxGates), V: verificationOf(r.Verification),
		Loss: lossOf(r.Loss), Drilled: drilledOf(r),
	}
	if v.Path != nil {
		v.Gantt = ganttOf(r, v.Path)
		v.Recovery = map[report.Part]string{}
		for _, s := range v.Path.Recovery {
			v.Recovery[s.Part] = fmt.Sprintf("%.1f%%", s.Percent)
		}
	}
	for _, d := range r.Notable() {
		row := deviationRow{Deviation: d}
		if left := d.Count - len(d.Examples); left > 0 && len(d.Examples) > 0 {
			row.More = fmt.Sprintf("and %d more", left)
		}
		v.Deviations = append(v.Deviations, row)
	}
	v.waves(r, budget)
	if len(r.History) > 0 {
		runs := append(append([]report.Past{}, r.History...), r.Past())
		v.Trend = trendOf(report.TrendOf(r.Namespace, r.Plan, runs))
	}
	return v
}

func outcome(r *report.Report) string { return cmp.Or(string(r.Result), "not finished") }

func classOf(r *report.Report) string {
	switch {
	case r.Result == v1beta1.ResultFailed:
		return "bad"
	case r.Result == "", r.DataTooOld(), r.Objective != nil && r.RecoveryTimeSeconds != nil && !r.Objective.Met:
		return "warn"
	}
	return "good"
}

// tiles returns the figures at the top of the page.
func tiles(r *report.Report) []report.Row {
	out := r.ResultRows()
	if r.CommitAgeSeconds != nil {
		out = append(out, report.Row{Name: "age of the commit", Value: report.Seconds(*r.CommitAgeSeconds), Note: "at the start of the run"})
	}
	if v := r.Verification; v != nil {
		t := report.Row{
			Name:   "objects that match",
			Value:  fmt.Sprintf("%d of %d", v.Matched, v.Rendered),
			Note:   fmt.Sprintf("%d healthy", v.Healthy),
			Rating: report.Bad,
		}
		if v.NotReported > 0 {
			t.Note += fmt.Sprintf(", %d on weak evidence", v.NotReported)
		}
		if v.Matches() {
			t.Rating = report.Good
		}
		out = append(out, t)
	}
	return out
}

// styledParts have a class of their name in the style sheet.
var styledParts = []report.Part{
	report.PartWaiting, report.PartPreflight, report.PartTeardown, report.PartProvision, report.PartApply,
	report.PartGates, report.PartVerify, report.PartCleanup, report.PartOther,
}

func partName(p report.Part) string {
	switch {
	case p == report.PartEarlier:
		return "earlier attempt"
	case slices.Contains(styledParts, p):
		return partClass(p)
	}
	return string(p) // a phase without a part
}

func partClass(p report.Part) string {
	switch {
	case p == report.PartEarlier:
		return "earlier"
	case slices.Contains(styledParts, p):
		return strings.ToLower(string(p))
	}
	return "other"
}

func clip(s string) string { return text.Shorten(s, maxText) }
