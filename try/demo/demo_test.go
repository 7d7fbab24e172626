package demo

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// TestShortestNight asks the real timetable what it makes of the demo's schedule, at each second
// around midnight, for fast and slow machines.
func TestShortestNight(t *testing.T) {
	begin := time.Date(2026, time.December, 31, 23, 58, 0, 500e6, time.UTC).In(time.FixedZone("Kathmandu", 20700))
	for _, rebuild := range []time.Duration{time.Second, 8300 * time.Millisecond, 38 * time.Second, 11 * time.Minute} {
		for now := begin; now.Before(begin.Add(2 * time.Minute)); now = now.Add(time.Second) {
			n := night{rebuild: rebuild}
			next := func(after time.Time) schedules.Due {
				spec := n.spec(v1beta1.PlanReference{Name: "dev"})
				table, err := schedules.Compile(&spec, nil)
				if err != nil {
					t.Fatal(err)
				}
				up, _ := table.NextOf(v1beta1.DirectionRebuild, after, schedules.Pace{Expected: rebuild})
				down, _ := table.NextOf(v1beta1.DirectionTeardown, after, schedules.Pace{Expected: rebuild})
				if down.Start.Before(up.Start) {
					return down
				}
				return up
			}
			n.begin(now.Add(lead))
			down := next(now)
			if wait := down.Start.Sub(now); down.Operation != v1beta1.DirectionTeardown || wait < lead || wait > lead+time.Minute {
				t.Fatalf("at %s, rebuild in %s: the first run is %+v", now, rebuild, down)
			}
			if early := next(down.Start); early.Start.Sub(down.Start) < time.Hour {
				t.Fatalf("at %s, rebuild in %s: the morning could overtake the night: %+v", now, rebuild, early)
			}
			asleep := lead + now.Sub(begin)
			n.end(down.Start.Add(asleep))
			up := next(down.Start)
			if gap := up.Start.Sub(down.Start); up.Operation != v1beta1.DirectionRebuild || gap < asleep || gap > asleep+time.Second {
				t.Fatalf("at %s, rebuild in %s: after the teardown at %s comes %+v", now, rebuild, down.Start, up)
			}
			if !up.ReadyBy.Equal(n.readyBy) || n.margin < leastMargin {
				t.Fatalf("at %s, rebuild in %s: ready by %s, want %+v", now, rebuild, up.ReadyBy, n)
			}
		}
	}
}

// TestTableShowsBadNews checks that a late, slow or failed run does not look like a good one.
func TestTableShowsBadNews(t *testing.T) {
	morning := time.Date(2026, time.December, 1, 8, 0, 0, 0, time.UTC)
	slow := &v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{
		RecoveredAt: new(metav1.NewMicroTime(morning.Add(2 * time.Second))),
		Conditions:  []metav1.Condition{{Type: v1beta1.ConditionVerified, Message: "9 of 9 objects match, 2 not provable"}},
	}}
	failed := &v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{Failure: &v1beta1.Failure{Phase: v1beta1.PhaseWaves, Reason: "TimedOut"}}}
	var out strings.Builder
	err := WriteTable(&out, []Result{
		{Step: "Morning", Run: slow, Took: 1500 * time.Millisecond, Remark: morningRemark(slow, morning)},
		{Step: "Drill", Run: slow, Took: 6 * time.Minute, Remark: objectiveRemark(slow)},
		{Step: "Night", Run: failed, Took: time.Second, Remark: "deleted on schedule"},
	})
	const want = `STEP      TIME   RESULT
Morning   1.5s   9 of 9 objects match, 2 not provable; ready 2.0s late
Drill     6m     9 of 9 objects match, 2 not provable; objective of 5m missed
Night     1.0s   failed in Waves: TimedOut
`
	if err != nil || out.String() != want {
		t.Errorf("%v\n%s", err, &out)
	}
}
