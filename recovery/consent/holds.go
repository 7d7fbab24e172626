package consent

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi/owners"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/schedules"
)

// SayHold describes a hold and what it holds.
func SayHold(h *v1beta1.Hold, what string) string {
	until := ""
	if h.Spec.Until != nil {
		until = " until " + text.Timestamp(h.Spec.Until)
	}
	return fmt.Sprintf("Hold %s/%s %s%s: %s", h.Namespace, h.Name, what, until, text.Shorten(h.Spec.Reason, recovery.MaxWaiting))
}

// HeldInQueue returns the hold that keeps a run from starting; empty if none does.
func HeldInQueue(o recovery.Observation) string {
	for i := range o.Holds {
		if h := &o.Holds[i]; h.InForce(o.Now) && stopsAsAutomatic(h, o.Run) {
			return "the end of a hold: " + SayHold(h, "stops automatic runs")
		}
	}
	return ""
}

// HeldBy returns a Fault for a hold that protects the cluster; nil if there is none.
func HeldBy(o recovery.Observation, cluster string) *recovery.Fault {
	for i := range o.Holds {
		h := &o.Holds[i]
		if !binds(h, o) || overrides(o.Run, h) {
			continue
		}
		do := "Wait, delete the hold, or use --override holds"
		if h.Namespace != o.Run.Namespace {
			do = "Wait, or ask an administrator of namespace " + h.Namespace + " to delete the hold"
		}
		return recovery.Faultf(v1beta1.ReasonHeld, "%s; %s. %s", SayHold(h, "protects cluster "+cluster), notDeleted(o.Run), do)
	}
	return nil
}

// binds reports whether a hold of the run's plan is in force and applies to the run.
func binds(h *v1beta1.Hold, o recovery.Observation) bool {
	switch {
	case !h.InForce(o.Now):
		return false
	case h.Spec.Runs == v1beta1.HoldAutomatic: // a sleep does no more than the schedule could
		return stopsAsAutomatic(h, o.Run) || schedules.IsSleep(o.Run)
	case recovery.IntentOf(o.Run).Urgent:
		return StopsRecovery(h)
	}
	return schedules.HoldOf(h).Stops(o.Run)
}

// StopsRecovery reports whether a hold counts for failovers and outages. Those of snooze, wake and sleep do not, because
// a developer can create them.
func StopsRecovery(h *v1beta1.Hold) bool {
	hold := schedules.HoldOf(h)
	return !hold.Delays() && !hold.Sleep
}

// stopsAsAutomatic reports whether a hold is for automatic runs, and the run is one.
func stopsAsAutomatic(h *v1beta1.Hold, run *v1beta1.RecoveryRun) bool {
	// A tool may apply a run again that created the cluster after the backup, which would create a second one.
	reapplied := h.Labels[keys.LabelHeldByRestore] != "" && AppliedFromFile(run)
	return h.Spec.Runs == v1beta1.HoldAutomatic && (recovery.IntentOf(run).Automated() || reapplied)
}

// AppliedFromFile reports whether a tool wrote the run that creates objects again if they are missing.
func AppliedFromFile(run *v1beta1.RecoveryRun) bool {
	if owners.Of(run) != (owners.Ref{}) || owners.Manager(run) != "" {
		return true
	}
	if run.Annotations["meta.helm.sh/release-name"] != "" || run.Annotations[corev1.LastAppliedConfigAnnotation] != "" {
		return true
	}
	return slices.ContainsFunc(run.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		return e.Operation == metav1.ManagedFieldsOperationApply && e.Subresource == ""
	})
}

// overrides reports whether the run ignores a hold. The API server checked the right to do so only
// in the namespace of the run, so holds of the controller's namespace still count.
func overrides(run *v1beta1.RecoveryRun, h *v1beta1.Hold) bool {
	return run.Spec.Ignores(v1beta1.OverrideHolds) && h.Namespace == run.Namespace
}

// held fails a run if a hold protects its cluster. A hold does not protect a cluster that a user
// declared dead and that does not answer.
func held(o recovery.Observation) *recovery.Decision {
	intent := recovery.IntentOf(o.Run)
	if f := o.Run.Status.Failover; f != nil && !f.FromAlive && intent.Dead() && intent.By == recovery.ByUser {
		return nil
	}
	if fault := HeldBy(o, recovery.OutgoingSide(o.Run).Cluster); fault != nil {
		return new(recovery.Failed(o, fault))
	}
	return nil
}

// standsIn fails a run that would delete a cluster that is active in place of another plan's.
func standsIn(o recovery.Observation) *recovery.Decision {
	if !o.ActiveForAnother || o.Run.Spec.Ignores(v1beta1.OverrideHolds) {
		return nil
	}
	return new(recovery.Failedf(o, v1beta1.ReasonActiveConflict,
		"cluster %s is active for another plan, or a failover to it is unfinished; %s. "+
			"Fail back that plan when its own cluster can serve users again, or use --override holds",
		recovery.OutgoingSide(o.Run).Cluster, notDeleted(o.Run)))
}

// maxOverridden limits how many holds a run's record names.
const maxOverridden = 16

// Overridden returns the active holds that the run ignores, for its record.
func Overridden(o recovery.Observation) []*v1beta1.Hold {
	if recovery.CleaningUp(o.Run) {
		return nil
	}
	var found []*v1beta1.Hold
	for i := range o.Holds {
		if h := &o.Holds[i]; binds(h, o) && overrides(o.Run, h) && len(found) < maxOverridden {
			found = append(found, h)
		}
	}
	return found
}
