//go:build real

package stories

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// TestDrillSurvivesFaults injects faults into drills. They must succeed as if nothing had happened.
func TestDrillSurvivesFaults(t *testing.T) {
	const name = "shaken"
	repo := newRepository(t, map[string]string{"cluster/cluster.yaml": pausedCluster, "state/a.yaml": aNamespace + configMaps(30, 0)})
	plan := repo.plan(t, name, "", "state")
	for fault, inject := range map[string]func(run, cluster string){
		"the controller is killed": func(_, cluster string) {
			killProcesses(t, "controller") // the provider continues
			startControlPlane(t, cluster)
		},
		"the repository is gone": func(run, cluster string) { // the next controller must render without fetching
			moveAway(t, repo.dir, func() {
				killController(t)
				startControlPlane(t, cluster)
				await(t, run, "the end", finished)
			})
		},
		"writes are refused for a while": func(run, cluster string) {
			var allow func()
			beforeFirstContact(t, cluster, func() { allow = refuseWrites(t, cluster) })
			await(t, run, "a refused write", waitsFor("refused"))
			allow()
		},
	} {
		run := start(t, "drill", "-f", plan)
		inject(run, awaitProvision(t, run))
		if r := await(t, run, "the end", finished); !succeeded(r) {
			t.Errorf("%s: %+v", fault, r.Status.Failure)
		}
		assertNoClusters(t, name)
	}
}

func moveAway(t *testing.T, dir string, meanwhile func()) {
	t.Helper()
	aside := dir + ".aside"
	if err := os.Rename(dir, aside); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := os.Rename(aside, dir); err != nil {
			t.Fatal(err)
		}
	}()
	meanwhile()
}

// TestDrillEndedInEveryPhase ends drills of a real cluster after each phase has begun, by a cancellation and by
// a more urgent run. Nothing of them may be left.
func TestDrillEndedInEveryPhase(t *testing.T) {
	parallel(t)
	const name = "ended"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	plan := repo.plan(t, name, neverStable, "state")
	for _, phase := range []v1beta1.Phase{v1beta1.PhasePreflight, v1beta1.PhaseProvision, v1beta1.PhaseBootstrap, v1beta1.PhaseWaves, v1beta1.PhaseVerify} {
		id := start(t, "drill", "-f", plan)
		await(t, id, "to get there", func(r *v1beta1.RecoveryRun) bool { return entered(r, phase) })
		box.must(t, "run", "cancel", id, "-n", "default", "--reason", "in "+string(phase))
		assertInterrupted(t, id, "Cancelled")
	}
	id := start(t, "drill", "-f", plan)
	await(t, id, "to be under way", inPhase(v1beta1.PhaseVerify))
	urgent := start(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	assertInterrupted(t, id, "Interrupted")
	if r := await(t, urgent, "the end", finished); !succeeded(r) {
		t.Errorf("the rebuild: %+v", r.Status.Failure)
	}
	if n := deletionsOf(readAudit(t, filepath.Join(box.dir, "management")), name); n != 0 {
		t.Errorf("the plan's own cluster was deleted %d times", n)
	}
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
}

func assertInterrupted(t *testing.T, id, reason string) {
	t.Helper()
	r := await(t, id, "the end", finished)
	if f := r.Status.Failure; f == nil || f.Reason != reason || recovery.OutcomeOf(r) != v1beta1.DrillInterrupted {
		t.Errorf("%s: outcome %q, failure %+v", reason, recovery.OutcomeOf(r), f)
	}
	if target := r.Status.Target; target != nil {
		assertGone(t, target.Name)
	}
}
