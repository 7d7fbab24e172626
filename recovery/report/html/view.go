package html

import (
	"cmp"
	"fmt"
	"html/template"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

type view struct {
	Title, Result, ResultClass string
	Style                      template.CSS
	R                          *report.Report
	Tiles                      []report.Row
	Inputs                     []input
	Gantt                      *gantt
	Parts                      []partRow
	PathSum, Shorter           string
	HasRecovery                bool
	Steps                      []stepRow
	Gates                      []gateRow
	Phases                     []phaseRow
	Deviations                 []deviationRow
	Drilled                    *drilledView
	Waves                      []waveView
	WavesSum, LeftOut          string
	V                          *verificationView
	HasLoss                    bool
	Loss                       *lossView
	Trend                      *trendView
}

type input struct{ Where, Asked, Came, Digest string }

type partRow struct {
	Class, Name, Time, Percent, Recovery string
	// Width is the width of the bar in percent.
	Width string
}

type stepRow struct{ Class, Name, Phase, What, At, Time string }

type gateRow struct {
	ID, Time, Origin string
	Wave             int
}

type phaseRow struct{ Name, Began, Time, Message string }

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
		Tiles: tiles(r), Inputs: inputs(r), V: verificationOf(r.Verification),
		HasLoss: r.Loss != nil || r.LossUnknown != "", Loss: lossOf(r.Loss), Drilled: drilledOf(r),
	}
	if path := r.Path(); path != nil {
		v.path(path)
		v.Gantt = ganttOf(r, path)
	}
	for _, o := range r.SlowestGates(maxGates) {
		v.Gates = append(v.Gates, gateRow{ID: o.ID, Time: report.Seconds(o.GateSeconds()), Origin: o.Origin, Wave: o.Wave})
	}
	for _, p := range r.Phases {
		v.Phases = append(v.Phases, phaseRow{
			Name:    string(p.Name),
			Began:   p.StartedAt.Format(time.TimeOnly),
			Time:    took(p),
			Message: clip(p.Message),
		})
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

func took(p report.Phase) string {
	if p.FinishedAt == nil {
		return "running"
	}
	return report.Seconds(p.Seconds)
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

func inputs(r *report.Report) []input {
	var out []input
	for _, c := range r.Charts {
		out = append(out, input{Where: strings.TrimSpace(c.Repository + " " + c.Name), Asked: c.Requested, Came: c.Version, Digest: c.Digest})
	}
	for _, s := range r.Sources {
		out = append(out, input{Where: s.URL, Asked: s.Requested, Came: s.Revision, Digest: s.Digest})
	}
	return out
}

func (v *view) path(p *report.Path) {
	recovery := map[report.Part]string{}
	for _, s := range p.Recovery {
		recovery[s.Part] = fmt.Sprintf("%.1f%%", s.Percent)
	}
	v.HasRecovery, v.PathSum = len(p.Recovery) > 0, report.Seconds(p.Seconds)
	for _, s := range p.Parts {
		v.Parts = append(v.Parts, partRow{
			Class:    partClass(s.Part),
			Name:     partName(s.Part),
			Time:     report.Seconds(s.Seconds),
			Percent:  fmt.Sprintf("%.1f%%", s.Percent),
			Recovery: recovery[s.Part],
			Width:    px(s.Percent),
		})
	}
	for _, s := range p.Steps {
		v.Steps = append(v.Steps, stepRow{
			Class: partClass(s.Part), Name: partName(s.Part), Phase: string(s.Phase), What: clip(s.What),
			At: "+" + report.Seconds(s.StartedAt.Sub(p.From).Seconds()), Time: report.Seconds(s.Seconds),
		})
	}
	if p.Shorter > 0 {
		v.Shorter = fmt.Sprintf("%d shorter steps (%s in total) are not shown", p.Shorter, report.Seconds(p.ShorterSeconds))
	}
}

var partNames = map[report.Part][2]string{
	report.PartEarlier:   {"earlier attempt", "earlier"},
	report.PartWaiting:   {"waiting", "waiting"},
	report.PartPreflight: {"preflight", "preflight"},
	report.PartTeardown:  {"teardown", "teardown"},
	report.PartProvision: {"provision", "provision"},
	report.PartApply:     {"apply", "apply"},
	report.PartGates:     {"gates", "gates"},
	report.PartVerify:    {"verify", "verify"},
	report.PartCleanup:   {"cleanup", "cleanup"},
	report.PartOther:     {"other", "other"},
}

func partName(p report.Part) string {
	if known, ok := partNames[p]; ok {
		return known[0]
	}
	return string(p) // a phase without a part
}

func partClass(p report.Part) string {
	if known, ok := partNames[p]; ok {
		return known[1]
	}
	return "other"
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }

func clip(s string) string { return text.Shorten(s, maxText) }
