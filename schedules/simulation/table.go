package simulation

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/refloat-dev/refloat/internal/text"
)

// Listed returns the transitions that create a run, and with skipped also the others.
func (r *Result) Listed(skipped bool) []Transition {
	listed := []Transition{} // JSON must show an empty array, not null
	for _, t := range r.Transitions {
		if skipped || t.Skipped == "" {
			listed = append(listed, t)
		}
	}
	return listed
}

// WriteTable writes the listed transitions as a table, followed by a summary and the warnings.
func (r *Result) WriteTable(w io.Writer, skipped bool) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "TIME\tPLAN\tOPERATION\tREASON")
	for _, t := range r.Listed(skipped) {
		operation, reason := string(t.Operation), t.Reason
		if t.Skipped != "" {
			operation, reason = "(no "+strings.ToLower(operation)+")", t.Skipped+"; "+t.Reason
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", t.Time.Format("Mon 2006-01-02 15:04 MST"), t.Plan, operation, reason)
	}
	if err := table.Flush(); err != nil {
		return err
	}
	const date = "2 Jan 2006"
	runs := len(r.Listed(false))
	summary := fmt.Sprintf("\n%s, %s – %s\n", text.Count(runs, "operation"), r.From.Format(date), r.Until.Format(date))
	if others := len(r.Transitions) - runs; others > 0 && !skipped {
		summary += fmt.Sprintf("%s skipped; to see why, add --skipped\n", text.Count(others, "time"))
	}
	for _, warning := range r.Warnings {
		summary += "warning: " + warning + "\n"
	}
	_, err := io.WriteString(w, summary)
	return err
}
