package html

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery/report"
)

type waveView struct {
	Number  int
	Summary string
	Open    bool
	Rows    []objectRow
}

type objectRow struct{ ID, Status, Class, Message, At, Time, Tries, Origin string }

type lossView struct {
	Sum, More string
	Rows      []loss.Item
}

// listed returns how many of some findings or changes the page shows, and unlisted how many it leaves out.
func listed(all int) int   { return min(all, maxFindings) }
func unlisted(all int) int { return all - listed(all) }

const (
	// maxFindings is per kind, maxChanges per finding.
	maxFindings = 300
	maxChanges  = 10
	// rowOverhead is about the size of a row's tags. Escaping can make a character five times as
	// long.
	rowOverhead = 130
	// maxMessage is short, because the table may have thousands of rows.
	maxMessage = 200
)

// waves adds the objects that fit into the budget: first those with a problem or a message, then
// the slowest. The others are only counted.
func (v *view) waves(r *report.Report, budget int) {
	shown := choose(r, budget)
	total, left := 0, 0
	for i, w := range r.Waves {
		wave := waveView{Number: w.Number}
		healthy, eventful, troubled := 0, 0, false
		for j := range w.Objects {
			o := &w.Objects[j]
			if o.Settled() {
				healthy++
			}
			if notable(o) {
				eventful++
			}
			troubled = troubled || !o.Settled() || o.Attempts > 1
			if !shown[place{i, j}] {
				left++
				continue
			}
			wave.Rows = append(wave.Rows, rowOf(r, o))
		}
		total += len(w.Objects)
		wave.Summary = fmt.Sprintf("%s, %d done", text.Count(len(w.Objects), "object"), healthy)
		if took := length(w); took > 0 {
			wave.Summary += ", " + report.Seconds(took)
		}
		if eventful > 0 {
			wave.Summary += fmt.Sprintf(", %d with problems or messages", eventful)
		}
		wave.Open = troubled && len(wave.Rows) <= 100
		v.Waves = append(v.Waves, wave)
	}
	v.WavesSum = text.Count(total, "object") + " in " + text.Count(len(r.Waves), "wave") + "."
	if left > 0 {
		v.LeftOut = fmt.Sprintf("%d objects are not shown, because this page would be too large. "+
			"It shows failed and retried objects first, then the slowest. The JSON report has the others.", left)
	}
}

type place struct{ wave, object int }

func notable(o *report.Object) bool {
	return !o.Settled() || o.Attempts > 1 || o.Message != ""
}

// choose selects the objects to show by the estimated size of their rows.
func choose(r *report.Report, budget int) map[place]bool {
	var all []place
	for i, w := range r.Waves {
		for j := range w.Objects {
			all = append(all, place{i, j})
		}
	}
	at := func(p place) *report.Object { return &r.Waves[p.wave].Objects[p.object] }
	rank := func(p place) int {
		switch o := at(p); {
		case !o.Settled():
			return 0
		case notable(o):
			return 1
		}
		return 2
	}
	slices.SortStableFunc(all, func(a, b place) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(at(b).Seconds, at(a).Seconds))
	})
	shown := make(map[place]bool, len(all))
	for _, p := range all {
		o := at(p)
		if budget -= rowOverhead + len(o.ID) + len(o.Origin) + min(len(o.Message), maxMessage) + len(o.Status); budget < 0 {
			break
		}
		shown[p] = true
	}
	return shown
}

func rowOf(r *report.Report, o *report.Object) objectRow {
	row := objectRow{
		ID:      o.ID,
		Status:  r.StatusOf(o),
		Message: text.Shorten(o.Message, maxMessage),
		Origin:  o.Origin,
		Time:    report.Seconds(o.Seconds),
		Tries:   strconv.Itoa(o.Attempts),
	}
	switch {
	case o.Adopted:
		row.Tries, row.Time = "already applied", ""
	case o.StartedAt != nil && r.StartedAt != nil:
		row.At = "+" + report.Seconds(o.StartedAt.Sub(*r.StartedAt).Seconds())
	}
	switch {
	case !o.Settled() && o.Optional:
		row.Class, row.Status = "warn", o.Status+" (optional)"
	case !o.Settled():
		row.Class = "bad"
	}
	return row
}

func length(w report.Wave) float64 {
	from, to := reach(w)
	if from.IsZero() || to.IsZero() {
		return 0
	}
	return max(to.Sub(from).Seconds(), 0)
}

func reach(w report.Wave) (from, to time.Time) {
	for i := range w.Objects {
		o := &w.Objects[i]
		if o.StartedAt == nil {
			continue
		}
		if from.IsZero() || o.StartedAt.Before(from) {
			from = *o.StartedAt
		}
		for _, t := range []*time.Time{o.StartedAt, o.AppliedAt, o.ReadyAt} {
			if t != nil && t.After(to) {
				to = *t
			}
		}
	}
	return from, to
}

func changes(all []report.Change) []string {
	var out []string
	for _, c := range all[:min(maxChanges, len(all))] {
		line := c.Path
		if c.Rendered != "" || c.Live != "" {
			line += fmt.Sprintf(": %s in the repository, %s in the cluster", cmp.Or(c.Rendered, "nothing"), cmp.Or(c.Live, "nothing"))
		}
		if c.Manager != "" {
			line += ", by " + c.Manager
		}
		out = append(out, clip(line))
	}
	if left := len(all) - maxChanges; left > 0 {
		out = append(out, fmt.Sprintf("and %d more fields", left))
	}
	return out
}

func lossOf(p *loss.Preview) *lossView {
	if p == nil {
		return nil
	}
	out := &lossView{Sum: fmt.Sprintf("%d objects, fields or volumes may be lost.", p.Count())}
	if p.Snapshot != "" {
		out.Sum += " The objects are in snapshot " + p.Snapshot + "."
	}
	all := append(slices.Clone(p.Lost), p.Volumes...)
	out.Rows = all[:listed(len(all))]
	if left := len(all) - len(out.Rows) + p.LeftOut; left > 0 {
		out.More = fmt.Sprintf("%d more are not shown", left)
	}
	return out
}
