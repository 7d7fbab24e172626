package report

import (
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Ending classifies failed runs that do not show whether, or how fast, the cluster can be
// recovered. It is empty for all other runs.
type Ending string

const (
	// EndingInterrupted means that a user, a policy or another run stopped the run.
	EndingInterrupted Ending = "Interrupted"
	// EndingRefused means that a protection did not let the run start.
	EndingRefused Ending = "Refused"
)

var (
	interruptions = []string{
		v1beta1.ReasonInterrupted, v1beta1.ReasonCancelled,
		v1beta1.ReasonOutageOver, v1beta1.ReasonLivesAgain,
	}
	refusals = []string{
		v1beta1.ReasonTeardownForbidden, v1beta1.ReasonHeld, v1beta1.ReasonWouldLose, v1beta1.ReasonLossUnknown,
		v1beta1.ReasonLeftoverCollides, v1beta1.ReasonBudgetExceeded, v1beta1.ReasonBudgetInvalid,
		v1beta1.ReasonNotStarted, v1beta1.ReasonRequestRefused, v1beta1.ReasonDrillRefused,
		v1beta1.ReasonNotActive, v1beta1.ReasonActiveConflict,
		v1beta1.ReasonForeignCluster, v1beta1.ReasonClusterExists, v1beta1.ReasonClassInUse, v1beta1.ReasonObjectInUse,
		v1beta1.ReasonNotOwned,
		v1beta1.ReasonDuplicateRun, v1beta1.ReasonOvertaken, v1beta1.ReasonJustRebuilt, v1beta1.ReasonAfterNotMet,
	}
)

// EndingOf returns the ending for a failed phase and its reason.
func EndingOf(failed v1beta1.Phase, reason string) Ending {
	switch {
	case slices.Contains(interruptions, reason):
		return EndingInterrupted
	case slices.Contains(refusals, reason), failed == v1beta1.PhaseApproval:
		return EndingRefused
	}
	return ""
}
