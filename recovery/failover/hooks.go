package failover

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// fenceAgain returns the fence hook that a user waived; nil if there is none. It is called once
// more before users are sent to the new cluster, and does not block the run.
func fenceAgain(f *v1beta1.FailoverRecord) *recovery.Call {
	if h := recovery.HookRecord(f, "fence"+recovery.Again); !recovery.Waived(f) || h != nil && h.Answer != "" {
		return nil
	}
	return &recovery.Call{Name: "fence" + recovery.Again, Kind: "Fence", Hook: *recovery.FenceHook(f)}
}

func fenceCalls(f *v1beta1.FailoverRecord) []recovery.Call {
	if hook := recovery.FenceHook(f); hook != nil {
		return []recovery.Call{{Name: "fence", Kind: "Fence", Hook: *hook}}
	}
	return nil
}

// Directory is a directory that a run applies, rendered for the Cluster that users are sent to.
type Directory struct{ Call, Path, Cluster string }

// Directories returns all directories that a failover may apply.
func Directories(run *v1beta1.RecoveryRun) []Directory {
	f := run.Status.Failover
	if f == nil {
		return nil
	}
	var out []Directory
	for _, c := range recovery.SwitchCalls(f) {
		if c.Apply != "" {
			out = append(out, Directory{Call: c.Name, Path: c.Apply, Cluster: f.To.Cluster})
		}
	}
	return out
}

// unanswered returns the first call without an answer; nil if all have one.
func unanswered(f *v1beta1.FailoverRecord, calls []recovery.Call) *recovery.Call {
	for i := range calls {
		if h := recovery.HookRecord(f, calls[i].Name); h == nil || h.AnsweredAt == nil {
			return &calls[i]
		}
	}
	return nil
}

// PendingCall returns the hook that the current phase calls or is about to call; nil if none is
// left.
func PendingCall(run *v1beta1.RecoveryRun) *recovery.Call {
	f, current := recovery.Hooked(run), recovery.Current(run)
	if f == nil || current == nil {
		return nil
	}
	switch current.Name {
	case v1beta1.PhaseFence:
		if recovery.FailsOver(run) && steps.DrainsYet(run) {
			return nil
		}
		return unanswered(f, fenceCalls(f))
	case v1beta1.PhaseSwitch:
		if call := fenceAgain(f); call != nil {
			return call
		}
		return unanswered(f, recovery.SwitchCalls(f))
	}
	return nil
}

// calling returns the next step of a hook call, which is recorded before it is sent. fail decides
// what follows an unsuccessful call.
func calling(o recovery.Observation, call *recovery.Call, fail func(*recovery.Fault) recovery.Decision) recovery.Decision {
	if recovery.HookRecord(recovery.Hooked(o.Run), call.Name) == nil {
		return recovery.Decision{Action: recovery.RecordCall}
	}
	if o.Jobs[recovery.JobHook].State == recovery.WorkFailed {
		return fail(o.Jobs[recovery.JobHook].Fault)
	}
	if call.Apply != "" && o.Jobs[recovery.JobHook].State == recovery.WorkNone {
		return steps.WithMaterials(o, recovery.JobHook.Start)
	}
	return recovery.JobHook.Await(o, "hook "+call.Name+" to answer")
}

// RecordCalled records that a hook is about to be called.
func RecordCalled(run *v1beta1.RecoveryRun, name string, now time.Time) {
	f := recovery.Hooked(run)
	f.Hooks = append(f.Hooks, v1beta1.HookRecord{Name: name, SentAt: *recovery.Micro(now)})
}

// RecordAnswered stores the successful answer of a hook.
func RecordAnswered(run *v1beta1.RecoveryRun, name, answer string, now time.Time) {
	if h := recovery.HookRecord(recovery.Hooked(run), name); h != nil {
		h.AnsweredAt, h.Answer = recovery.Micro(now), text.Shorten(answer, maxAnswer)
	}
	if name == "fence"+recovery.Again {
		run.Status.Failover.Fence.Outcome = v1beta1.FenceDone
		recovery.SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionTrue, v1beta1.ReasonSucceeded,
			"hook fence answered "+answer+", after a user had let the run continue")
	}
}

// RecordGivenUp stores why a hook that does not block the run failed.
func RecordGivenUp(run *v1beta1.RecoveryRun, name, message string) {
	if h := recovery.HookRecord(run.Status.Failover, name); h != nil {
		h.Answer = text.Shorten(message, maxAnswer)
	}
}

const maxAnswer = 128

// Switch calls the hooks of the switch, in their order, and then enters the next phase.
func Switch(o recovery.Observation) recovery.Decision {
	call := PendingCall(o.Run)
	if call == nil {
		return recovery.Decision{Action: recovery.Advance, Message: "all switch hooks answered"}
	}
	return calling(o, call, func(f *recovery.Fault) recovery.Decision {
		if call.Kind == "Fence" {
			return recovery.Decision{Action: recovery.RecordJob, Job: recovery.JobHook}
		}
		return recovery.Failedf(o, v1beta1.ReasonHookFailed,
			"%s; Cluster %s is verified but not active. Fix the hook and start the failover again; it continues from here",
			f.Message, o.Run.Status.Target.Name)
	})
}

// AllCalls returns all calls that a failover may make.
func AllCalls(f *v1beta1.FailoverRecord) []recovery.Call {
	return slices.Concat(fenceCalls(f), recovery.SwitchCalls(f))
}
