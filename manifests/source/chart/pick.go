package chart

import (
	"cmp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/source/versions"
)

// pick selects a version like Helm and Flux: the exact string, else the highest version in the
// range. Prereleases count only if the range includes them. It ignores versions that are not
// semantic versions. It returns "" if no version matches.
func pick(names []string, want string) (string, error) {
	if want != "" && slices.Contains(names, want) {
		return want, nil
	}
	return highest(names, cmp.Or(want, "*"), lenient)
}

// lenient is how Helm reads the versions of charts.
var lenient = versions.Spelling{Short: true}

// highest returns the first of the highest versions in a range; "" if there is none.
func highest(names []string, within string, spelling versions.Spelling) (string, error) {
	inRange, err := versions.Parse(within, spelling)
	if err != nil {
		return "", Invalidf("%v", err)
	}
	return cmp.Or(inRange.Matching(names)...), nil
}

// shownNear limits how many versions a message suggests.
const shownNear = 5

// nearVersions returns the highest versions for a message. The second result is true if there are
// only prereleases.
func nearVersions(names []string) ([]string, bool) {
	sorted := lenient.Sorted(names)
	release, _ := pick(sorted, "")
	return sorted[:min(shownNear, len(sorted))], len(sorted) > 0 && release == ""
}

// nearNames returns the names that are most similar to a missing name.
func nearNames(names []string, name string) (near []string) {
	const longest = 250 // the comparison takes longer with each character
	for _, n := range text.Near(text.Shorten(name, longest), names) {
		near = append(near, printable(n))
	}
	return near
}

// isExact reports whether the text is a single version and not a range or a tag.
func isExact(version string) bool {
	_, err := semver.StrictNewVersion(strings.TrimPrefix(version, "v"))
	return err == nil
}

// isRange reports whether the text is a version range; "" counts as one.
func isRange(version string) bool {
	_, err := semver.NewConstraint(cmp.Or(version, "*"))
	return err == nil
}
