package report

import (
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/states"
)

// Ending classifies failed runs that do not show whether, or how fast, the cluster can be
// recovered. It is empty for all other runs.
type Ending = states.State

// The endings.
const (
	EndingInterrupted = states.Interrupted
	EndingRefused     = states.Refused
)

// EndingOf returns the ending for a failed phase and its reason.
func EndingOf(failed v1beta1.Phase, reason string) Ending {
	if state := states.OfFailure(failed, reason); state != states.Failed {
		return state
	}
	return ""
}
