package report

import (
	"slices"

	"github.com/refloat-dev/refloat/api/v1alpha1"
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
		v1alpha1.ReasonInterrupted, v1alpha1.ReasonCancelled, v1alpha1.ReasonRunDeleted,
		v1alpha1.ReasonOutageOver, v1alpha1.ReasonLivesAgain, v1alpha1.ReasonWithdrawn,
	}
	refusals = []string{
		v1alpha1.ReasonTeardownForbidden, v1alpha1.ReasonHeld, v1alpha1.ReasonWouldLose, v1alpha1.ReasonLossUnknown,
		v1alpha1.ReasonLeftoverCollides, v1alpha1.ReasonBudgetExceeded, v1alpha1.ReasonBudgetInvalid, v1alpha1.ReasonBudgetUnknown,
		v1alpha1.ReasonNotStarted, v1alpha1.ReasonPlanChanged, v1alpha1.ReasonNameTaken, v1alpha1.ReasonDrillRefused,
		v1alpha1.ReasonCannotRetry, v1alpha1.ReasonNotActive, v1alpha1.ReasonAlreadyActive, v1alpha1.ReasonTransitionOpen,
		v1alpha1.ReasonForeignCluster, v1alpha1.ReasonClusterExists, v1alpha1.ReasonClassInUse, v1alpha1.ReasonObjectInUse,
		v1alpha1.ReasonNotOwned,
		v1alpha1.ReasonDuplicateRun, v1alpha1.ReasonOvertaken, v1alpha1.ReasonJustRebuilt, v1alpha1.ReasonAfterCycle, v1alpha1.ReasonAfterNotMet,
	}
)

// EndingOf returns the ending for a failed phase and its reason.
func EndingOf(failed v1alpha1.Phase, reason string) Ending {
	switch {
	case slices.Contains(interruptions, reason):
		return EndingInterrupted
	case slices.Contains(refusals, reason), failed == v1alpha1.PhaseApproval:
		return EndingRefused
	}
	return ""
}
