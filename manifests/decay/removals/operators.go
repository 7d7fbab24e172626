package removals

import (
	_ "embed"
	"regexp"
	"strings"
	"sync"

	"github.com/Masterminds/semver/v3"
)

// Dropped is an apiVersion that an operator no longer serves, or a kind whose new objects it refuses.
type Dropped struct {
	// APIVersion is KIND.GROUP for a kind. The CRD of such a kind does not show that it is refused.
	APIVersion string
	// Pin is the way in which manifests choose the version of the operator, as TYPE:NAME. The types
	// are chart, image, olm and kind.
	Pin string
	// Since is the first version without the apiVersion.
	Since string
	// Instead is the new apiVersion. Unless is a value of the chart that keeps the old one, or empty.
	Instead, Unless string
	Source          string
}

//go:embed operators.tsv
var operatorTable string

var operators = sync.OnceValue(func() map[string][]Dropped {
	out := map[string][]Dropped{}
	for _, f := range records(operatorTable) {
		for _, old := range strings.Fields(f[0]) {
			for _, pin := range strings.Fields(f[1]) {
				out[old] = append(out[old], Dropped{APIVersion: old, Pin: pin, Since: f[2], Instead: f[3], Unless: f[4], Source: f[5]})
			}
		}
	}
	return out
})

// OfOperators returns the rows for an apiVersion or for KIND.GROUP, one for each way to pin its operator.
func OfOperators(apiVersion string) []Dropped { return operators()[apiVersion] }

// Verdict says whether a pinned operator serves an apiVersion.
type Verdict int

// The verdicts, from the best to the worst.
const (
	// Served also stands for a version that cannot be read.
	Served Verdict = iota
	// MayBeGone is for a range with versions of both sorts.
	MayBeGone
	Gone
)

// lowerBound matches the start of a version, or of a range that has nothing below it.
var lowerBound = regexp.MustCompile(`^(?:[~^=]|>=?)?\s*v?(\d+(?:\.\d+){0,2})(?:[^|]*)$`)

// Judge returns the verdict for a version or a range of versions. An empty one is the latest.
func (d Dropped) Judge(pinned string) Verdict {
	since, err := semver.NewVersion(d.Since)
	if err != nil {
		return Served
	}
	if pinned == "" || pinned == "latest" {
		return MayBeGone
	}
	if m := lowerBound.FindStringSubmatch(pinned); m != nil {
		if lowest, err := semver.NewVersion(m[1]); err == nil && !lowest.LessThan(since) {
			return Gone
		}
	}
	if allowed, err := semver.NewConstraint(pinned); err == nil && allowed.Check(since) {
		return MayBeGone
	}
	return Served
}
