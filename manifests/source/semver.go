package source

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
)

// maxRangeBytes limits the length of a version range, because regular expressions parse it.
const maxRangeBytes = 256

// versionRange selects tags by their version.
type versionRange struct {
	text  string
	rules *semver.Constraints
	tags  Tags
}

// Tags describes the tags that a version range selects from.
type Tags struct {
	// Prefix comes before the version.
	Prefix string
	// Short accepts incomplete versions such as v1 or 1.2. They are off by default, because these
	// tags often move.
	Short bool
}

// String returns "" for the default, and otherwise a text to append to the range.
func (t Tags) String() (text string) {
	if t.Prefix != "" {
		text = " after " + t.Prefix
	}
	if t.Short {
		text += " with short versions"
	}
	return text
}

func parseRange(text string) (*versionRange, error) {
	if len(text) > maxRangeBytes {
		return nil, fmt.Errorf("the version range is longer than %d characters", maxRangeBytes)
	}
	rules, err := semver.NewConstraint(text)
	if err != nil {
		return nil, fmt.Errorf("version range %q is not valid: use one such as \"1.x\" or \">=1.2.0 <2.0.0\"", text)
	}
	return &versionRange{text: text, rules: rules}, nil
}

// versionOf parses a tag such as 1.2.3 or v1.2.3-rc.1.
func (r *versionRange) versionOf(tag string) (*semver.Version, bool) {
	parse := semver.StrictNewVersion
	if r.tags.Short {
		parse = semver.NewVersion
	}
	tag, ok := strings.CutPrefix(tag, r.tags.Prefix)
	v, err := parse(strings.TrimPrefix(tag, "v"))
	return v, ok && err == nil
}

func (r *versionRange) holds(tag string) bool {
	v, ok := r.versionOf(tag)
	return ok && r.rules.Check(v)
}

// newest returns the reference with the highest version in the range, among those that suit
// accepts. Prereleases count only if the range names one.
func (r *versionRange) newest(url string, refs []string, suits func(ref string) bool) (string, error) {
	type candidate struct {
		ref     string
		version *semver.Version
	}
	var all []candidate
	for _, ref := range refs {
		tag, isTag := strings.CutPrefix(ref, "refs/tags/")
		if v, ok := r.versionOf(tag); isTag && ok {
			all = append(all, candidate{ref, v})
		}
	}
	// Versions that differ only in build metadata are sorted by name.
	slices.SortFunc(all, func(a, b candidate) int {
		return cmp.Or(b.version.Compare(a.version), strings.Compare(b.ref, a.ref))
	})
	for _, c := range all {
		if r.rules.Check(c.version) && suits(c.ref) {
			return c.ref, nil
		}
	}
	missing := &RefNotFoundError{URL: url, Ref: fmt.Sprintf("tag with a version in the range %q", r.text), versions: true}
	for _, c := range all[:min(5, len(all))] {
		missing.Near = append(missing.Near, strings.TrimPrefix(c.ref, "refs/tags/"))
	}
	return "", missing
}
