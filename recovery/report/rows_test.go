package report

import (
	"slices"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestResultRows(t *testing.T) {
	took, no := 70.0, false
	minute := &Objective{RecoveryTimeSeconds: 60}
	for name, test := range map[string]struct {
		report Report
		want   []Row
	}{
		"no objective":   {Report{RecoveryTimeSeconds: &took}, []Row{{"recovery time", "1m10s", "", ""}}},
		"met":            {Report{RecoveryTimeSeconds: &took, Objective: &Objective{RecoveryTimeSeconds: 120, Met: true}}, []Row{{"recovery time", "1m10s", "objective 2m: met", Good}}},
		"missed":         {Report{RecoveryTimeSeconds: &took, Objective: minute}, []Row{{"recovery time", "1m10s", "objective 1m: missed", Bad}}},
		"not recovered":  {Report{FinishedAt: &t0, Objective: minute}, []Row{{"recovery time", "not recovered", "objective 1m", Bad}}},
		"still running":  {Report{Objective: minute}, nil},
		"a teardown":     {Report{FinishedAt: &t0, Objective: minute, Operation: v1beta1.OperationTeardown}, nil},
		"not cleaned up": {Report{CleanedUp: &no}, []Row{{"cleaned up", "NO", "some resources may still exist", Bad}}},
	} {
		if got := test.report.ResultRows(); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
