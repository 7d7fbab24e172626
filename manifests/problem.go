package manifests

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
)

// Problem is something in a repository that users should know or must correct. A rendering returns its warnings as
// values, and what stops it as the error *Problem or Problems.
type Problem struct {
	// Rule is the ID of the rule of lint that describes the problem. For an error, empty means an invalid manifest.
	Rule string `json:"rule,omitempty"`
	// Severity is empty for that of the rule.
	Severity Severity `json:"severity,omitempty"`
	// Object is the object with the problem. It is zero if the problem is in a file.
	Object ID `json:"object,omitzero"`
	// Origin is empty if the message names the place, or several places.
	Origin `json:"origin,omitzero"`
	// Subject is the cause of the problem, for example the missing object.
	Subject string `json:"subject,omitempty"`
	Message string `json:"message"`
	// Fix replaces the advice of the rule, unless it is empty.
	Fix string `json:"fix,omitempty"`
	// Missing is what Object needs and does not get, if that is the problem.
	Missing ID `json:"-"`
	// Hides is true if the problem kept a whole path from being rendered, so that objects seem to be missing.
	Hides bool `json:"-"`
	// InComponents is true if the problem is in a list of components, which can change every object of their kustomization.
	InComponents bool `json:"-"`
	// Err is the cause, if callers can handle it; otherwise nil.
	Err error `json:"-"`
}

// These are the rules of lint for problems that other packages find. Package lint describes them.
const (
	FluxWillFail       = "flux-will-fail"
	LateDecryption     = "late-decryption"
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
	InvalidObject      = "invalid-object"
	UnknownField       = "unknown-field"
	OrderFault         = "order-fault"
	OrderDeadlock      = "order-deadlock"
)

// Problemf returns a problem at a place in the repository. rule may be empty for an error.
func Problemf(rule string, at Origin, format string, args ...any) Problem {
	at.Unit = "" // several units can render one file, and its problem is shown once
	return Problem{Rule: rule, Origin: at, Message: fmt.Sprintf(format, args...)}
}

// ProblemAt returns an error as a problem at a place. If the error names that place, too, it is not repeated.
func ProblemAt(rule string, at Origin, err error) Problem {
	message := strings.TrimPrefix(err.Error(), at.String()+": ")
	p := Problemf(rule, at, "%s", strings.Replace(message, " ("+at.String()+"): ", ": ", 1))
	p.Err = err
	return p
}

// FindProblem returns the first problem in the chain of an error for which matches is true; nil if there is none.
func FindProblem(err error, matches func(*Problem) bool) *Problem {
	p, found := errors.AsType[*Problem](err)
	if !found || matches(p) {
		return p
	}
	return FindProblem(p.Err, matches)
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
func (p *Problem) Error() string {
	if p.File == "" {
		return p.Message
	}
	return p.Origin.String() + ": " + p.Message
}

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
	p.Subject = scrub(p.Subject)
	p.Message = scrub(p.Message)
	return p
}

// Problems are all that stop a step, as one error.
type Problems []Problem

// Error lists the first problems, one per line, and the number of the others.
func (all Problems) Error() string {
	if len(all) == 1 {
		return all[0].Error()
	}
	const most = 20
	var lines []string
	for _, p := range all {
		lines = append(lines, strings.ReplaceAll(p.Error(), "\n", "\n  "))
	}
	title := "problems in the manifests"
	if !slices.ContainsFunc(all, func(p Problem) bool { return p.Rule != MissingDefinition }) {
		title = "CRDs are missing"
	}
	return fmt.Sprintf("%d %s:\n- %s", len(all), title, strings.Join(text.First(lines, most), "\n- "))
}

// Err returns the problems as an error; nil if there are none.
func (all Problems) Err() error {
	if len(all) == 0 {
		return nil
	}
	return all
}

// Has reports whether one of the problems has a rule.
func (all Problems) Has(rule string) bool {
	return slices.ContainsFunc(all, func(p Problem) bool { return p.Rule == rule })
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

// Severity is how certain it is that a new cluster fails.
type Severity string

const (
	// Error means that a new cluster does not start correctly.
	Error Severity = "error"
	// Warning means that a new cluster may not start correctly.
	Warning Severity = "warning"
	// Note means that a new cluster starts, but differs from what the repository suggests.
	Note Severity = "note"
)

var weight = map[Severity]int{Note: 1, Warning: 2, Error: 3}

// ParseSeverity parses the name of a severity.
func ParseSeverity(text string) (Severity, error) {
	if s := Severity(text); weight[s] > 0 {
		return s, nil
	}
	return "", fmt.Errorf("unknown severity %q; use error, warning or note", text)
}

// Compare orders severities from Note to Error.
func (s Severity) Compare(other Severity) int { return weight[s] - weight[other] }

// AtLeast reports whether s is as severe as other, or more severe.
func (s Severity) AtLeast(other Severity) bool { return s.Compare(other) >= 0 }

// Lowered returns the next lower severity.
func (s Severity) Lowered() Severity {
	if s == Error {
		return Warning
	}
	return Note
}
