package main

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
)

// TestDemoRefusesBadInputAtOnce checks mistakes that must end the demo before it starts a sandbox.
func TestDemoRefusesBadInputAtOnce(t *testing.T) {
	work := t.TempDir()
	t.Setenv("TMPDIR", work)
	for want, args := range map[string][]string{
		"demo takes one directory":            {"a", "b"},
		"--path needs a directory":            {"--path", "clusters/dev"},
		"missing is not a directory":          {"missing"},
		"--report-dir: cannot write to /proc": {"--report-dir", "/proc"}, // not even root can
	} {
		var out bytes.Buffer
		code := execute(t.Context(), append([]string{"demo"}, args...), cli.Env{In: strings.NewReader(""), Out: &out, Err: &out, Getenv: os.Getenv})
		if left, _ := os.ReadDir(work); code != cli.ExitUsage || !strings.Contains(out.String(), want) || len(left) > 0 {
			t.Errorf("%q: exit code %d, left %v, want %q in:\n%s", args, code, left, want, &out)
		}
	}
}
