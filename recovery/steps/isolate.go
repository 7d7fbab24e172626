package steps

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Isolate takes a compromised cluster away from its GitOps owners and hubs, and then pauses and fences it. It sends
// nothing to that cluster. A hub that fails does not stop the run, because users wait for the new cluster.
func Isolate(o recovery.Observation) recovery.Decision {
	if o.Run.Status.Compromised == nil {
		return recovery.Failedf(o, v1beta1.ReasonInternalError,
			"status.compromised of the run is missing, probably because its status was edited; start another run")
	}
	if d := suspendFirst(o); d != nil {
		return *d
	}
	for _, hub := range o.Run.Status.Pinned.Plan.Hubs {
		if d := onHub(o, recovery.HubTask{Step: v1beta1.HubDetach, Hub: hub}); d != nil {
			return *d
		}
	}
	waiting := "Cluster " + o.Run.Status.Compromised.Name + " to be paused and fenced"
	return recovery.JobIsolate.Await(o, waiting)
}

// RecordIsolated ends the phase. answer is that of the fence hook; empty if the plan has none.
func RecordIsolated(run *v1beta1.RecoveryRun, answer string, now time.Time) {
	message := "Cluster " + run.Status.Compromised.Name + " is paused and kept"
	if answer == "" {
		message += ", but still runs: the plan has no spec.failover.fence.hook, so cut off its network yourself"
		recovery.SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionFalse, v1beta1.ReasonUnfenced, message)
	} else {
		message += "; hook fence answered " + answer
		recovery.SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionTrue, v1beta1.ReasonSucceeded, message)
	}
	recovery.RecordAdvance(run, message, now)
}
