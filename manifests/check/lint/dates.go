package lint

import (
	"cmp"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/manifests"
)

// Expiry is a date at which something that the manifests need stops working.
type Expiry struct {
	Rule string `json:"rule"`
	// Severity is that of the finding after the date.
	Severity Severity `json:"severity"`
	// Subject names the thing, for example "certificate in Secret web/tls". It contains no secret.
	Subject string           `json:"subject"`
	At      time.Time        `json:"at"`
	Origin  manifests.Origin `json:"origin,omitzero"`
}

// byDate sorts the expiries and keeps one for each date and subject.
func byDate(all []Expiry) []Expiry {
	compare := func(a, b Expiry) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Subject, b.Subject)) }
	slices.SortStableFunc(all, compare)
	return slices.CompactFunc(all, func(a, b Expiry) bool { return compare(a, b) == 0 })
}
