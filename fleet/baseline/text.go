package baseline

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify"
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

// WritePairText writes the differences of two clusters.
func WritePairText(w io.Writer, p *verify.Pair) error {
	var b strings.Builder
	if p.Identical {
		say(&b, "%s and %s are identical: %s compared, %s", p.A.Name, p.B.Name, text.Count(p.Compared, "object"), text.Count(len(p.Allowed), "allowed difference"))
	} else {
		say(&b, "%s and %s differ in %d of %s", p.A.Name, p.B.Name, len(p.Differences), text.Count(p.Compared, "object"))
	}
	if p.A.Version != p.B.Version {
		say(&b, "note: %s runs Kubernetes %s, and %s runs %s", p.A.Name, p.A.Version, p.B.Name, p.B.Version)
	}
	for _, d := range p.Differences {
		printDifference(&b, "differs", d)
	}
	for _, d := range p.Allowed {
		printDifference(&b, "allowed", d)
	}
	var inA, inB int
	for _, others := range p.NotCompared {
		inA, inB = inA+others.A, inB+others.B
	}
	if inA+inB > 0 {
		say(&b, "not compared: %s in %s and %d in %s that Kubernetes or a controller creates", text.Count(inA, "object"), p.A.Name, inB, p.B.Name)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func printDifference(w io.Writer, word string, d verify.Difference) {
	line := word + "  " + d.ID
	if d.OnlyIn != "" {
		line += ": only in " + d.OnlyIn
	}
	if d.Reason != "" {
		line += " (" + d.Reason + ")"
	}
	say(w, "%s", line)
	for _, f := range d.Fields {
		say(w, "           %s", fieldChange(f.Path, f.A, f.B))
	}
	if d.More > 0 {
		say(w, "           and %d more", d.More)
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
