// Package retired knows images, chart repositories and API versions that are gone or about to
// go. It reads a table and uses no network.
package retired

import (
	"fmt"
	"time"
)

// Kind is the kind of thing that a row describes.
type Kind string

// The kinds of rows.
const (
	Image    Kind = "image"
	HelmRepo Kind = "helm-repo"
	OCIChart Kind = "oci-chart"
	// API is an API version, such as example.com/v1beta1.
	API Kind = "api"
)

// Status is what happened to a source.
type Status string

const (
	// Gone means that the source is no longer served.
	Gone Status = "gone"
	// Partial means that some of the things that match are gone.
	Partial Status = "partial"
	// Announced means that the publisher named a date, and no report confirms that the source is gone.
	Announced Status = "announced"
	// Frozen means that the source is served but gets no updates.
	Frozen Status = "frozen"
	// Moved means that the source has a new address, and the old one may still work.
	Moved Status = "moved"
	// Login means that the source requires credentials.
	Login Status = "login"
	// Served is an exception to a row with a shorter pattern.
	Served Status = "served"
)

// Row is an entry of the table.
type Row struct {
	Kind Kind
	// Pattern is a name or its beginning up to a slash. With a final *, it can end anywhere.
	Pattern string
	// Only limits the row to some tags, chart names or kinds. Each can contain *.
	Only   []string
	Status Status
	// Since is a day, a month or a year, such as 2026-12. It is empty if the date is unknown.
	Since string
	// Reason is a clause that says what a new download gets.
	Reason string
	// Replacement completes the sentence "Use ...". It is empty if none is known.
	Replacement string
	// Sources are the URLs of the reports.
	Sources []string

	// key is Pattern in the form of the lookups.
	key string
}

// Date returns the first day of Since, or zero.
func (r Row) Date() time.Time {
	for _, layout := range []string{time.DateOnly, "2006-01", "2006"} {
		if day, err := time.Parse(layout, r.Since); err == nil {
			return day
		}
	}
	return time.Time{}
}

// Summary describes the row in a sentence without a period, such as
// "gcr.io/kubebuilder/ has been gone since 2026-03-06: the registry does not find the images".
func (r Row) Summary() string {
	state, dated := "is "+string(r.Status), "has been "+string(r.Status)+" since "
	switch r.Status {
	case Partial:
		state, dated = "is partly gone", "has been partly gone since "
	case Announced:
		state, dated = "has an announced end", "has an announced end, "
	case Moved:
		state, dated = "has a new address", "has had a new address since "
	case Login:
		state, dated = "requires a login", "has required a login since "
	}
	if r.Since != "" {
		state = dated + r.Since
	}
	return fmt.Sprintf("%s %s: %s", r.Pattern, state, r.Reason)
}

// Advice returns a sentence that names the replacement.
func (r Row) Advice() string {
	if r.Replacement == "" {
		return "No replacement is known; use your own copy or remove it."
	}
	return "Use " + r.Replacement + "."
}
