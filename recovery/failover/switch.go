package failover

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// fenceAgain is the name of the last attempt of a fence hook that a user waived.
const fenceAgain = recovery.FenceName + "-again"

// Switch calls the hooks of the switch, in their order, and then enters the next phase. A fence hook that a user
// waived is called once more before that, and its failure does not stop the run.
func Switch(o recovery.Observation) recovery.Decision {
	if call := recovery.FenceCall(o.Run); call != nil && recovery.Waived(o.Run) {
		call.Name = fenceAgain
		if d := call.Next(o); d != nil {
			return *d
		}
	}
	for _, call := range recovery.SwitchCalls(o.Run) {
		d := call.Next(o)
		if d != nil && d.Action == recovery.StartJob && call.Apply != "" {
			return recovery.WithManifests(o, func() recovery.Decision { return *d })
		}
		if d != nil {
			return *d
		}
		if record := call.Record(o.Run); record.Outcome != v1beta1.CallDone {
			return recovery.Failedf(o, v1beta1.ReasonHookFailed,
				"%s; Cluster %s is verified but not active. Fix the hook and start the failover again; it continues from here",
				record.Message, o.Run.Status.Target.Name)
		}
	}
	return recovery.Decision{Action: recovery.Advance, Message: "all switch hooks answered"}
}

// RecordFencedLate records that the old cluster is stopped after all, if the call that has just ended shows that.
func RecordFencedLate(run *v1beta1.RecoveryRun, call *v1beta1.CallRecord, now time.Time) {
	if call.Step != v1beta1.CallFence || call.Name != fenceAgain || call.Outcome != v1beta1.CallDone {
		return
	}
	run.Status.Failover.Fence = v1beta1.FenceDone
	recovery.SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionTrue, v1beta1.ReasonSucceeded,
		"hook fence answered "+call.Message+", after a user had let the run continue")
}

// requireAll makes calls that all have to succeed; nil if they have.
func requireAll(o recovery.Observation, calls ...recovery.Call) *recovery.Decision {
	for _, call := range calls {
		if d := call.Next(o); d != nil {
			return d
		}
		if record := call.Record(o.Run); record.Outcome != v1beta1.CallDone {
			return new(recovery.Failedf(o, v1beta1.ReasonHookFailed, "%s", record.Message))
		}
	}
	return nil
}

// Directory is a directory that a run applies, rendered for the Cluster that users are sent to.
type Directory struct{ Call, Path, Cluster string }

// Directories returns all directories that a failover may apply.
func Directories(scope recovery.Scope) []Directory {
	var out []Directory
	for _, call := range scope.Switches {
		if call.Apply != "" {
			out = append(out, Directory{Call: call.Name, Path: call.Apply, Cluster: scope.Cluster})
		}
	}
	return out
}
