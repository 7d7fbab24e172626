// Package history stores what remains of runs: their reports, and the requests and results in the status of
// their plan. It deletes runs beyond the plan's limit.
package history

import (
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/point"
)

// Store reads and writes the history of plans.
type Store struct {
	*access.Access
	// Points is nil without a store for recovery points and reports.
	Points *point.Library
}
