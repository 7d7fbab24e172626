package manifests

import (
	"fmt"
	"slices"
	"strings"
)

// Warning is a message of a rendering for users.
type Warning struct {
	// Pitfall is set if lint has a rule for the warning. Only such a warning has an Origin; the others name their
	// place in the message.
	Pitfall Pitfall `json:"pitfall,omitempty"`
	Origin  Origin  `json:"origin,omitzero"`
	Message string  `json:"message"`
}

// Warningf returns a warning for which lint has no rule.
func Warningf(format string, args ...any) Warning {
	return Warning{Message: fmt.Sprintf(format, args...)}
}

// Warnings is like Warningf for finished messages.
func Warnings(messages ...string) (all []Warning) {
	for _, message := range messages {
		all = append(all, Warning{Message: message})
	}
	return all
}

// String returns the line that users read.
func (w Warning) String() string {
	if w.Pitfall == "" {
		return w.Message
	}
	return fmt.Sprintf("%s: %s [%s]", w.Origin, w.Message, w.Pitfall)
}

// Unchecked reports whether the warning is about a chart or a source that was skipped.
func (w Warning) Unchecked() bool { return w.Pitfall == NotChecked }

// Scrubbed returns the warning after scrub has masked the secrets in its texts.
func (w Warning) Scrubbed(scrub func(string) string) Warning {
	w.Origin.File = scrub(w.Origin.File)
	w.Message = scrub(w.Message)
	return w
}

// Lines returns warnings or other items as users read them.
func Lines[T fmt.Stringer](items []T) (lines []string) {
	for _, item := range items {
		lines = append(lines, item.String())
	}
	return lines
}

// SortedWarnings returns the warnings in the order of their lines, each once.
func SortedWarnings(warnings []Warning) []Warning {
	byLine := func(a, b Warning) int { return strings.Compare(a.String(), b.String()) }
	return slices.Compact(slices.SortedFunc(slices.Values(warnings), byLine))
}

// Pitfall is a lint rule about valid input that a tool treats in a surprising way. Only the
// rendering sees such input.
type Pitfall string

// These are the pitfalls. Package lint describes them.
const (
	FluxWillFail       Pitfall = "flux-will-fail"
	MetadataDropped    Pitfall = "metadata-dropped"
	UnquotedNumber     Pitfall = "unquoted-number"
	DoubleDollar       Pitfall = "double-dollar"
	IgnoreListReplaced Pitfall = "ignore-list-replaced"
	ComponentNamespace Pitfall = "component-namespace"
	UpgradeHook        Pitfall = "upgrade-only-hook"
	NotChecked         Pitfall = "not-checked"
)

// Warningf returns the warning for one occurrence.
func (p Pitfall) Warningf(at Origin, format string, args ...any) Warning {
	at.Unit = "" // several units can render one file, and its warning is shown once
	return Warning{Pitfall: p, Origin: at, Message: fmt.Sprintf(format, args...)}
}
