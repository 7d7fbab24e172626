package cli

import (
	"strings"
	"testing"
)

func TestNoWorkflowCommandIsPrinted(t *testing.T) {
	for in, want := range map[string]string{
		"::notice::a":         ": :notice::a",
		"a\n  ::notice::a":    "a\n  : :notice::a",
		"a ##[group]b":        "a # #[group]b",
		"a ##vso[task.debug]": "a # #vso[task.debug]",
		"[::1]:443 ## a":      "[::1]:443 ## a",
	} {
		var out strings.Builder
		if Line(Inert{&out}, "%s", in); out.String() != want+"\n" {
			t.Errorf("%q is printed as %q, want %q", in, &out, want)
		}
	}
}
