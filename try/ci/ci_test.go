package ci

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/try"
)

func TestTextOfARepositoryIsEscaped(t *testing.T) {
	found := &lint.Report{Findings: []lint.Finding{{
		Rule: "r", Severity: lint.Note, File: "a,b:c", Message: "1%0A\n::error::|<img>", Fix: "Fix."}}}
	clusters := []*try.Cluster{try.Linted([]string{"a\n::error::"}, found, nil)}
	var commands, summary strings.Builder
	GitHub(&commands, clusters)
	markdown(&summary, clusters)
	if want := "::notice file=a%2Cb%3Ac,line=1,title=r::1%250A ::error::|<img>. Fix.\nWould come up: probably (a ::error::)\n"; commands.String() != want {
		t.Errorf("got %q, want %q", commands.String(), want)
	}
	if !strings.Contains(summary.String(), `| 1%0A ::error::\|\<img\>. Fix. |`) {
		t.Error(summary.String())
	}
}

func TestNamesInAVerdictAreEscaped(t *testing.T) {
	clusters := []*try.Cluster{try.Linted([]string{"a"}, &lint.Report{}, nil, "b\n\x1b[2J<img>")}
	var terminal, summary strings.Builder
	Text(&terminal, clusters)
	markdown(&summary, clusters)
	if got := terminal.String(); strings.Contains(got, "b\n") || strings.Contains(got, "\x1b") || strings.Contains(summary.String(), "<img>") {
		t.Errorf("%q\n%q", got, &summary)
	}
}

func TestDrillsWithTheSameResultShareTheirLines(t *testing.T) {
	var clusters []*try.Cluster
	for i, matched := range []int{5, 5, 6} {
		c := try.Linted([]string{"abc"[i : i+1]}, &lint.Report{}, nil)
		c.Verdict, c.Drill = try.Yes, &try.Drill{Kubernetes: "v1.36.3", Seconds: float64(i), Matched: matched, NotProvable: matched - 5}
		clusters = append(clusters, c)
	}
	const want = `paths  a
paths  b
lint   0 objects: 0 errors, 0 warnings, 0 notes
drill  5 objects verified on Kubernetes v1.36.3, recovery time 1s
Would come up: yes

paths  c
lint   0 objects: 0 errors, 0 warnings, 0 notes
drill  6 objects verified on Kubernetes v1.36.3, recovery time 2s
note   1 not provable: hooks that ran, or objects that need real pods (--nodes containers)
Would come up: yes
`
	var out strings.Builder
	if err := Text(&out, clusters); err != nil || out.String() != want {
		t.Errorf("%v:\n%s", err, &out)
	}
}

func TestTheLastLineDecides(t *testing.T) {
	good := try.Linted([]string{"good"}, &lint.Report{}, nil)
	bad := try.Linted([]string{"bad"}, &lint.Report{Findings: []lint.Finding{{Severity: lint.Error}}}, nil)
	partial := try.Linted([]string{"partial"}, &lint.Report{}, nil, "a chart was skipped")
	for want, clusters := range map[string][]*try.Cluster{
		"Would not come up: bad\n":     {bad, partial, good},
		"Would come up: no\n":          {partial, bad},
		"Not fully checked: partial\n": {partial, good},
		"Would come up: probably\n":    {good, good},
	} {
		var out strings.Builder
		if err := Text(&out, clusters); err != nil || !strings.HasSuffix(out.String(), want) {
			t.Errorf("want %q at the end of\n%s", want, out.String())
		}
	}
}
