// Package markdown renders a short form of a report for issues, pull requests and chats. Names and
// messages are shown as code, so that they cannot become links, images or mentions.
package markdown

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

const (
	maxText     = 500
	maxGates    = 5
	maxFindings = 10
	maxExamples = 5
)

// Write writes a report as Markdown.
func Write(w io.Writer, r *report.Report) error {
	b := &bytes.Buffer{}
	summary(b, report.SummaryOf(r))
	head(b, r)
	if f := r.Failure; f != nil {
		fmt.Fprintf(b, "\n**Failed in %s (%s):** %s\n", code(string(f.Phase)), code(f.Reason), code(f.Message))
	}
	path(b, r)
	verification(b, r)
	deviations(b, r.Notable())
	notes(b, report.FurtherNotes(r))
	if _, err := w.Write(b.Bytes()); err != nil {
		return fmt.Errorf("write the report: %w", err)
	}
	return nil
}

func summary(b *bytes.Buffer, s *report.Summary) {
	fmt.Fprintf(b, "## %s: %s\n\n%s\n", code(s.Title), code(s.Result.Text()), code(s.Scope))
	if len(s.Objectives) > 0 {
		table(b, "Objectives", s.Objectives)
	}
	for _, section := range s.Sections {
		table(b, section.Title, section.Rows)
	}
	if len(s.Notes) > 0 {
		b.WriteString("\n### Notes\n")
	}
	for _, note := range s.Notes {
		b.WriteString("\n" + code(note) + "\n")
	}
}

func table(b *bytes.Buffer, title string, rows []report.Row) {
	b.WriteString("\n### " + title + "\n\n| | |\n|---|---|\n")
	for _, row := range rows {
		name := row.Name
		if row.Rating == report.Bad || row.Rating == report.Warning {
			name = "**" + name + "**"
		}
		fmt.Fprintf(b, "| %s | %s |\n", name, code(row.Text()))
	}
}

func head(b *bytes.Buffer, r *report.Report) {
	table(b, "Details", r.Rows())
	if changed := r.DrilledByRule(); changed != "" {
		fmt.Fprintf(b, "| changed by the drill | %s |\n", code(changed))
	}
}

func path(b *bytes.Buffer, r *report.Report) {
	p := r.Path()
	if p == nil {
		return
	}
	b.WriteString("\n### Critical path\n\n| phase | time | share |\n|---|--:|--:|\n")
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

func verification(b *bytes.Buffer, r *report.Report) {
	v := r.Verification
	if v == nil {
		return
	}
	fmt.Fprintf(b, "\n### Verification\n\n%s\n", r.VerificationSummary())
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
		b.WriteString("- " + code(d.Kind) + ": " + code(d.String()) + "\n")
		for _, e := range d.First(maxExamples) {
			b.WriteString("  - " + code(e) + "\n")
		}
	}
}

func notes(b *bytes.Buffer, all []string) {
	if len(all) == 0 {
		return
	}
	b.WriteString("\n### Further notes\n\n")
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
