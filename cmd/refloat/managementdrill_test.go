package main

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/providers/local/filelock"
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

func TestManagementDrillRemovesOnlyAbandonedFiles(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	claimed := func(name string) (string, *filelock.Lock) {
		work := filepath.Join(os.TempDir(), drillPrefix+name)
		if err := os.MkdirAll(drillPlaneIn(work), 0o700); err != nil {
			t.Fatal(err)
		}
		claim, err := filelock.Claim(work)
		if err != nil {
			t.Fatal(err)
		}
		return work, claim
	}
	running, claim := claimed("running")
	defer claim.Release()
	_, ended := claimed("ended")
	ended.Release()
	removeAbandonedDrills(t.Context(), terminal{Err: io.Discard})
	if left, _ := filepath.Glob(filepath.Join(os.TempDir(), "*")); !slices.Equal(left, []string{running}) {
		t.Errorf("left %v, want only %s", left, running)
	}
}
