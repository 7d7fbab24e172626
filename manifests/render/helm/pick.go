package helm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/refloat-dev/refloat/internal/text"
)

// pick selects a version like Helm and Flux: the exact string, else the highest version in the
// range. Prereleases count only if the range includes them. It ignores versions that are not
// semantic versions. The second result is false if no version matches.
func pick(versions []string, want string) (string, bool, error) {
	if want != "" && slices.Contains(versions, want) {
		return want, true, nil
	}
	want = cmp.Or(want, "*")
	inRange, err := semver.NewConstraint(want)
	if err != nil {
		return "", false, invalidf("%q is neither a version nor a version range", printable(want))
	}
	chosen := highest(versions, inRange)
	return chosen, chosen != "", nil
}

// highest returns the first of the highest versions in a range; empty if there is none.
func highest(versions []string, inRange *semver.Constraints) (chosen string) {
	var best *semver.Version
	for _, text := range versions {
		v, err := semver.NewVersion(text)
		if err != nil || !inRange.Check(v) {
			continue
		}
		if best == nil || v.GreaterThan(best) {
			best, chosen = v, text
		}
	}
	return chosen
}

// shownNear limits how many versions a message suggests.
const shownNear = 5

// nearVersions returns the highest versions for a message. The second result is true if there are
// only prereleases.
func nearVersions(versions []string) ([]string, bool) {
	var parsed []*semver.Version
	released := false
	for _, text := range versions {
		if v, err := semver.NewVersion(text); err == nil {
			parsed = append(parsed, v)
			released = released || v.Prerelease() == ""
		}
	}
	slices.SortFunc(parsed, func(a, b *semver.Version) int { return b.Compare(a) })
	near := make([]string, 0, shownNear)
	for _, v := range parsed[:min(shownNear, len(parsed))] {
		near = append(near, printable(v.Original()))
	}
	return near, len(parsed) > 0 && !released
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
	if version == "" {
		return true
	}
	_, err := semver.NewConstraint(version)
	return err == nil
}
