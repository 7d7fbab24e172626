package main

import (
	"bytes"
	"io"
	"strings"
	"testing"
)

func TestManagementDrillUsage(t *testing.T) {
	for args, want := range map[string]string{
		"--identity key":         "takes one argument",
		"backups":                "--identity is required",
		"backups --identity key": "--identity: ",
	} {
		var output bytes.Buffer
		code := execute(t.Context(), strings.Fields("management drill "+args), terminal{Out: io.Discard, Err: &output})
		if code != exitUsage || !strings.Contains(output.String(), want) {
			t.Errorf("%s: exit code %d, %q; want %q", args, code, &output, want)
		}
	}
}
