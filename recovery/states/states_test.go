package states

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func read(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func TestReferenceHasTheTable(t *testing.T) {
	documented := map[State]Level{}
	row := regexp.MustCompile("(?m)^\\| `(\\w+)` \\| (\\w+) \\|")
	for _, cells := range row.FindAllStringSubmatch(read(t, "../../docs/reference/states.md"), -1) {
		documented[State(cells[1])] = Level(cells[2])
	}
	if diff := cmp.Diff(levels, documented); diff != "" {
		t.Errorf("docs/reference/states.md differs from the table (-table +docs):\n%s", diff)
	}
}

func TestAPIUsesTheTable(t *testing.T) {
	for _, word := range []State{
		State(v1beta1.ResultSucceeded), State(v1beta1.ResultFailed), State(v1beta1.ResultInterrupted),
		State(v1beta1.DrillSucceeded), State(v1beta1.DrillMissed), State(v1beta1.DrillFailed), State(v1beta1.DrillInterrupted),
	} {
		if word.Level() == "" {
			t.Errorf("%s is not in the table", word)
		}
	}
}

// TestNoWordsOfTheirOwn checks that the code which shows states neither spells one nor uses an earlier word for it.
func TestNoWordsOfTheirOwn(t *testing.T) {
	words := []string{`"Dead"`, `is dead"`, `"failed"`}
	for state := range levels {
		words = append(words, `"`+string(state)+`"`)
	}
	for _, pattern := range []string{
		"fleet/status/*.go", "notifications/*.go", "recovery/report/why/*.go",
		"cmd/refloat/internal/run/status*.go", "cmd/refloat/internal/run/why.go", "cmd/refloat/internal/run/get.go",
	} {
		files, err := filepath.Glob("../../" + pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("no files match %s: %v", pattern, err)
		}
		for _, file := range files {
			source := read(t, file)
			for _, word := range words {
				if !strings.HasSuffix(file, "_test.go") && strings.Contains(source, word) {
					t.Errorf("%s has %s; use a State of this package", file, word)
				}
			}
		}
	}
}
