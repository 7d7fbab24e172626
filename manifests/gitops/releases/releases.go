// Package releases knows how the releases of Flux and Argo CD differ in what they render.
package releases

import "github.com/Masterminds/semver/v3"

// Change is a behavior that a tool has from one release on. Its value is that release, such as 2.9.0.
type Change string

// Version is a release of one tool. Empty and unknown versions count as the newest.
type Version string

// Has reports whether the release has a behavior. A prerelease counts as its release.
func (v Version) Has(c Change) bool {
	got, err := semver.NewVersion(string(v))
	return err != nil || !semver.New(got.Major(), got.Minor(), got.Patch(), "", "").LessThan(semver.MustParse(string(c)))
}
