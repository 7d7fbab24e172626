//go:build cases

package casetest

import (
	"os"
	"path/filepath"
	"testing"
)

// Published returns a folder with files that other projects publish, below the directory that the
// variable CASES names. It fails the test if the folder is missing or empty.
func Published(t testing.TB, folder string) string {
	t.Helper()
	root := os.Getenv("CASES")
	if root == "" {
		t.Fatal("CASES is not set: run make test-cases CASES=DIR")
	}
	dir := filepath.Join(root, folder)
	if entries, err := os.ReadDir(dir); err != nil || len(entries) == 0 {
		t.Fatalf("%s is missing or empty: CONTRIBUTING.md says what CASES must contain", dir)
	}
	return dir
}
