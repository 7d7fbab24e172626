// Package states has the words for the states of clusters and runs. Commands, the page and notifications use these
// and no others. docs/reference/states.md shows the table to users.
package states

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// State is the state of a cluster or of a run in one word.
type State string

// The states of a cluster.
const (
	Up State = "Up"
	// Down means that the cluster does not exist, and that this is not an outage.
	Down State = "Down"
	// Starting means that a run creates the cluster or applies its workloads.
	Starting State = "Starting"
	// Stopping means that the cluster is being drained or deleted.
	Stopping State = "Stopping"
	// Replaced means that the cluster does not work, and that another one has taken over.
	Replaced State = "Replaced"
	Unknown  State = "Unknown"
	// Unhealthy means that the cluster exists, but is not available or its rebuild failed.
	Unhealthy State = "Unhealthy"
	// Outage means that a failover policy has confirmed that the cluster does not serve its users.
	Outage State = "Outage"
)

// The states of a run.
const (
	Queued  State = "Queued"
	Running State = "Running"
	Waiting State = "Waiting"
	// CleaningUp means that a drill has failed, and its copy still exists.
	CleaningUp State = "CleaningUp"
	Succeeded  State = "Succeeded"
	// Missed means that a drill recovered the cluster, but missed an objective.
	Missed State = "Missed"
	// Interrupted means that a user, a policy or another run stopped the run.
	Interrupted State = "Interrupted"
	// Refused means that a protection did not let the run start.
	Refused State = "Refused"
	Failed  State = "Failed"
)

// Level is how much attention a state needs.
type Level string

// The levels. Only Bad is shown in red.
const (
	Normal  Level = "normal"
	Warning Level = "warning"
	Bad     Level = "bad"
)

var levels = map[State]Level{
	Up:        Normal,
	Down:      Normal,
	Starting:  Normal,
	Stopping:  Normal,
	Replaced:  Normal,
	Unknown:   Warning,
	Unhealthy: Bad,
	Outage:    Bad,

	Queued:      Normal,
	Running:     Normal,
	Waiting:     Normal,
	Succeeded:   Normal,
	Missed:      Warning,
	Interrupted: Warning,
	Refused:     Warning,
	CleaningUp:  Bad,
	Failed:      Bad,
}

// Level returns the level of a state; empty for a word that is not a state.
func (s State) Level() Level { return levels[s] }

// Verb returns the result of a run for a sentence such as "the teardown was refused".
func (s State) Verb() string {
	word := strings.ToLower(string(s))
	switch s {
	case Interrupted, Refused:
		return "was " + word
	case Missed:
		return word + " its objective"
	}
	return word
}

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

// OfFailure returns the state of a run that has stopped in a phase for a reason: Interrupted, Refused or Failed.
// Only Failed says something about whether the cluster can be recovered.
func OfFailure(phase v1beta1.Phase, reason string) State {
	switch {
	case slices.Contains(interruptions, reason):
		return Interrupted
	case slices.Contains(refusals, reason), phase == v1beta1.PhaseApproval:
		return Refused
	}
	return Failed
}
