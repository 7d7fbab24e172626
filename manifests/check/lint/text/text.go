// Package text prints findings as plain text. Editors can open the file and line of each
// finding.
package text

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// Write prints the findings and a summary.
func Write(w io.Writer, r *lint.Report) error {
	b := bufio.NewWriter(w)
	Findings(b, r)
	Remarks(b, r)
	fmt.Fprintln(b, Summary(r))
	return b.Flush()
}

// Findings prints only the findings.
func Findings(w io.Writer, r *lint.Report) {
	for _, f := range r.Findings {
		finding(w, f)
	}
}

// Brief prints the findings so that they fit on a screen: the first errors in full, and a line for each further one and for
// the first warnings. It returns the findings that it has left out, and false if there are so few that it has printed each.
func Brief(w io.Writer, r *lint.Report) (left []lint.Finding, shortened bool) {
	const few, mostInFull, mostErrors, mostWarnings, mostUnchecked = 3, 2, 15, 6, 4
	if len(r.Findings) <= few {
		worstFirst := func(a, b lint.Finding) int { return b.Severity.Compare(a.Severity) }
		for _, f := range slices.SortedStableFunc(slices.Values(r.Findings), worstFirst) {
			if f.Excusable && f.Outlook != lint.Unlikely { // it needs no fix until the unread part is known
				fmt.Fprintf(w, "%s\n  what  %s\n\n", heading(f), printable(sentence(f.Message)))
			} else {
				finding(w, f)
			}
		}
		return nil, false
	}
	var errors, decisive, unchecked, warnings []lint.Finding
	for _, f := range r.Findings {
		switch {
		case f.Severity == lint.Error:
			errors = append(errors, f)
		case f.Unchecked():
			unchecked = append(unchecked, f)
		case f.Outlook != "" || f.Gap != "":
			decisive = append(decisive, f)
		case f.Severity == lint.Warning:
			warnings = append(warnings, f)
		default:
			left = append(left, f)
		}
	}
	inFull := min(len(errors), mostInFull)
	Findings(w, &lint.Report{Findings: errors[:inFull]})
	lines := func(all []lint.Finding, most int) {
		most = min(most, len(all))
		for _, f := range all[:most] {
			namesObject := f.Unchecked() || f.Rule == manifests.MissingDefinition || f.Rule == "missing-namespace"
			if namesObject && len(f.Also) == 0 {
				f.Object = manifests.ID{}
			}
			fmt.Fprintf(w, "%s: %s\n", heading(f), printable(words.Line(sentence(f.Message), 320)))
		}
		left = append(left, all[most:]...)
	}
	lines(errors[inFull:], mostErrors)
	// What only awaits an unread part comes after what the user can act on.
	awaits := func(f lint.Finding) bool { return f.Outlook == lint.Unknown }
	lines(slices.DeleteFunc(slices.Clone(decisive), awaits), mostWarnings)
	lines(slices.DeleteFunc(decisive, func(f lint.Finding) bool { return !awaits(f) }), mostUnchecked)
	lines(warnings, mostWarnings)
	lines(unchecked, mostUnchecked)
	return left, true
}

// Remarks prints one line for each remark.
func Remarks(w io.Writer, r *lint.Report) {
	for _, remark := range r.Remarks {
		fmt.Fprintf(w, "Note: %s\n", printable(remark.Message))
	}
	if len(r.Remarks) > 0 {
		fmt.Fprintln(w)
	}
}

func finding(w io.Writer, f lint.Finding) {
	fmt.Fprintf(w, "%s\n  what  %s\n  why   %s\n", heading(f), printable(sentence(f.Message)), f.Why)
	if f.Basis != "" {
		fmt.Fprintf(w, "  basis %s\n", f.Basis)
	}
	fmt.Fprintf(w, "  fix   %s\n\n", printable(f.Fix))
}

func heading(f lint.Finding) string {
	at := f.Origin.String()
	at = cmp.Or(at, "-")
	head := fmt.Sprintf("%s: %s %s", at, f.Severity, f.Rule)
	if (f.Object != manifests.ID{}) {
		head += ": " + f.Object.String()
	}
	if n := len(f.Also) + f.Repeats; n > 0 {
		head += fmt.Sprintf(" and %d more", n)
	}
	return printable(head)
}

// sentence capitalizes the first letter and adds a full stop.
func sentence(s string) string {
	if s == "" {
		return s
	}
	if !strings.HasSuffix(s, ".") {
		s += "."
	}
	first, size := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(first)) + s[size:]
}

// printable replaces control characters, so that text from a repository cannot control the
// terminal.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return '?'
		}
		return r
	}, s)
}

// Summary returns the verdict, and the number of objects and findings.
func Summary(r *lint.Report) string {
	verdict := "probably"
	outlook, reason := r.Outlook()
	switch unchecked := r.Unchecked(); {
	case r.Worst(lint.Error):
		verdict = "no"
	case outlook != "":
		verdict = string(outlook) + ", because " + reason
		if unchecked != "" {
			verdict += "; also, " + unchecked
		}
	case unchecked != "":
		verdict += ", but " + unchecked
	}
	return fmt.Sprintf("Would come up: %s. %s", verdict, Counts(r))
}

// Counts returns the number of objects and findings.
func Counts(r *lint.Report) string {
	s := fmt.Sprintf("%s: %s, %s, %s", words.Count(r.Objects, "object"),
		words.Count(r.Count(lint.Error), "error"), words.Count(r.Count(lint.Warning), "warning"), words.Count(r.Count(lint.Note), "note"))
	if n := len(r.Ignored); n > 0 {
		s += fmt.Sprintf(", %d ignored", n)
	}
	return s
}

// Rules prints the table of rules.
func Rules(w io.Writer, rules []lint.Rule) error {
	b := bufio.NewWriter(w)
	for _, r := range rules {
		fmt.Fprintf(b, "%-28s %-8s %s\n", r.ID, r.Severity, r.Title)
	}
	return b.Flush()
}
