package cli

import (
	"strings"
	"testing"
)

func TestProgressFitsTheTerminal(t *testing.T) {
	for columns, want := range map[int]string{0: "◎ Waves", 1: "◎ Waves", 2: "…", 7: "◎ Wav…", 8: "◎ Waves"} {
		if got := fit("◎ Waves", columns); got != want {
			t.Errorf("%d columns: got %q, want %q", columns, got, want)
		}
	}
}

func TestNotesAndWarningsAreWrapped(t *testing.T) {
	for format, lines := range map[string]int{"note: %s": 2, "  note: %s": 2, "warning: %s": 2, "run %s": 1} {
		var out strings.Builder
		Env{Err: &out}.Say(format, strings.Repeat("word ", 20))
		if strings.Count(out.String(), "\n") != lines {
			t.Errorf("want %d lines:\n%s", lines, &out)
		}
	}
}
