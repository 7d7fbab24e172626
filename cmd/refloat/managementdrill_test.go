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
		var said bytes.Buffer
		code := execute(t.Context(), strings.Fields("management drill "+args), terminal{Out: io.Discard, Err: &said})
		if code != exitUsage || !strings.Contains(said.String(), want) {
			t.Errorf("%s: exit code %d, %q; want %q", args, code, &said, want)
		}
	}
}
