// Package markdown renders a short form of a report for issues, pull requests and chats. Names and
// messages are shown as code, so that they cannot become links, images or mentions.
package markdown

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

const (
	maxText     = 300
	maxGates    = 5
	maxFindings = 10
	maxExamples = 5
)

// Write writes a report as Markdown.
func Write(w io.Writer, r *report.Report) error {
	b := &bytes.Buffer{}
	head(b, r)
	if f := r.Failure; f != nil {
		fmt.Fprintf(b, "\n**Failed in %s (%s):** %s\n", code(string(f.Phase)), code(f.Reason), code(f.Message))
	}
	path(b, r)
	verification(b, r.Verification)
	deviations(b, r.Notable())
	notes(b, r.Notes)
	if _, err := w.Write(b.Bytes()); err != nil {
		return fmt.Errorf("write the report: %w", err)
	}
	return nil
}

func head(b *bytes.Buffer, r *report.Report) {
	result := cmp.Or(string(r.Result), "not finished")
	fmt.Fprintf(b, "## %s of plan %s: %s\n\n", code(string(r.Operation)), code(r.Namespace+"/"+r.Plan), code(result))
	b.WriteString("| | |\n|---|---|\n")
	for _, row := range r.Rows() {
		name := row.Name
		if row.Rating == report.Bad || row.Rating == report.Warning {
			name = "**" + name + "**"
		}
		fmt.Fprintf(b, "| %s | %s |\n", name, code(row.Text()))
	}
	if changed := r.DrilledByRule(); changed != "" {
		fmt.Fprintf(b, "| changed by the drill | %s |\n", code(changed))
	}
}

func path(b *bytes.Buffer, r *report.Report) {
	p := r.Path()
	if p == nil {
		return
	}
	b.WriteString("\n### Critical path\n\n| part | time | share |\n|---|--:|--:|\n")
	for _, s := range p.Parts {
		fmt.Fprintf(b, "| %s | %s | %.1f%% |\n", code(string(s.Part)), report.Seconds(s.Seconds), s.Percent)
	}
	fmt.Fprintf(b, "| total | %s | 100.0%% |\n", report.Seconds(p.Seconds))
	gates := r.SlowestGates(maxGates)
	if len(gates) == 0 {
		return
	}
	b.WriteString("\nSlowest gates:\n\n")
	for i := range gates {
		fmt.Fprintf(b, "- %s: %s\n", code(gates[i].ID), report.Seconds(gates[i].GateSeconds()))
	}
}

func verification(b *bytes.Buffer, v *report.Verification) {
	if v == nil {
		return
	}
	fmt.Fprintf(b, "\n### Verification\n\n%s\n", v.Summary())
	for _, list := range v.Details.Named() {
		if !list.Mismatch || len(list.Findings) == 0 {
			continue
		}
		fmt.Fprintf(b, "\n%s:\n\n", list.Name)
		for _, f := range list.Findings[:min(maxFindings, len(list.Findings))] {
			line := "- " + code(f.ID)
			if why := f.Explained(); why != "" {
				line += ": " + code(why)
			}
			b.WriteString(line + "\n")
		}
		if left := len(list.Findings) - maxFindings; left > 0 {
			fmt.Fprintf(b, "- and %d more\n", left)
		}
	}
}

func deviations(b *bytes.Buffer, all []report.Deviation) {
	if len(all) == 0 {
		return
	}
	b.WriteString("\n### Deviations\n\n")
	for _, d := range all {
		line := "- " + code(d.Kind) + ": "
		if d.Count > 0 {
			line += fmt.Sprintf("%d ", d.Count)
		}
		b.WriteString(line + code(d.What) + "\n")
		for _, e := range d.Examples[:min(maxExamples, len(d.Examples))] {
			b.WriteString("  - " + code(e) + "\n")
		}
	}
}

func notes(b *bytes.Buffer, all []string) {
	if len(all) == 0 {
		return
	}
	b.WriteString("\n### Notes\n\n")
	for _, note := range all[:min(maxFindings, len(all))] {
		b.WriteString("- " + code(note) + "\n")
	}
	if left := len(all) - maxFindings; left > 0 {
		fmt.Fprintf(b, "- and %d more\n", left)
	}
}

// code formats a text as inline code, so that nothing in it is Markdown or HTML. Vertical bars are
// escaped, because they would still end a table cell.
func code(s string) string {
	s = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || r == '\u2028' || r == '\u2029' {
			return ' '
		}
		return r
	}, strings.ToValidUTF8(s, "\ufffd"))
	s = strings.TrimSpace(s)
	if s == "" {
		return ""
	}
	s = text.Shorten(s, maxText)
	fence := "`"
	for strings.Contains(s, fence) {
		fence += "`"
	}
	if fence != "`" {
		s = " " + s + " " // separates backticks at the ends from the fence
	}
	return fence + strings.ReplaceAll(s, "|", `\|`) + fence
}
