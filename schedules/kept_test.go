package schedules

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestNextTeardown checks that the predicted teardown is the one that Decide starts.
func TestNextTeardown(t *testing.T) {
	day := func(d, hour int) time.Time { return time.Date(2026, 11, d, hour, 0, 0, 0, time.UTC) }
	for name, test := range map[string]struct {
		until     []time.Time
		postponed *v1beta1.Transition
		want      time.Time
	}{
		"no hold":                   {want: day(23, 20)},
		"over before":               {until: []time.Time{day(23, 18)}, want: day(23, 20)},
		"a snooze":                  {until: []time.Time{day(23, 22), day(23, 21)}, want: day(23, 22)},
		"a night":                   {until: []time.Time{day(24, 8)}, want: day(24, 20)},
		"three nights and a bit":    {until: []time.Time{day(26, 21)}, want: day(26, 21)},
		"put off already":           {postponed: &v1beta1.Transition{Operation: v1beta1.DirectionTeardown, Until: metav1.NewMicroTime(day(23, 13))}, want: day(23, 13)},
		"put off long ago":          {postponed: &v1beta1.Transition{Operation: v1beta1.DirectionTeardown, Until: metav1.NewMicroTime(day(23, 11))}, want: day(23, 20)},
		"a rebuild that is put off": {postponed: &v1beta1.Transition{Operation: v1beta1.DirectionRebuild, Until: metav1.NewMicroTime(day(23, 13))}, want: day(23, 20)},
	} {
		table, err := Compile(&v1beta1.RecoveryScheduleSpec{
			PlanRef:  &v1beta1.PlanReference{Name: "dev"},
			Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * *"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * *"},
		}, nil)
		if err != nil {
			t.Fatal(err)
		}
		o := Observed{Now: day(23, 12), Postponed: test.postponed}
		for _, until := range test.until {
			o.Holds = append(o.Holds, Hold{Name: "busy", Until: until})
		}
		if got, ok := table.NextTeardown(o); !ok || !got.Equal(test.want) {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
	both, err := Compile(&v1beta1.RecoveryScheduleSpec{
		PlanRef: &v1beta1.PlanReference{Name: "dev"}, Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * *"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * *"},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if at, _ := both.NextTeardown(Observed{Now: day(23, 12), Holds: []Hold{{From: day(24, 0), Until: Forever}}}); !at.Equal(day(23, 20)) {
		t.Errorf("with a hold that begins later: %s", at)
	}
	if at, ok := both.NextTeardown(Observed{Now: day(23, 12), Holds: []Hold{{Until: Forever}}}); ok {
		t.Errorf("with a hold without an end: %s", at)
	}
	table, err := Compile(&v1beta1.RecoveryScheduleSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * *"}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if at, ok := table.NextTeardown(Observed{Now: day(23, 12)}); ok {
		t.Errorf("without a teardown: %s", at)
	}
}
