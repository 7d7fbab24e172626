package main

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
)

func TestManagementDrillUsage(t *testing.T) {
	for args, want := range map[string]string{
		"--identity key":         "takes one argument",
		"backups":                "--identity is required",
		"backups --identity key": "--identity: ",
	} {
		var output bytes.Buffer
		code := execute(t.Context(), strings.Fields("management drill "+args), cli.Env{Out: io.Discard, Err: &output})
		if code != cli.ExitUsage || !strings.Contains(output.String(), want) {
			t.Errorf("%s: exit code %d, %q; want %q", args, code, &output, want)
		}
	}
}
