package baseline

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/refloat-dev/refloat/internal/text"
)

// WriteText writes a table of the clusters, and the deviations of each.
func WriteText(w io.Writer, r *Report) error {
	var b strings.Builder
	say(&b, "baseline: %s in %s (commit %.12s of plan %s)\n", text.Count(r.Objects, "object"), strings.Join(r.Paths, ", "), r.Commit, r.From)
	table := tabwriter.NewWriter(&b, 0, 0, 3, ' ', 0)
	say(table, "PLAN\tRESULT\tLACKS\tCHANGES\tADDS\tNOT IN GIT\tALLOWED")
	for _, c := range r.Clusters {
		if c.Result == Unknown {
			say(table, "%s\t%s\t-\t-\t-\t-\t-", c.Plan, c.Result)
		} else {
			say(table, "%s\t%s\t%d\t%d\t%d\t%d\t%d", c.Plan, c.Result, len(c.Lacks), len(c.Changes), len(c.Adds), len(c.Extra), len(c.Allowed))
		}
	}
	if err := table.Flush(); err != nil {
		return err
	}
	for _, c := range r.Clusters {
		var details strings.Builder
		if c.Error != "" {
			say(&details, "  unknown     %s", c.Error)
		}
		printDeviations(&details, "lacks", c.Lacks)
		printDeviations(&details, "changes", c.Changes)
		printDeviations(&details, "not in Git", c.Extra)
		printDeviations(&details, "allowed", c.Allowed)
		if details.Len() > 0 {
			fmt.Fprintf(&b, "\n%s:\n%s", c.Plan, &details)
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func printDeviations(w io.Writer, word string, all []Deviation) {
	for _, d := range all {
		line := d.ID
		if d.Detail != "" {
			line += ": " + d.Detail
		}
		if d.Reason != "" {
			line += " (" + d.Reason + ")"
		} else if d.Origin != "" {
			line += " (" + d.Origin + ")"
		}
		say(w, "  %-10s  %s", word, line)
		for _, f := range d.Fields {
			line := fieldChange(f.Path, f.Rendered, f.Live)
			if f.Manager != "" {
				line += " (set by " + f.Manager + ")"
			}
			say(w, "                %s", line)
		}
	}
}

// fieldChange describes two values of a field. Both are empty if they are confidential.
func fieldChange(path, from, to string) string {
	if from == "" && to == "" {
		return path + " (values not shown)"
	}
	return fmt.Sprintf("%s: %s -> %s", path, cmp.Or(from, "(none)"), cmp.Or(to, "(none)"))
}

// say adds a line to a text in memory.
func say(w io.Writer, format string, args ...any) { fmt.Fprintf(w, format+"\n", args...) }
