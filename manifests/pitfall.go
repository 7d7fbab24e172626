package manifests

import (
	"fmt"
	"regexp"
)

// Pitfall is a lint rule about valid input that a tool treats in a surprising way. Only the
// rendering sees such input. It reports it as a warning in a fixed format, "file:line: text [rule]",
// because warnings pass as lines through child processes, caches and reports.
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
func (p Pitfall) Warningf(at Origin, format string, args ...any) string {
	return fmt.Sprintf("%s: %s [%s]", at, fmt.Sprintf(format, args...), p)
}

var pitfallWarning = regexp.MustCompile(`^(.+?): (.+) \[([a-z-]+)\]$`)

// PitfallOf reverses Warningf. The pitfall is empty for other warnings.
func PitfallOf(warning string) (p Pitfall, at Origin, message string) {
	m := pitfallWarning.FindStringSubmatch(warning)
	if m == nil {
		return "", at, warning
	}
	return Pitfall(m[3]), ParseOrigin(m[1]), m[2]
}
