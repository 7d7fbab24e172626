package progress

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

func TestCurrentNamesOnlyAnIncompleteWave(t *testing.T) {
	for wave, want := range map[int32]string{2: "  wave 2, 7 of 7 applied, 7 healthy", 0: "  7 of 7 applied, 7 healthy"} {
		run := &v1alpha1.RecoveryRun{}
		run.Status.Phases = []v1alpha1.PhaseRecord{{Name: v1alpha1.PhaseWaves}}
		run.Status.Progress = &v1alpha1.Progress{Wave: wave, Total: 7, Applied: 7, Healthy: 7}
		if got := Current(run); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want it to end with %q", got, want)
		}
	}
}
