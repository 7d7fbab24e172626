package queue

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

var t0 = time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)

func scheduled(schedule, name string, limit, priority int32, due int, started bool) v1beta1.RecoveryRun {
	at := metav1.NewMicroTime(time.Unix(int64(due), 0))
	run := v1beta1.RecoveryRun{
		Name: name, UID: types.UID(name),
		Spec: v1beta1.RecoveryRunSpec{Schedule: &v1beta1.ScheduledTime{
			Name: schedule, UID: types.UID(schedule), Concurrency: limit, Priority: priority, Due: at,
		}},
	}
	if started {
		run.Status.StartedAt = &at
	}
	return run
}

func TestQueue(t *testing.T) {
	manual := scheduled("", "manual", 0, 0, 0, true)
	manual.Spec.Schedule = nil
	stopped := scheduled("s", "stopped", 1, 9, 0, false)
	stopped.Spec.Cancel = &v1beta1.Cancellation{}
	drill := scheduled("s", "drill", 1, 9, 0, false)
	drill.Spec.Operation = v1beta1.OperationDrill
	stuck := scheduled("s", "stuck", 1, 0, 0, true)
	stuck.Spec.Operation = v1beta1.OperationDrill
	stuck.Status.Phases = []v1beta1.PhaseRecord{{Name: v1beta1.PhaseCleanup}}
	cleans := *stuck.DeepCopy()
	recovery.RecordLate(&stuck, "late", t0)
	abandoned := scheduled("s", "abandoned", 1, 0, 0, false)
	abandoned.Status.Waiting = &v1beta1.Waiting{Reason: v1beta1.ReasonNoController}
	for name, test := range map[string]struct {
		others []v1beta1.RecoveryRun
		run    v1beta1.RecoveryRun
		taken  string
		limit  int
		says   string
	}{
		"alone":                      {run: scheduled("s", "a", 1, 0, 1, false)},
		"no limit":                   {others: []v1beta1.RecoveryRun{scheduled("s", "x", 0, 0, 0, true)}, run: scheduled("s", "a", 0, 0, 1, false)},
		"one works":                  {others: []v1beta1.RecoveryRun{scheduled("s", "x", 1, 0, 0, true)}, run: scheduled("s", "a", 1, 0, 1, false), says: "queue of schedule s (1 at a time)"},
		"room for two":               {others: []v1beta1.RecoveryRun{scheduled("s", "x", 2, 0, 0, true)}, run: scheduled("s", "a", 2, 0, 1, false)},
		"another was due earlier":    {others: []v1beta1.RecoveryRun{scheduled("s", "x", 1, 0, 0, false)}, run: scheduled("s", "a", 1, 0, 1, false), says: "schedule s"},
		"another was due later":      {others: []v1beta1.RecoveryRun{scheduled("s", "x", 1, 0, 2, false)}, run: scheduled("s", "a", 1, 0, 1, false)},
		"another is urgent":          {others: []v1beta1.RecoveryRun{scheduled("s", "x", 1, 5, 2, false)}, run: scheduled("s", "a", 1, 0, 1, false), says: "schedule s"},
		"a drill goes last":          {others: []v1beta1.RecoveryRun{drill}, run: scheduled("s", "a", 1, 0, 1, false)},
		"a drill cleans up":          {others: []v1beta1.RecoveryRun{cleans}, run: scheduled("s", "a", 1, 0, 1, false), says: "schedule s"},
		"a drill cannot clean up":    {others: []v1beta1.RecoveryRun{stuck}, run: scheduled("s", "a", 1, 0, 1, false)},
		"a drill waits":              {others: []v1beta1.RecoveryRun{scheduled("s", "x", 1, 0, 2, false)}, run: drill, says: "schedule s"},
		"another may start":          {others: []v1beta1.RecoveryRun{scheduled("s", "x", 1, 0, 2, false)}, run: scheduled("s", "a", 1, 0, 1, false), taken: "x", says: "schedule s"},
		"it may start":               {others: []v1beta1.RecoveryRun{scheduled("s", "x", 1, 0, 0, true)}, run: scheduled("s", "a", 1, 0, 1, false), taken: "a"},
		"another schedule":           {others: []v1beta1.RecoveryRun{scheduled("o", "x", 1, 0, 0, true)}, run: scheduled("s", "a", 1, 0, 1, false)},
		"behind a cancelled one":     {others: []v1beta1.RecoveryRun{stopped}, run: scheduled("s", "a", 1, 0, 1, false)},
		"behind one without a shard": {others: []v1beta1.RecoveryRun{abandoned}, run: scheduled("s", "a", 1, 0, 1, false)},
		"the controller's limit":     {others: []v1beta1.RecoveryRun{manual}, run: scheduled("s", "a", 0, 0, 1, false), limit: 1, says: "queue of the controller"},
		"others of its schedule wait": {
			others: []v1beta1.RecoveryRun{scheduled("o", "x", 1, 0, 0, true), scheduled("o", "y", 1, 0, 0, false), scheduled("o", "z", 1, 0, 0, false)},
			run:    scheduled("s", "a", 1, 0, 1, false), limit: 2,
		},
		"the last place is another's": {
			others: []v1beta1.RecoveryRun{scheduled("o", "x", 1, 0, 0, true), scheduled("p", "y", 1, 0, 0, false)},
			run:    scheduled("s", "a", 1, 0, 1, false), limit: 2, says: "queue of the controller (2 at a time)",
		},
		"manual runs do not wait": {others: []v1beta1.RecoveryRun{scheduled("s", "x", 1, 0, 0, true)}, run: manual, limit: 1},
	} {
		got := Behind(&test.run, append(test.others, test.run), map[types.UID]bool{types.UID(test.taken): true}, test.limit)
		if (got == "") != (test.says == "") || !strings.Contains(got, test.says) {
			t.Errorf("%s: %q, want %q", name, got, test.says)
		}
	}
}

// TestNext checks that the end of one run does not wake all runs that wait.
func TestNext(t *testing.T) {
	var all []v1beta1.RecoveryRun
	for i := range 100 {
		all = append(all, scheduled("s", fmt.Sprintf("s-%03d", 99-i), 3, 0, 99-i, false), scheduled("o", fmt.Sprintf("o-%03d", i), 3, 0, i, i < 2))
	}
	manual := scheduled("", "manual", 0, 0, 0, false)
	manual.Spec.Schedule = nil
	var names []string
	found := map[string]bool{}
	for _, run := range Next(append(all, manual), 0) {
		names = append(names, run.Name)
		found[run.Name] = true
	}
	if len(names) != 5 || !found["s-000"] || !found["s-001"] || !found["s-002"] || !found["o-002"] || !found["manual"] {
		t.Errorf("%v", names)
	}
}

// TestBehindAgreesWithNext has random queues. If the two differed, a run would be woken in vain, or never.
func TestBehindAgreesWithNext(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		var all []v1beta1.RecoveryRun
		for i := range 20 {
			schedule := random.IntN(4)
			run := scheduled(fmt.Sprint(schedule), fmt.Sprint(i), int32(schedule), random.Int32N(2), random.IntN(3), random.IntN(10) == 0)
			run.Namespace = fmt.Sprint(schedule % 2)
			all = append(all, run)
		}
		limit := random.IntN(8)
		next := Next(all, limit)
		for i := range all {
			run := &all[i]
			if behind := Behind(run, all, nil, limit); run.Status.StartedAt == nil && (behind == "") != slices.Contains(next, run) {
				t.Fatalf("with a limit of %d, run %s is behind %q, but Next differs", limit, run.Name, behind)
			}
		}
	}
}
