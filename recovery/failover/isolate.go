package failover

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hub"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// JobIsolate takes a compromised cluster away from its plan, and keeps it paused.
const JobIsolate recovery.Job = "Isolate"

// Isolate takes a compromised cluster away from its GitOps owners and hubs, and then pauses and fences it. It sends
// nothing to that cluster. A hub that fails does not stop the run, because users wait for the new cluster.
func Isolate(o recovery.Observation) recovery.Decision {
	if o.Run.Status.Compromised == nil {
		return recovery.Failedf(o, v1beta1.ReasonInternalError,
			"status.compromised of the run is missing, probably because its status was edited; start another run")
	}
	if d := teardown.SuspendFirst(o); d != nil {
		return *d
	}
	if d := hub.CallAll(o, v1beta1.CallDetach); d != nil {
		return *d
	}
	if call := recovery.IsolatingCall(o.Run); call != nil {
		if d := requireAll(o, *call); d != nil {
			return *d
		}
	}
	// The plan gives the Cluster up last, so that the next run calls a hook that failed again.
	waiting := "Cluster " + o.Run.Status.Compromised.Name + " to be paused and kept"
	return JobIsolate.Await(o, waiting)
}

// RecordIsolated ends the phase.
func RecordIsolated(run *v1beta1.RecoveryRun, now time.Time) {
	message := "Cluster " + run.Status.Compromised.Name + " is paused and kept"
	if call := recovery.FenceRecord(run); call == nil {
		message += ", but still runs: the plan has no spec.failover.fence.hook, so cut off its network yourself"
		recovery.SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionFalse, v1beta1.ReasonUnfenced, message)
	} else {
		message += "; hook fence answered " + call.Message
		recovery.SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionTrue, v1beta1.ReasonSucceeded, message)
	}
	recovery.RecordAdvance(run, message, now)
}
