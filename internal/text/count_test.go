package text

import (
	"strings"
	"testing"
)

func TestList(t *testing.T) {
	for items, want := range map[string]string{
		"":        "",
		"a b":     "a, b",
		"a b c":   "a, b and 1 more",
		"a b c d": "a, b and 2 more",
	} {
		if got := List(strings.Fields(items), 2, ", "); got != want {
			t.Errorf("List(%q) = %q, want %q", items, got, want)
		}
	}
}
