package recovery

import (
	"cmp"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Call is one hook call of a run. Its record has the same name.
type Call struct {
	Name string
	// Kind of the message: Fence or Switch.
	Kind string
	Hook v1beta1.Hook
	// Apply is the directory to apply instead of calling a hook; empty for a hook.
	Apply string
}

// Key lets a receiver recognize a repeated message. It is the same for every attempt of the run, in
// every process.
func (c Call) Key(run *v1beta1.RecoveryRun) string {
	return string(run.UID) + "/" + strings.TrimSuffix(c.Name, Again)
}

// Again marks the last attempt of a call after a user let the run continue without it.
const Again = "-again"

// Hooked returns the record with the hooks of a run: that of a failover, or of its rehearsal. Otherwise it is nil.
func Hooked(run *v1beta1.RecoveryRun) *v1beta1.FailoverRecord {
	return cmp.Or(run.Status.Failover, run.Status.Rehearsal)
}

// Waived reports whether a user let the run continue although the fence hook had not answered.
func Waived(f *v1beta1.FailoverRecord) bool {
	h := HookRecord(f, "fence")
	return FenceHook(f) != nil && f.Fence != nil && f.Fence.Asked != nil && f.Fence.Asked.ApprovedAt != nil && h != nil && h.AnsweredAt == nil
}

// FenceHook returns the hook that stops the old cluster; nil if there is none.
func FenceHook(f *v1beta1.FailoverRecord) *v1beta1.Hook {
	if f.FromIdle {
		return nil
	}
	if f.Policy.Fence.Method == v1beta1.FenceHook || f.Policy.Fence.Method == v1beta1.FenceDeleteAfterHook {
		return f.Policy.Fence.Hook
	}
	return nil
}

// SwitchCalls send users to the new cluster.
func SwitchCalls(f *v1beta1.FailoverRecord) []Call {
	var calls []Call
	for _, s := range f.Policy.Switch {
		hook := v1beta1.Hook{URL: s.URL, SecretRef: s.SecretRef, Timeout: s.Timeout}
		call := Call{Name: "switch-" + s.Name, Kind: "Switch", Hook: hook}
		if s.Apply != nil {
			call.Apply = strings.ReplaceAll(s.Apply.Path, "${CLUSTER_NAME}", f.To.Cluster)
		}
		calls = append(calls, call)
	}
	return calls
}

// HookRecord returns the record of a call; nil if the call was not made.
func HookRecord(f *v1beta1.FailoverRecord, name string) *v1beta1.HookRecord {
	for i := range f.Hooks {
		if f.Hooks[i].Name == name {
			return &f.Hooks[i]
		}
	}
	return nil
}
