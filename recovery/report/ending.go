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
	interruptions = []string{"Interrupted", "Cancelled", "RunDeleted", "OutageOver", "LivesAgain", "Withdrawn", "PutOff"}
	refusals      = []string{
		"TeardownForbidden", "Held", "WouldLose", "LossUnknown", "LeftoverCollides", "BudgetExceeded", "BudgetInvalid", "BudgetUnknown",
		"NotStarted", "PlanChanged", "NameTaken", "DrillRefused", "CannotRetry", "NotActive", "AlreadyActive", "TransitionOpen", "ForeignCluster", "ClusterExists", "ClassInUse", "ObjectInUse", "NotOwned", "DrainInterrupted",
		"DuplicateRun", "Overtaken", "JustRebuilt",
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
