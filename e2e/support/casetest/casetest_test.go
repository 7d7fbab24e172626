package casetest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func directoryWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	if err := (Case{Files: files}).Write(dir); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestFilesKeepTheirBytes(t *testing.T) {
	const archive = "About it.\n-- a/plain --\nx\n-- empty --\n-- exact (quoted) --\n\"x\\r\\ny\"\n-- b/link -> ../a/plain --\n"
	dir := Dir(t, filepath.Join(directoryWith(t, map[string]string{"a.txtar": archive}), "a.txtar"))
	for name, want := range map[string]string{"a/plain": "x\n", "empty": "", "exact": "x\r\ny", "b/link": "x\n"} {
		if got, err := os.ReadFile(filepath.Join(dir, name)); err != nil || string(got) != want {
			t.Errorf("%s has %q, %v; want %q", name, got, err, want)
		}
	}
}

func TestNoCaseIsLeftOut(t *testing.T) {
	for want, files := range map[string]map[string]string{
		"has no cases":               nil,
		"is not a txtar archive":     {"a.txtar": "-- a --\n", "b/repo/a.yaml": ""},
		"has no files":               {"a.txtar": "Only a description.\n"},
		`"a" repeats`:                {"a.txtar": "-- a --\n-- a -> b --\n"},
		"outside of the case":        {"a.txtar": "-- ../a --\n"},
		"is not a Go string literal": {"a.txtar": "-- a (quoted) --\nx\n"},
	} {
		if _, err := ReadDir(directoryWith(t, files)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}
