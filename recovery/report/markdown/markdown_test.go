package markdown

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/reporttest"
	"github.com/refloat-dev/refloat/recovery/report"
)

func render(t *testing.T, r *report.Report) string {
	t.Helper()
	var b bytes.Buffer
	if err := Write(&b, r); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestMarkdownContent(t *testing.T) {
	r := reporttest.Report(10_000)
	r.CleanedUp = new(false)
	for i := range 2 + maxFindings + 2 { // the summary has two
		r.Notes = append(r.Notes, fmt.Sprint("note ", i))
	}
	text := render(t, r)
	for _, want := range []string{
		"## `Rebuild of plan fleet/shop`: `Succeeded`", "| requested by | `ada@example.com` |", "| approved by | `grace@example.com at 2026-11-23T09:00:40Z` |",
		"(objective 30m: met)", "`seen in the weekly review`", "(2h before the run)", "| **cleaned up** | `NO", "| `Waves` |", "| total | 8m4s | 100.0% |", "Slowest gates", "10000 of 10000 objects match", "- `Retried`: `objects needed more than one attempt: 20`",
		"### Notes\n\n`note 0`\n", "\n- and 2 more\n", "  - `and 15 more`\n", "### What was not tested",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("it does not say %q:\n%s", want, text)
		}
	}
	if len(text) > 6000 {
		t.Errorf("it has %d bytes", len(text))
	}
}

func TestCode(t *testing.T) {
	for in, want := range map[string]string{
		"":                        "",
		"plain":                   "`plain`",
		"a`b":                     "`` a`b ``",
		"``":                      "``` `` ```",
		"a|b":                     "`a\\|b`",
		"two\nlines\r\n# title":   "`two lines  # title`",
		"@everyone <script> ![x]": "`@everyone <script> ![x]`",
		"\x1b[31m\xff":            "`[31m\ufffd`",
	} {
		if got := code(in); got != want {
			t.Errorf("%q: %q, want %q", in, got, want)
		}
	}
	if got := code(strings.Repeat("ä", 1000)); len(got) > maxText+10 {
		t.Errorf("%d bytes", len(got))
	}
}

// TestUntrustedTextStaysText checks that texts of the report only appear inside code.
func TestUntrustedTextStaysText(t *testing.T) {
	const evil = "`|<img src=x>\n\n# title @ops ![x](http://example.com)"
	r := reporttest.Report(3)
	r.Plan, r.Run, r.Cluster, r.Reason, r.RequestedBy, r.Commit, r.Operation = evil, evil, evil, evil, evil, evil, evil
	r.Approval.By, r.Approval.Reason = evil, evil
	r.Schedule = &v1beta1.ScheduledTime{Name: evil, Nominal: evil}
	r.Failure = &v1beta1.Failure{Phase: evil, Reason: evil, Message: evil}
	r.Phases[0].Name = evil
	r.Waves[0].Objects[0].ID = evil
	r.Verification.Details.Missing = []report.Finding{{ID: evil, Detail: evil}}
	r.Notes, r.Deviations, r.CriticalPath = []string{evil}, []report.Deviation{{Kind: evil, What: evil, Examples: []string{evil}}}, nil
	for _, line := range strings.Split(render(t, r), "\n") {
		for i, span := range strings.Split(strings.ReplaceAll(line, "`` ", "\x00"), "\x00") {
			before, _, _ := strings.Cut(span, " ``")
			outside := strings.TrimPrefix(span, before)
			if i == 0 {
				outside = span
			}
			if strings.Contains(outside, "<img") || strings.Contains(outside, "@ops") || strings.HasPrefix(strings.TrimSpace(outside), "# title") {
				t.Errorf("outside of code: %q in %q", outside, line)
			}
		}
	}
}
