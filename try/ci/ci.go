// Package ci writes the result of refloat try for terminals and CI systems.
package ci

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/junit"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/lint/sarif"
	linttext "github.com/refloat-dev/refloat/manifests/check/lint/text"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/try"
)

// Files returns the result in each format, by file name.
func Files(clusters []*try.Cluster, version string) (map[string][]byte, error) {
	files := map[string][]byte{}
	for name, write := range map[string]func(io.Writer, []*try.Cluster) error{
		"result.json": JSON, "summary.md": markdown, "junit.xml": testResults, "code-quality.json": codeQuality,
		"findings.sarif": func(w io.Writer, c []*try.Cluster) error { return sarif.Write(w, try.Findings(c), version) },
	} {
		var b bytes.Buffer
		if err := write(&b, clusters); err != nil {
			return nil, err
		}
		files[name] = b.Bytes()
	}
	return files, nil
}

// Text prints the findings that matter most, and then the verdict for each cluster.
func Text(w io.Writer, clusters []*try.Cluster) error { return writeText(w, clusters, brief) }

// FullText is like Text, but prints all findings in full.
func FullText(w io.Writer, clusters []*try.Cluster) error {
	return writeText(w, clusters, linttext.Findings)
}

// brief shortens the findings, and says what it leaves out.
func brief(w io.Writer, all *lint.Report) {
	left, shortened := linttext.Brief(w, all)
	if !shortened {
		return
	}
	var rules []string
	for _, f := range left {
		rules = append(rules, f.Rule)
	}
	if len(left) > 0 {
		fmt.Fprintf(w, "Not shown: %s (%s). ", text.Count(len(left), "finding"), text.List(text.Distinct(rules), 6, ", "))
	}
	fmt.Fprint(w, "For all findings with their fixes, add -v.\n\n")
}

func writeText(w io.Writer, clusters []*try.Cluster, findings func(io.Writer, *lint.Report)) error {
	var b bytes.Buffer
	all := try.Findings(clusters)
	findings(&b, all)
	linttext.Remarks(&b, all)
	writeNeeds(&b, all.Needs, "  ", line)
	for i, c := range clusters {
		if i+1 < len(clusters) && sameResult(c, clusters[i+1]) { // the last of them speaks for all
			fmt.Fprintln(&b, details(c)[0])
			continue
		}
		fmt.Fprintf(&b, "%s\n%s\n", strings.Join(details(c), "\n"), line(c.Answer()))
		if i+1 < len(clusters) {
			b.WriteByte('\n')
		}
	}
	b.WriteString(worseThanLast(clusters))
	_, err := w.Write(b.Bytes())
	return err
}

// worseThanLast returns a closing line if the last verdict is not the one that decides the exit code; otherwise "".
func worseThanLast(clusters []*try.Cluster) string {
	var failed, incomplete []string
	lastFailed, lastIncomplete := false, false
	for _, c := range clusters {
		lastFailed, lastIncomplete = c.Verdict == try.No, c.Incomplete()
		if lastFailed {
			failed = append(failed, line(c.Name()))
		} else if lastIncomplete {
			incomplete = append(incomplete, line(c.Name()))
		}
	}
	switch {
	case len(failed) > 0 && !lastFailed:
		return "\nWould not come up: " + text.List(failed, 3, "; ") + "\n"
	case len(failed) == 0 && len(incomplete) > 0 && !lastIncomplete:
		return "\nNot fully checked: " + text.List(incomplete, 3, "; ") + "\n"
	}
	return ""
}

// sameResult reports whether two clusters were drilled, and differ only in their names and recovery times.
func sameResult(a, b *try.Cluster) bool {
	if a.Drill == nil || b.Drill == nil {
		return false
	}
	drill, other := *a.Drill, *a
	drill.Seconds, other.Drill = b.Drill.Seconds, &drill
	return slices.Equal(details(&other)[1:], details(b)[1:]) && a.Answer() == b.Answer()
}

// writeNeeds lists what is outside Git by design, with a prefix before each.
func writeNeeds(b *bytes.Buffer, needs []lint.Need, prefix string, escape func(string) string) {
	if len(needs) == 0 {
		return
	}
	b.WriteString("A new cluster also needs:\n")
	for _, need := range needs {
		fmt.Fprintf(b, "%s%s\n", prefix, escape(need.What))
	}
	b.WriteByte('\n')
}

// Account prints one line for each file.
func Account(w io.Writer, account try.Account) error {
	var b bytes.Buffer
	for _, f := range account {
		fmt.Fprintf(&b, "%-14s  %s", f.Status, line(f.Path))
		if len(f.Clusters) > 0 {
			fmt.Fprintf(&b, "  to %s", line(strings.Join(f.Clusters, ", ")))
		} else if f.Reason != "" {
			fmt.Fprintf(&b, "  because %s", line(f.Reason))
		}
		b.WriteByte('\n')
	}
	_, err := w.Write(append(b.Bytes(), '\n'))
	return err
}

// Explained writes the whole result as JSON, with the account of the files.
func Explained(w io.Writer, clusters []*try.Cluster, account try.Account) error {
	return encode(w, map[string]any{"clusters": clusters, "files": account})
}

// details returns the lines that belong to a verdict.
func details(c *try.Cluster) []string {
	lines := []string{"paths  " + line(c.Name()), "lint   " + linttext.Counts(c.Report)}
	if c.Old > 0 {
		lines[1] += fmt.Sprintf("; %d more at the base commit too", c.Old)
	}
	if c.Drill != nil {
		lines = append(lines, "drill  "+c.Drill.String())
		if limits := c.Drill.Limits(); limits != "" {
			lines = append(lines, "note   "+limits)
		}
	}
	for _, image := range c.Unpulled {
		lines = append(lines, "image  "+line(image)+" could not be pulled")
	}
	return lines
}

// line makes text from a repository safe for one line.
func line(s string) string { return string(report.Printable([]byte(text.Line(s, 2000)))) }

func message(f lint.Finding) string { return line(strings.TrimSuffix(f.Message, ".") + ". " + f.Fix) }

// JSON writes the whole result.
func JSON(w io.Writer, clusters []*try.Cluster) error {
	return encode(w, map[string]any{"clusters": clusters})
}

func encode(w io.Writer, v any) error {
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	return encoder.Encode(v)
}

// GitHub prints workflow commands, which GitHub Actions shows as annotations.
func GitHub(w io.Writer, clusters []*try.Cluster) error {
	data := strings.NewReplacer("%", "%25")
	property := strings.NewReplacer("%", "%25", ":", "%3A", ",", "%2C")
	levels := map[lint.Severity]string{lint.Error: "error", lint.Warning: "warning", lint.Note: "notice"}
	var b bytes.Buffer
	for _, f := range try.Findings(clusters).Findings {
		at := ""
		if f.Origin.File != "" {
			at = fmt.Sprintf("file=%s,line=%d,", property.Replace(line(f.Origin.File)), max(f.Origin.Line, 1))
		}
		fmt.Fprintf(&b, "::%s %stitle=%s::%s\n", levels[f.Severity], at, f.Rule, data.Replace(message(f)))
	}
	for _, c := range clusters {
		fmt.Fprintln(&b, strings.ReplaceAll(line(c.Answer()+" ("+c.Name()+")"), "##", "# #"))
	}
	_, err := w.Write(b.Bytes())
	return err
}

var markup = regexp.MustCompile("[\\\\`*_\\[\\]<>|&~]")

// markdown writes a job summary. GitHub accepts 1 MiB, so it lists only the first findings.
func markdown(w io.Writer, clusters []*try.Cluster) error {
	const most = 100
	plain := func(s string) string { return markup.ReplaceAllString(line(s), `\$0`) }
	var b bytes.Buffer
	for _, c := range clusters {
		fmt.Fprintf(&b, "### %s\n\n", plain(c.Answer()))
		for _, detail := range details(c) {
			fmt.Fprintf(&b, "- %s\n", plain(strings.Replace(detail, " ", ": ", 1)))
		}
		b.WriteByte('\n')
	}
	all := try.Findings(clusters)
	writeNeeds(&b, all.Needs, "- ", plain)
	findings := all.Findings
	if len(findings) > 0 {
		b.WriteString("| severity | place | rule | problem |\n|---|---|---|---|\n")
	}
	for _, f := range findings[:min(len(findings), most)] {
		fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", f.Severity, plain(f.Origin.String()), f.Rule, plain(message(f)))
	}
	if len(findings) > most {
		fmt.Fprintf(&b, "\nresult.json has %d more findings.\n", len(findings)-most)
	}
	_, err := w.Write(b.Bytes())
	return err
}

// codeQuality writes the Code Quality report of GitLab, which requires a path and a line.
func codeQuality(w io.Writer, clusters []*try.Cluster) error {
	levels := map[lint.Severity]string{lint.Error: "critical", lint.Warning: "minor", lint.Note: "info"}
	issues := []any{}
	for _, f := range try.Findings(clusters).Findings {
		issues = append(issues, map[string]any{
			"check_name": f.Rule, "description": message(f), "fingerprint": f.Fingerprint, "severity": levels[f.Severity],
			"location": map[string]any{"path": cmp.Or(f.Origin.File, "."), "lines": map[string]int{"begin": max(f.Origin.Line, 1)}},
		})
	}
	return encode(w, issues)
}

// testResults writes one JUnit test for each cluster. It is skipped if the checks were incomplete.
func testResults(w io.Writer, clusters []*try.Cluster) error {
	s := junit.Suite{Name: "refloat try"}
	for _, c := range clusters {
		var findings strings.Builder
		linttext.Findings(&findings, c.Only(lint.Warning))
		test, result := junit.Case{Class: "refloat", Name: c.Name()}, &junit.Outcome{Message: c.Answer(), Text: findings.String()}
		if c.Failed() {
			test.Failure = result
		} else if c.Incomplete() || c.Verdict == try.No {
			test.Skipped = result
		}
		s.Cases = append(s.Cases, test)
	}
	return junit.Write(w, s.Name, 0, s)
}
