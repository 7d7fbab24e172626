package schedules

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestEndOfASleepKeepsABrokenCluster(t *testing.T) {
	table, err := Compile(&v1beta1.RecoveryScheduleSpec{
		PlanRef:  &v1beta1.PlanReference{Name: "dev"},
		Teardown: &v1beta1.TeardownTimes{Cron: "20:00"}, Rebuild: &v1beta1.RebuildTimes{Cron: "8:00"},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	end := at(t, "2026-11-30 16:00")
	for state, want := range map[State]Action{Down: Request, Broken: Record, Up: Record} {
		o := Observed{Now: end, Since: at(t, "2026-11-30 12:00"), State: state, Holds: []Hold{{Until: end, Sleep: true}}}
		if d := table.Decide(o); d.Action != want {
			t.Errorf("%s: %+v, want %s", state, d, want)
		}
	}
}
