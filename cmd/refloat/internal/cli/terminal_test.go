package cli

import "testing"

func TestProgressFitsTheTerminal(t *testing.T) {
	for columns, want := range map[int]string{0: "◎ Waves", 1: "◎ Waves", 2: "…", 7: "◎ Wav…", 8: "◎ Waves"} {
		if got := fit("◎ Waves", columns); got != want {
			t.Errorf("%d columns: got %q, want %q", columns, got, want)
		}
	}
}
