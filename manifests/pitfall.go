package manifests

import (
	"fmt"
	"regexp"
	"strconv"
)

// Pitfall is a lint rule about valid input that a tool treats in a surprising way. Only the
// rendering sees such input. It reports it as a warning that ends with the name of the rule.
type Pitfall string

// These are the pitfalls. Package lint describes them.
const (
	FluxWillFail       Pitfall = "flux-will-fail"
	MetadataDropped    Pitfall = "metadata-dropped"
	UnquotedNumber     Pitfall = "unquoted-number"
	DoubleDollar       Pitfall = "double-dollar"
	IgnoreListReplaced Pitfall = "ignore-list-replaced"
	ComponentNamespace Pitfall = "component-namespace"
	DeprecatedField    Pitfall = "deprecated-kustomize-field"
	NotChecked         Pitfall = "not-checked"
)

// Warningf returns the warning for one occurrence.
func (p Pitfall) Warningf(at Origin, format string, args ...any) string {
	return fmt.Sprintf("%s: %s [%s]", at, fmt.Sprintf(format, args...), p)
}

var pitfallWarning = regexp.MustCompile(`^(.+?)(?::(\d+))?: (.+) \[([a-z-]+)\]$`)

// PitfallOf reverses Warningf. The pitfall is empty for other warnings.
func PitfallOf(warning string) (p Pitfall, at Origin, message string) {
	m := pitfallWarning.FindStringSubmatch(warning)
	if m == nil {
		return "", at, warning
	}
	line, _ := strconv.Atoi(m[2]) // 0 if there is none
	return Pitfall(m[4]), Origin{File: m[1], Line: line}, m[3]
}
