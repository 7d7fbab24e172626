package manifests

import (
	"fmt"
	"slices"
	"strings"
)

// Problem is something in a repository that users should know or must correct. A rendering returns its warnings as
// values, and a problem that stops it as the error *Problem.
type Problem struct {
	// Rule is the ID of the rule of lint that describes the problem. For an error, empty means an invalid manifest.
	Rule string `json:"rule,omitempty"`
	// Origin is empty for a warning without a rule, which names its place in the message.
	Origin  `json:"origin,omitzero"`
	Message string `json:"message"`
	// Fix replaces the advice of the rule, unless it is empty.
	Fix string `json:"fix,omitempty"`
	// Hides is true if the problem kept a whole path from being rendered, so that objects seem to be missing.
	Hides bool `json:"-"`
	// Err is the cause, if callers can handle it; otherwise nil.
	Err error `json:"-"`
}

// These are the rules of lint for problems that only a rendering sees. Package lint describes them.
const (
	FluxWillFail       = "flux-will-fail"
	MetadataDropped    = "metadata-dropped"
	UnquotedNumber     = "unquoted-number"
	DoubleDollar       = "double-dollar"
	IgnoreListReplaced = "ignore-list-replaced"
	ComponentNamespace = "component-namespace"
	UpgradeHook        = "upgrade-only-hook"
	NotChecked         = "not-checked"
	DuplicateObject    = "duplicate-object"
	DependencyCycle    = "dependency-cycle"
	MissingDependency  = "missing-dependency"
	MissingDefinition  = "missing-definition"
)

// Problemf returns a problem at a place in the repository. rule may be empty for an error.
func Problemf(rule string, at Origin, format string, args ...any) Problem {
	at.Unit = "" // several units can render one file, and its problem is shown once
	return Problem{Rule: rule, Origin: at, Message: fmt.Sprintf(format, args...)}
}

// Warningf returns a warning for which lint has no rule.
func Warningf(format string, args ...any) Problem {
	return Problem{Message: fmt.Sprintf(format, args...)}
}

// Warnings is like Warningf for finished messages.
func Warnings(messages ...string) (all []Problem) {
	for _, message := range messages {
		all = append(all, Problem{Message: message})
	}
	return all
}

// Error returns the place and the message.
func (p *Problem) Error() string { return p.Origin.String() + ": " + p.Message }

// Unwrap returns Err.
func (p *Problem) Unwrap() error { return p.Err }

// String returns the line that users read for a warning.
func (p Problem) String() string {
	if p.Rule == "" {
		return p.Message
	}
	return fmt.Sprintf("%s: %s [%s]", p.Origin, p.Message, p.Rule)
}

// Unchecked reports whether the problem is that a part of the repository was skipped.
func (p Problem) Unchecked() bool { return p.Rule == NotChecked }

// Scrubbed returns the problem after scrub has masked the secrets in its texts.
func (p Problem) Scrubbed(scrub func(string) string) Problem {
	p.File = scrub(p.File)
	p.Message = scrub(p.Message)
	return p
}

// Lines returns warnings or other items as users read them.
func Lines[T fmt.Stringer](items []T) (lines []string) {
	for _, item := range items {
		lines = append(lines, item.String())
	}
	return lines
}

// SortedWarnings returns the warnings in the order of their lines, each once.
func SortedWarnings(warnings []Problem) []Problem {
	byLine := func(a, b Problem) int { return strings.Compare(a.String(), b.String()) }
	return slices.Compact(slices.SortedFunc(slices.Values(warnings), byLine))
}
