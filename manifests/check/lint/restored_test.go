package lint_test

import (
	"slices"
	"testing"

	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// TestRestoredDatabasesComeBack checks that spec.data excuses only the mistakes that a restore avoids.
func TestRestoredDatabasesComeBack(t *testing.T) {
	in := rendered(t, "testdata/corpus/postgres-cannot-come-back/repo", lint.Input{})
	for restored, want := range map[bool][]string{false: {"empty", "eu", "same"}, true: {"eu"}} {
		in.Restored = restored
		report, err := lint.Run(in)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, f := range report.Findings {
			if f.Rule == "does-not-come-back" {
				got = append(got, f.Object.Name)
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("restored %t: got %v, want %v", restored, got, want)
		}
	}
}
