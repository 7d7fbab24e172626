package record

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestStageAfterARestore begins a failover again whose run was in a phase at the time of a backup.
func TestStageAfterARestore(t *testing.T) {
	for phase, want := range map[v1beta1.Phase]v1beta1.FailoverStage{
		v1beta1.PhaseFence: v1beta1.StageUnknown, v1beta1.PhaseProvision: v1beta1.StageTouched,
	} {
		pending := v1beta1.PendingFailover{Plan: "b", Cluster: "b", Stage: v1beta1.StageBegun}
		addPending(&pending, &v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{Phases: []v1beta1.PhaseRecord{{Name: phase}}}})
		if got := firstStage(pending, "b"); got != want {
			t.Errorf("%s: %s, want %s", phase, got, want)
		}
	}
}
