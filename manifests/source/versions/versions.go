// Package versions picks the highest version in a range from the tags of a repository or the entries of an index.
package versions

import (
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
)

// Spelling describes which names count as versions. The zero value accepts 1.2.3 and v1.2.3-rc.1.
type Spelling struct {
	// Prefix comes before the version.
	Prefix string
	// Short accepts incomplete versions such as v1 or 1.2. They are off by default, because these
	// tags often move.
	Short bool
}

// String returns "" for the default, and otherwise a text to append to a range.
func (s Spelling) String() (text string) {
	if s.Prefix != "" {
		text = " after " + s.Prefix
	}
	if s.Short {
		text += " with short versions"
	}
	return text
}

// parse returns nil if a name is not a version.
func (s Spelling) parse(name string) *semver.Version {
	parse := semver.StrictNewVersion
	if s.Short {
		parse = semver.NewVersion
	}
	name, prefixed := strings.CutPrefix(name, s.Prefix)
	if v, err := parse(strings.TrimPrefix(name, "v")); prefixed && err == nil {
		return v
	}
	return nil
}

// Sorted returns the names that are versions, highest first. Those that differ only in build metadata keep their order.
func (s Spelling) Sorted(names []string) (sorted []string) {
	parsed := map[string]*semver.Version{}
	for _, name := range names {
		if parsed[name] = s.parse(name); parsed[name] != nil {
			sorted = append(sorted, name)
		}
	}
	slices.SortStableFunc(sorted, func(a, b string) int { return parsed[b].Compare(parsed[a]) })
	return sorted
}

// Range is a range such as 1.x. It includes prereleases only if it names one.
type Range struct {
	Spelling
	Text  string
	rules *semver.Constraints
}

// longest limits the length of a range, because regular expressions parse it.
const longest = 256

// Parse reads a range.
func Parse(text string, spelling Spelling) (*Range, error) {
	if len(text) > longest {
		return nil, fmt.Errorf("the version range is longer than %d characters", longest)
	}
	rules, err := semver.NewConstraint(text)
	if err != nil {
		return nil, fmt.Errorf("%q is not a version range: use one such as \"1.x\" or \">=1.2.0 <2.0.0\"", text)
	}
	return &Range{spelling, text, rules}, nil
}

// Holds reports whether a name is a version in the range.
func (r *Range) Holds(name string) bool {
	v := r.parse(name)
	return v != nil && r.rules.Check(v)
}

// Matching returns the names in the range, in the order of Sorted.
func (r *Range) Matching(names []string) []string {
	return slices.DeleteFunc(r.Sorted(names), func(name string) bool { return !r.Holds(name) })
}
