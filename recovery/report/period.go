package report

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Period is the report of all runs since a time. It keeps only a line for each, because a fleet has very many.
type Period struct {
	// Title says which runs were selected.
	Title string
	// Evidence says where the reports came from, and what was checked.
	Evidence string
	// Problems name the reports that are missing or damaged.
	Problems []string

	entries []Entry
}

// Entry is one run of a period.
type Entry struct {
	Past
	Verdict, RTO, RPO   Row
	RequestedBy, Commit string
	// Unrestored counts the volumes that were not restored, if that is known.
	Unrestored Row

	missed bool
	series string
}

// Series has the runs that can be compared: those of one plan and operation, on real or on simulated nodes.
type Series struct {
	Title string
	// Entries has the oldest first.
	Entries []Entry
	Trend   *Trend
}

// Add adds the report of a finished run.
func (p *Period) Add(r *Report) {
	summary := SummaryOf(r)
	e := Entry{Past: r.Past(), Verdict: summary.Result, RequestedBy: requesterOf(r).Value, Commit: r.Commit, series: summary.Title}
	e.Unrestored, e.missed = unrestoredOf(r), len(missedObjectives(r)) > 0
	if len(summary.Objectives) > 0 {
		e.RTO, e.RPO = summary.Objectives[0], summary.Objectives[1]
	}
	if r.Simulated {
		e.series += ", on simulated nodes"
	}
	p.entries = append(p.entries, e)
}

func unrestoredOf(r *Report) Row {
	if left := len(notRestored(r)); left > 0 {
		return Row{Value: text.Count(left, "volume"), Rating: Warning}
	}
	if r.Operation != v1beta1.OperationTeardown && volumesUnknown(r) {
		return Row{Value: "unknown", Rating: Warning}
	}
	return Row{Value: "0 volumes"}
}

// Len returns the number of runs.
func (p *Period) Len() int { return len(p.entries) }

// Series returns the runs in groups, in the order of their titles.
func (p *Period) Series() (all []Series) {
	slices.SortStableFunc(p.entries, func(a, b Entry) int {
		return cmp.Or(cmp.Compare(a.series, b.series), a.FinishedAt.Compare(b.FinishedAt))
	})
	for _, entries := range text.Group(p.entries, func(e Entry) string { return e.series }) {
		var runs []Past
		for _, e := range entries {
			runs = append(runs, e.Past)
		}
		all = append(all, Series{Title: entries[0].series, Entries: entries, Trend: TrendOf(runs)})
	}
	return all
}

// Total counts the runs by their results.
func (p *Period) Total() string {
	var succeeded, missed, failed, stopped int
	for _, e := range p.entries {
		switch {
		case e.missed:
			missed++
		case e.Result == v1beta1.ResultSucceeded:
			succeeded++
		case e.Ending == "":
			failed++
		default:
			stopped++
		}
	}
	return fmt.Sprintf("%s: %d succeeded, %d missed an objective, %d failed%s.",
		text.Count(p.Len(), "run"), succeeded, missed, failed, counted(stopped, "refused or interrupted"))
}

// WriteText writes a table and the trend for each series, and then the total.
func (p *Period) WriteText(w io.Writer) error {
	var b bytes.Buffer
	for _, series := range p.Series() {
		rows := [][]string{{"FINISHED", "RUN", "RTO", "RPO", "UNRESTORED", "RESULT"}}
		for _, e := range series.Entries {
			rto := cmp.Or(e.RTO.Value, "-")
			if e.ObjectiveSeconds > 0 && e.RecoveryTimeSeconds != nil {
				rto += " of " + Seconds(e.ObjectiveSeconds)
			}
			day := e.FinishedAt.UTC().Format(time.DateOnly)
			rows = append(rows, []string{day, e.Run, rto, cmp.Or(e.RPO.Value, "-"), e.Unrestored.Value, e.Verdict.Value})
		}
		b.WriteString(series.Title + "\n" + text.Table(2, rows))
		if trend := series.Trend.Sentence(); trend != "" {
			wrap(&b, "", trend)
		}
		b.WriteString("\n")
	}
	wrap(&b, "", p.Total())
	_, err := w.Write(Printable(b.Bytes()))
	return err
}
