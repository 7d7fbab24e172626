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
