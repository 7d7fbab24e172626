// Package consent decides whether a deletion is wanted: by the request, by approvers, and by holds and budgets. It is pure.
// Functions with an Observation return a decision, or nil to continue. Functions that start with Judge return a Fault,
// and those with Record change a status.
//
// Statement words what a user agrees to (design rule 23). The prompt of a command, refloat run approve, refloat why,
// the web page and the notifications all show the same one.
package consent

import (
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Gate returns what a run does instead of deleting its cluster; nil if it may continue.
type Gate func(recovery.Observation) *recovery.Decision

// refusals are the gates that fail a run. Those that let it wait are in package teardown.
var refusals = []Gate{
	unexpected,       // The request does not name this Cluster.
	rejected,         // An approver rejected it.
	calledOff,        // The outage that caused the run is over.
	withdrawn,        // Its approval was deleted or has expired.
	demanded,         // An administrator now requires an approval that the run did not ask for.
	unprovenOverride, // It ignores a protection, and admission did not check the user's right to do so.
	standsIn,         // The cluster is active for another plan.
	held,             // A Hold protects the cluster.
}

// HeldBack fails a run if a hold or another rule protects its cluster, or if it is no longer wanted,
// until something is deleted or a fence begins.
func HeldBack(o recovery.Observation) *recovery.Decision {
	if recovery.CleaningUp(o.Run) || Leaves(o.Run) { // what began is completed
		return nil
	}
	for _, rule := range refusals {
		if d := rule(o); d != nil {
			return d
		}
	}
	return nil
}

// notDeleted says for the message of a refusal what has happened to the cluster.
func notDeleted(run *v1beta1.RecoveryRun) string {
	if recovery.DrainInterrupted(run) {
		return fmt.Sprintf("Cluster %s was not deleted, but its drain had begun and may have released load balancers and volumes",
			run.Status.Previous.Name)
	}
	return "nothing was deleted"
}
