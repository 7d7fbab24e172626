package controller

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// killing repeats a successful scenario and kills the controller at another write each time, before
// or after the write takes effect. The next controller has to finish it with the same outcome and
// the same clusters.
type killing struct {
	// begin prepares the world up to the creation of the run. Writes are counted from there.
	begin func(*testing.T) *world
	// drive ends the scenario; nil finishes the run "run".
	drive func(*world) *v1beta1.RecoveryRun
	// right checks further conditions, also for the undisturbed run; may be nil.
	right func(*testing.T, *world, *v1beta1.RecoveryRun)
	// last limits the kills to the last writes; 0 is all.
	last int
	// but is what may differ between two runs of the scenario.
	but cmp.Options
}

// samplers returns the tests that disturb a sample of the writes of a run, by name.
func samplers() map[string]func(*testing.T) {
	return map[string]func(*testing.T){
		"TestCancelledFailoverContinues":         TestCancelledFailoverContinues,
		"TestErrorAtEveryWrite":                  TestErrorAtEveryWrite,
		"TestHubIsToldAfterEveryKill":            TestHubIsToldAfterEveryKill,
		"TestIdentityOutlivesItsRun":             TestIdentityOutlivesItsRun,
		"TestInterruptedDrillKilledAtEveryWrite": TestInterruptedDrillKilledAtEveryWrite,
		"TestKeepCAKeys":                         TestKeepCAKeys,
		"TestKeptRehearsalKilledAtEveryWrite":    TestKeptRehearsalKilledAtEveryWrite,
		"TestKeptSecretOutlivesEveryKill":        TestKeptSecretOutlivesEveryKill,
		"TestKillAfterALongApproval":             TestKillAfterALongApproval,
		"TestKillAtEveryWrite":                   TestKillAtEveryWrite,
		"TestKillElsewhere":                      TestKillElsewhere,
		"TestKillFailover":                       TestKillFailover,
		"TestKillUnderABudget":                   TestKillUnderABudget,
		"TestOwnerIsResumedAfterEveryKill":       TestOwnerIsResumedAfterEveryKill,
		"TestPointSurvivesKillAtEveryWrite":      TestPointSurvivesKillAtEveryWrite,
		"TestRetry":                              TestRetry,
		"TestRunIsDeletedAtEveryWrite":           TestRunIsDeletedAtEveryWrite,
	}
}

// rarely is the distance between two writes of a sample.
const rarely = 16

// disturbed returns the writes from first to last that are disturbed.
func disturbed(t *testing.T, first, last int) []int {
	t.Helper()
	step := 1
	if name, _, _ := strings.Cut(t.Name(), "/"); name != "TestEveryWrite" {
		step = rarely
		if samplers()[name] == nil {
			t.Fatalf("add %s to samplers, or it never runs for all writes", name)
		}
	}
	var writes []int
	for k := first; k <= last; k += step {
		writes = append(writes, k)
	}
	return writes
}

func (k killing) everywhere(t *testing.T) {
	t.Helper()
	if k.drive == nil {
		k.drive = func(w *world) *v1beta1.RecoveryRun { return w.finish("run") }
	}
	w := k.begin(t)
	before := w.writes
	reference := k.drive(w)
	if k.right != nil {
		k.right(t, w, reference)
	}
	clusters, total := w.clusters(), w.writes-before
	if t.Failed() {
		t.Fatalf("the undisturbed run: %+v", reference.Status)
	}
	first := 1
	if k.last > 0 {
		first = max(total-k.last, 1)
	}
	for _, n := range disturbed(t, first, total) {
		for _, after := range []bool{false, true} {
			// A kill before a write leaves the same objects as one after the write before it. Only the
			// time and the calls of hooks differ, so a sample of these is enough.
			if !after && (n-first)%rarely != 0 {
				continue
			}
			t.Run(fmt.Sprintf("write %d after=%t", n, after), func(t *testing.T) {
				t.Parallel()
				w := k.begin(t)
				w.killAt, w.after = w.writes+n, after
				run := k.drive(w)
				if diff := cmp.Diff(outcomeOf(reference), outcomeOf(run), append(k.but, sameOutcome)); diff != "" {
					t.Errorf("outcome (-undisturbed +killed):\n%s", diff)
				}
				if diff := cmp.Diff(clusters, w.clusters()); diff != "" {
					t.Errorf("clusters (-undisturbed +killed):\n%s", diff)
				}
				if w.killAt != 0 {
					t.Errorf("the controller was not killed: it made %d writes", w.writes)
				}
				if k.right != nil {
					k.right(t, w, run)
				}
			})
		}
	}
}

// deletedAtEveryWrite repeats a scenario whose run is "run". Each time, it deletes the run after
// another of its writes, while no controller is running. Once the run is gone, then checks the
// result.
func deletedAtEveryWrite(t *testing.T, begin func(*testing.T) *world, then func(*testing.T, *world)) {
	t.Helper()
	w := begin(t)
	before := w.writes
	w.succeeds("run")
	for _, n := range disturbed(t, 1, w.writes-before) {
		t.Run(fmt.Sprintf("write %d", n), func(t *testing.T) {
			t.Parallel()
			w := begin(t)
			w.killAt, w.after = w.writes+n, true
			for w.killAt != 0 {
				w.step("run")
			}
			w.must(w.store.Store.Delete(t.Context(), w.run("run")))
			w.vanishes("run")
			w.engine.wrote = map[string]int{} // the next run may write it again
			then(t, w)
		})
	}
}
