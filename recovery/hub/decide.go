package hub

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// DetachFirst detaches the cluster from its hubs before its deletion; nil if that is done. A hub that does not answer only
// delays the deletion. One that refuses stops it, because it would refuse the next cluster, too. That does not
// apply to failovers and dead clusters, for which users are waiting.
func DetachFirst(o recovery.Observation) *recovery.Decision {
	intent := recovery.IntentOf(o.Run)
	if o.Run.Status.Previous == nil || !o.Cluster.Exists || !intent.Deletes() {
		return nil
	}
	usersWait := intent.Dead() || recovery.FailsOver(o.Run)
	for _, hub := range recovery.OutgoingPlan(o.Run).Hubs {
		call := recovery.HubCall(o.Run, v1beta1.CallDetach, hub)
		if d := call.Next(o); d != nil {
			return d
		}
		if record := call.Record(o.Run); record.Outcome == v1beta1.CallRefused && !usersWait {
			return new(recovery.Failedf(o, v1beta1.ReasonHubRefused, "hub %s: %s. Nothing was deleted", hub.Name, record.Message))
		}
	}
	return nil
}

// Reattach gives a cluster back to its hubs if the run failed before it deleted it; nil if nothing
// is left to do. It includes hubs that did not answer, because the request may have arrived. A cluster
// that was marked as compromised stays detached, and so does one in which GitOps is suspended.
func Reattach(o recovery.Observation) *recovery.Decision {
	s := o.Run.Status
	failedToDelete := s.Failure != nil && recovery.Deletes(s.Failure.Phase)
	stays := s.Previous != nil && s.Deletion.RequestedAt == nil
	if !failedToDelete || !stays || o.Marked != "" || o.Suspended {
		return nil
	}
	for _, hub := range recovery.OutgoingPlan(o.Run).Hubs {
		detach := recovery.HubCall(o.Run, v1beta1.CallDetach, hub).Record(o.Run)
		if detach == nil || detach.Outcome == v1beta1.CallRefused {
			continue
		}
		if d := recovery.HubCall(o.Run, v1beta1.CallReattach, hub).Next(o); d != nil {
			return d
		}
	}
	return nil
}

// Announce tells the hubs that ask for it about a cluster without workloads; nil if all know it. A drill tells none,
// because they would no longer trust the live cluster.
func Announce(o recovery.Observation) *recovery.Decision {
	for _, hub := range o.Run.Status.Pinned.Plan.Hubs {
		if !hub.Announce || o.Run.IsDrill() {
			continue
		}
		call := recovery.HubCall(o.Run, v1beta1.CallAnnounce, hub)
		if d := call.Next(o); d != nil {
			return d
		}
		if record := call.Record(o.Run); record.Outcome != v1beta1.CallDone {
			return new(recovery.Failedf(o, v1beta1.ReasonHookFailed,
				"the new cluster was not announced to hub %s, so no workloads were applied: %s", hub.Name, record.Message))
		}
	}
	return nil
}

// Register registers the new cluster with one hub after the other, and then enters the next phase.
func Register(o recovery.Observation) recovery.Decision {
	if d := CallAll(o, v1beta1.CallRegister); d != nil {
		return *d
	}
	return recovery.Decision{Action: recovery.Advance, Message: registrations(o.Run)}
}

// CallAll takes a step on each hub of the run's plan, whatever the outcome on the others; nil if that is done.
func CallAll(o recovery.Observation, step v1beta1.CallStep) *recovery.Decision {
	for _, hub := range o.Run.Status.Pinned.Plan.Hubs {
		if d := recovery.HubCall(o.Run, step, hub).Next(o); d != nil {
			return d
		}
	}
	return nil
}

// registrations summarizes the Register phase.
func registrations(run *v1beta1.RecoveryRun) string {
	var parts []string
	for _, call := range run.Status.Calls {
		switch {
		case call.Step != v1beta1.CallRegister:
		case call.Outcome != v1beta1.CallDone:
			parts = append(parts, fmt.Sprintf("NOT registered with hub %s: %s", call.Name, call.Message))
		case call.Warning != "":
			parts = append(parts, fmt.Sprintf("hub %s: %s (%s)", call.Name, call.Message, call.Warning))
		default:
			parts = append(parts, fmt.Sprintf("hub %s: %s", call.Name, call.Message))
		}
	}
	summary := strings.Join(parts, "; ")
	if !recovery.Registered(run) {
		summary += ". To try again: refloat cluster register " + recovery.IncomingSide(run).Plan
	}
	return summary
}
