package text

import "testing"

func TestShorten(t *testing.T) {
	for name, c := range map[string]struct {
		text  string
		limit int
		want  string
	}{
		"empty":                  {"", 10, ""},
		"short":                  {"short", 10, "short"},
		"as long as the limit":   {"0123456789", 10, "0123456789"},
		"longer":                 {"0123456789a", 10, "0123456…"},
		"a character at the cut": {"012345äbcdef", 10, "012345…"},
		"a character before it":  {"01234äbcdefg", 10, "01234ä…"},
		"room for the mark only": {"0123", 3, "…"},
		"no room for the mark":   {"0123", 2, ""},
		"no room":                {"0123", 0, ""},
		"less than no room":      {"0123", -1, ""},
	} {
		if got := Shorten(c.text, c.limit); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestPrintable(t *testing.T) {
	for in, want := range map[string]string{"a\x1b[2J\n": "a [2J ", "\x7fä\u009b": " ä ", "123456789": "12345…"} {
		if got := Printable(in, 8); got != want {
			t.Errorf("Printable(%q) = %q, want %q", in, got, want)
		}
	}
}
