package work

import (
	"strconv"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// Key identifies background work: the run, and the phase or other task.
type Key struct {
	Run  types.UID
	What string
}

// PhaseKey is the key of the main work of a phase.
func PhaseKey(run types.UID, phase v1alpha1.Phase) Key { return Key{run, string(phase)} }

// RenderKey is the key of the rendered manifests of a run.
func RenderKey(run types.UID) Key { return Key{run, "render"} }

// PointKey is the key of the work that stores the recovery point of a run.
func PointKey(run types.UID) Key { return Key{run, "point"} }

// ArchiveKey is the key of the work that writes the report of a run to the store.
func ArchiveKey(run types.UID) Key { return Key{run, "archive"} }

// CurrentDrainKey returns the key of the drain's current work. It returns false in phases that delete
// nothing.
func CurrentDrainKey(run *v1alpha1.RecoveryRun) (Key, bool) {
	phase := recovery.Current(run).Name
	if !recovery.Deletes(phase) && phase != v1alpha1.PhaseCleanup {
		return Key{}, false
	}
	if recovery.AwaitsBackup(run) {
		return BackupKey(run.UID), true
	}
	if inc := recovery.Outgoing(run); inc != nil && inc.Drain != nil {
		return Key{run.UID, string(phase) + "/drain"}, true
	}
	return Key{run.UID, string(phase) + "/survey"}, true
}

// BackupKey is the key of the last backup.
func BackupKey(run types.UID) Key { return Key{run, "backup"} }

// RestoredKey is the key of what a run has restored, until it records that.
func RestoredKey(run types.UID) Key { return Key{run, "restored"} }

// CallKey is the key of the call of a hook.
func CallKey(run types.UID, call *recovery.Call) Key { return Key{run, "hook/" + call.Name} }

// HubKey is the key of the last step on a hub that the run recorded.
func HubKey(run *v1alpha1.RecoveryRun) Key {
	return Key{run.UID, "hub/" + strconv.Itoa(len(run.Status.Hubs))}
}

// PreviewKey is the key of the repeated check for losses. It is that of the Teardown phase, so that
// the report also gets the findings of a failed check.
func PreviewKey(run types.UID) Key { return PhaseKey(run, v1alpha1.PhaseTeardown) }

// CurrentKey returns the key of the phase's current work: a hook call, a drain or the phase itself.
func CurrentKey(run *v1alpha1.RecoveryRun, phase v1alpha1.Phase) Key {
	if call := failover.PendingCall(run); call != nil {
		return CallKey(run.UID, call)
	}
	if key, ok := CurrentDrainKey(run); ok {
		return key
	}
	return PhaseKey(run.UID, phase)
}
