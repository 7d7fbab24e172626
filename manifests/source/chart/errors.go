package chart

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
)

// ErrLimit is wrapped if a chart, an index or a rendering exceeds a limit.
var ErrLimit = errors.New("limit exceeded")

// noun names the kind of repository in messages; "" for a chart repository.
type noun string

// artifacts is a registry with artifacts that are not charts.
const artifacts noun = "registry"

func (n noun) String() string { return cmp.Or(string(n), "chart repository") }

// InvalidError means that the request or the chart is invalid. A retry does not help.
type InvalidError struct {
	Message string
}

func (e *InvalidError) Error() string { return e.Message }

// Invalidf returns an *InvalidError.
func Invalidf(format string, args ...any) error {
	return &InvalidError{Message: fmt.Sprintf(format, args...)}
}

// NotFoundError means that a repository does not have the chart or the version.
type NotFoundError struct {
	Repository, Name, Version string
	// Near lists similar names. If the name exists, it lists versions.
	Near []string
	// Prerelease is true if there are only prereleases.
	Prerelease bool

	what noun
}

func (e *NotFoundError) Error() string {
	what, next := "no chart "+e.Name, "check its name and version"
	switch {
	case e.what == artifacts:
		what, next = fmt.Sprintf("no artifact %q", e.Version), "check the address and the reference"
		if e.Version == "" {
			what = "no artifact at this address, or the credentials cannot read it"
		}
	case e.Version != "":
		what = fmt.Sprintf("no version of chart %s that matches %q", e.Name, e.Version)
	}
	switch {
	case e.Prerelease:
		next = fmt.Sprintf("there are only prereleases (%s): to allow them, end the range with -0", strings.Join(e.Near, ", "))
	case len(e.Near) > 0:
		next = "there is " + strings.Join(e.Near, ", ")
	}
	return fmt.Sprintf("%s %s has %s: %s", e.what, e.Repository, what, next)
}

// DigestError means that a download does not have the pinned or announced digest.
type DigestError struct {
	Repository, Name, Version string
	Want, Got                 string
}

func (e *DigestError) Error() string {
	return fmt.Sprintf("chart %s %s of %s has the digest %s, not %s: it was replaced under the same version, or damaged during the download; "+
		"if the change is expected, pin the new digest", e.Name, e.Version, e.Repository, e.Got, e.Want)
}

// clean removes secrets, also in URL-encoded form, and control characters from a text.
func (r *address) clean(text string) string {
	return printable(r.secrets.Mask(text))
}

// printable removes control characters from untrusted text and limits its length.
func printable(s string) string { return text.Printable(s, 1000) }
