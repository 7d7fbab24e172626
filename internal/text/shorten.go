package text

import (
	"strings"
	"unicode"
)

// Shorten returns s, or its first part with "…" at the end, in at most limit bytes. It never cuts a
// character in two.
func Shorten(s string, limit int) string {
	const mark = "…"
	switch {
	case len(s) <= limit:
		return s
	case limit < len(mark):
		return ""
	}
	// The last character may be incomplete, which ToValidUTF8 removes.
	return strings.ToValidUTF8(s[:limit-len(mark)], "") + mark
}

// Line is like Shorten, but first replaces line breaks and repeated spaces by one space.
func Line(s string, limit int) string { return Shorten(strings.Join(strings.Fields(s), " "), limit) }

// Printable is like Shorten, but first replaces control characters by spaces, so that untrusted text
// cannot control a terminal.
func Printable(s string, limit int) string {
	return Shorten(strings.Map(func(c rune) rune {
		if unicode.IsControl(c) {
			return ' '
		}
		return c
	}, s), limit)
}

// NamePrefix returns at most limit bytes of an object's name, so that a suffix can follow.
func NamePrefix(name string, limit int) string {
	return strings.TrimRight(name[:min(len(name), limit)], "-.")
}
