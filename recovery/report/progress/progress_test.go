package progress

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestCurrentNamesOnlyAnIncompleteWave(t *testing.T) {
	for wave, want := range map[int32]string{2: "  wave 2, 7 of 7 applied, 7 healthy", 0: "  7 of 7 applied, 7 healthy"} {
		run := &v1beta1.RecoveryRun{}
		run.Status.Phases = []v1beta1.PhaseRecord{{Name: v1beta1.PhaseWaves}}
		run.Status.Progress = &v1beta1.Progress{Wave: wave, Total: 7, Applied: 7, Healthy: 7}
		if got := Current(run); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want it to end with %q", got, want)
		}
	}
}
