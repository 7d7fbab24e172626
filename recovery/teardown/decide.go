// Package teardown decides how a run deletes a cluster: what would be lost, the last checks, the GitOps objects that
// would recreate it, the drain, the deletion, and what is left. It is pure. Package destroyer carries the decisions out.
package teardown

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/hub"
)

const (
	// JobRecheck repeats the last checks of the preflight after a wait.
	JobRecheck recovery.Job = "Recheck"
	// JobSurvey lists the external resources of a cluster before its deletion.
	JobSurvey recovery.Job = "Survey"
	// JobBackup takes the last backup, between the survey and the drain.
	JobBackup recovery.Job = "Backup"
	// JobDrain releases the external resources.
	JobDrain recovery.Job = "Drain"
)

// DeleteCluster deletes one cluster and waits until nothing of it is left.
func DeleteCluster(o recovery.Observation, inc *v1beta1.Incarnation) recovery.Decision {
	if inc == nil {
		return recovery.Decision{Action: recovery.Advance, Message: "there was nothing to delete"}
	}
	cluster := o.Cluster
	if !cluster.Exists {
		return leftovers(o)
	}
	switch {
	case inc.UID == "" && cluster.Stamp.Run == o.Run.UID:
		return recovery.Decision{Action: recovery.PinTarget}
	case cluster.UID != inc.UID:
		return recovery.Failed(o, recovery.IdentityChanged(o, inc))
	}
	if d := drainFirst(o, inc); d != nil {
		return *d
	}
	switch {
	case o.Run.Status.Deletion.RequestedAt == nil:
		return CheckFirst(o, recovery.Decision{Action: recovery.RecordDelete})
	case cluster.DeletingSince.IsZero():
		return CheckFirst(o, recovery.Decision{Action: recovery.Delete})
	}
	reason, waiting := v1beta1.ReasonClusterDeleting, fmt.Sprintf("Cluster API to delete Cluster %s", inc.Name)
	if cluster.Paused {
		reason = v1beta1.ReasonClusterPaused
		waiting = fmt.Sprintf("Cluster %s to be unpaused; Cluster API does not delete it while it is paused", inc.Name)
	} else if b := cluster.Blocker; b != nil && b.AtWork {
		waiting += "; the provider deletes " + b.String()
	} else if b != nil {
		reason, waiting = cmp.Or(b.Reason, v1beta1.ReasonDeletionBlocked), waiting+"; blocked by "+b.String()
	}
	return recovery.Decision{Action: recovery.Wait, Reason: reason, Waiting: waiting, Again: 5 * recovery.LookAgain}
}

// lastChecks are the gates that let a run wait or act before a drain, a fence or a deletion.
var lastChecks = []consent.Gate{
	consent.WithSlots, // The run has a slot of every TeardownBudget.
	PreviewFirst,      // After a wait, the preflight was repeated.
	SuspendFirst,      // Flux or Argo CD does not recreate the cluster.
	hub.DetachFirst,   // The hubs of the plan leave the cluster alone.
}

// CheckFirst returns the decision to delete a cluster only if no gate refuses it, the manifests for the
// rebuild are in memory, and the last checks passed. The temporary cluster of a drill needs no check.
func CheckFirst(o recovery.Observation, destroy recovery.Decision) recovery.Decision {
	if recovery.CleaningUp(o.Run) {
		return destroy
	}
	if !recovery.DeletionRequested(o.Run) {
		if d := consent.HeldBack(o); d != nil {
			return *d
		}
	}
	return recovery.WithManifests(o, func() recovery.Decision {
		for _, first := range lastChecks {
			if d := first(o); d != nil {
				return *d
			}
		}
		return destroy
	})
}

// leftovers decides about the objects that remain after the Cluster is gone.
func leftovers(o recovery.Observation) recovery.Decision {
	if o.Cluster.Ledger != nil {
		return recovery.Decision{Action: recovery.RecordHeld}
	}
	var going, staying []string
	discard := false
	for _, item := range o.Cluster.Leftovers {
		switch {
		case item.InUse && recovery.FenceBegan(o.Run): // the fenced cluster is gone, and the failover does not wait for the rest
			staying = append(staying, item.Kind+" "+item.Name)
		case item.Goes():
			going = append(going, item.String())
		case item.Abandoned():
			discard = true
		default:
			staying = append(staying, item.Kind+" "+item.Name)
		}
	}
	slices.Sort(going)
	outside := drainMessage(o.Run.Status.Deletion.Drain)
	switch {
	case discard && o.Run.Status.Previous != nil && o.Run.Status.Deletion.RequestedAt == nil:
		return CheckFirst(o, recovery.Decision{Action: recovery.Discard})
	case discard:
		return recovery.Decision{Action: recovery.Discard}
	case len(going) > 0:
		return recovery.Decision{
			Action:  recovery.Wait,
			Reason:  leftoversReason(o.Cluster.Leftovers),
			Waiting: "leftovers to be deleted: " + recovery.Some(going),
			Again:   recovery.LookAgain,
		}
	case o.Cluster.AnswersAt != "":
		waiting := "the API server of the deleted Cluster to stop; it still answers at " + o.Cluster.AnswersAt
		return recovery.Decision{Action: recovery.Wait, Reason: v1beta1.ReasonLeftovers, Waiting: waiting, Again: recovery.LookAgain}
	case o.Cluster.Unlisted != "":
		message := "deleted, but objects that it owned may remain: " + o.Cluster.Unlisted
		return recovery.Decision{Action: recovery.Advance, Message: message + outside}
	case len(staying) > 0:
		// Nothing will ever delete these objects, because none of their owners is being deleted.
		// Refloat must not delete them either, because it did not create them.
		return recovery.Decision{
			Action:  recovery.Advance,
			Message: "deleted; kept, because they belong neither to the Cluster nor to Refloat: " + recovery.Some(staying) + outside,
		}
	}
	return recovery.Decision{Action: recovery.Advance, Message: deletedMessage(o.Run) + outside}
}

// leftoversReason returns why leftovers that should be deleted remain.
func leftoversReason(items []capi.Item) string {
	reason := v1beta1.ReasonLeftovers
	for _, item := range items {
		switch {
		case !item.Goes():
		case item.InUse:
			return v1beta1.ReasonClassInUse
		case len(item.Finalizers) > 0:
			reason = v1beta1.ReasonDeletionBlocked
		}
	}
	return reason
}
