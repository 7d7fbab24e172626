package decide

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// whenCancelled ends a run that a user cancelled. It does not interrupt a verified run, nor a drill
// that deletes its cluster.
func whenCancelled(o recovery.Observation) *recovery.Decision {
	run := o.Run
	if run.Spec.Cancel == nil || !Cancellable(run) {
		return nil
	}
	return failCancelled(o, "the run was cancelled: "+text.Shorten(run.Spec.Cancel.Reason, recovery.MaxWaiting))
}

// whenMarked cancels a run that would delete the evidence of an attack, or apply the attacker's commit. Unlike a
// user, it also keeps a verified cluster from getting the traffic or its hubs.
func whenMarked(o recovery.Observation) *recovery.Decision {
	current := recovery.Current(o.Run)
	exposes := current != nil && (current.Name == v1beta1.PhaseSwitch || current.Name == v1beta1.PhaseRegister)
	if o.Marked == "" || current == nil || !Cancellable(o.Run) && (!exposes || o.Run.Status.Failure != nil) {
		return nil
	}
	return failCancelled(o, "the run was cancelled, because plan "+o.Marked+" was marked as compromised after it started")
}

// failCancelled fails a run, and says what it leaves behind.
func failCancelled(o recovery.Observation, why string) *recovery.Decision {
	run, fault := o.Run, recovery.Faultf(v1beta1.ReasonCancelled, "%s", why)
	if recovery.DeletionRequested(run) {
		fault.Message += "; " + describePrevious(o, run.Status.Previous)
	}
	if recovery.FenceBegan(run) && recovery.Entered(run, v1beta1.PhaseRegister) == nil {
		fault.Message += "; " + recovery.LeftOpen(run)
	}
	return new(recovery.Failed(o, fault))
}

// Cancellable reports whether a cancellation ends the run: it has no result yet, and is not
// deleting its own cluster.
func Cancellable(run *v1beta1.RecoveryRun) bool {
	recovered := run.Status.RecoveredAt
	if recovery.Rehearses(run) { // no user waits for its switch
		recovered = recovery.RecoveredAt(run)
	}
	return run.Status.Failure == nil && recovered == nil && !recovery.CleaningUp(run)
}

// describePrevious says what happened to the previous cluster. The new one may have the same name.
func describePrevious(o recovery.Observation, previous *v1beta1.Incarnation) string {
	torn := recovery.Entered(o.Run, v1beta1.PhaseTeardown)
	switch {
	case torn != nil && torn.FinishedAt != nil || meta.IsStatusConditionTrue(o.Run.Status.Conditions, v1beta1.ConditionFenced):
		return "the old Cluster " + previous.Name + " was deleted"
	case o.Cluster.Silent != "":
		return fmt.Sprintf("it is unknown whether Cluster %s is being deleted: %s", previous.Name, o.Cluster.Silent)
	}
	return "the deletion of Cluster " + previous.Name + " has begun and continues"
}
