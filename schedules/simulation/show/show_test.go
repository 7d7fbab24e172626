package show

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/schedules/simulation"
)

var start = time.Date(2026, 11, 30, 0, 0, 0, 0, time.UTC)

// result returns a result with a rebuild that waits, a skipped teardown, and hostile names.
func result() *simulation.Result {
	by := start.Add(9 * time.Hour)
	return &simulation.Result{
		Span: simulation.Span{From: start, Until: start.AddDate(0, 0, 2)},
		Transitions: []simulation.Transition{
			{Time: start.Add(8 * time.Hour), Plan: "dev", Operation: v1alpha1.DirectionRebuild, Reason: "because", Schedule: "s", Nominal: "2026-11-30T08:00", ReadyBy: &by, Wait: 90},
			{Time: start.Add(44 * time.Hour), Plan: "<b>dev", Operation: v1alpha1.DirectionTeardown, Reason: `"><script>`, Schedule: "s", Nominal: "2026-12-01T20:00", Skipped: "calendar: <i>"},
		},
		Peak: 1, PeakAt: start.Add(8 * time.Hour), Longest: 90 * time.Second,
		Overlaps: []simulation.Overlap{{Plan: "dev", Between: [2]string{"s", "t"}}}, OneWay: []string{"t"},
	}
}

func TestTable(t *testing.T) {
	const summary = `
1 operation on 2 plans, 30 Nov 2026 – 2 Dec 2026; at most 1 at a time (30 Nov 2026 08:00 UTC); longest wait in the queue: 1m30s
skipped 1 teardown (calendar: <i>)
warning: plan dev is in two schedules, s and t
warning: schedule t deletes clusters and never rebuilds them. Is spec.rebuild missing?
`
	for skipped, want := range map[bool]string{
		false: `TIME                      PLAN  OPERATION  REASON
Mon 2026-11-30 08:00 UTC  dev   Rebuild    because; waits 1m30s in the queue
` + summary,
		true: `TIME                      PLAN    OPERATION      REASON
Mon 2026-11-30 08:00 UTC  dev     Rebuild        because; waits 1m30s in the queue
Tue 2026-12-01 20:00 UTC  <b>dev  (no teardown)  calendar: <i>; "><script>
` + summary,
	} {
		var b strings.Builder
		if err := Table(&b, result(), skipped); err != nil || b.String() != want {
			t.Errorf("skipped %t: %v\n%s\nwant\n%s", skipped, err, b.String(), want)
		}
	}
}

// TestManyReasons checks that reasons beyond the limit are counted, because a daily clash has
// another reason each day.
func TestManyReasons(t *testing.T) {
	r := &simulation.Result{Span: simulation.Span{From: start, Until: start.AddDate(0, 0, 1)}}
	for i := range maxReasons + 2 {
		r.Transitions = append(r.Transitions, simulation.Transition{Plan: "dev", Operation: v1alpha1.DirectionRebuild, Skipped: "day " + strconv.Itoa(i)})
	}
	text := Summary(r)
	if strings.Count(text, "skipped 1 rebuild (day ") != maxReasons || !strings.Contains(text, "skipped more for 2 other reasons; see --skipped\n") {
		t.Error(text)
	}
}

func TestListed(t *testing.T) {
	for skipped, want := range map[bool]int{false: 1, true: 2} {
		data, err := json.Marshal(Listed(result(), skipped))
		if err != nil {
			t.Fatal(err)
		}
		var list []map[string]any
		if err := json.Unmarshal(data, &list); err != nil || len(list) != want {
			t.Fatalf("%v: %s", err, data)
		}
		for _, key := range []string{"time", "plan", "operation", "reason"} {
			if list[0][key] == nil {
				t.Errorf("there is no %s: %v", key, list[0])
			}
		}
	}
	if data, err := json.Marshal(Listed(&simulation.Result{}, false)); err != nil || string(data) != "[]" {
		t.Errorf("of nothing: %v %s", err, data)
	}
}

type full struct{}

var errFull = errors.New("no space left")

func (full) Write([]byte) (int, error) { return 0, errFull }

func TestTableReportsAFailedWrite(t *testing.T) {
	if err := Table(full{}, result(), false); !errors.Is(err, errFull) {
		t.Error(err)
	}
}
