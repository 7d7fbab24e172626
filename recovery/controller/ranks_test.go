package controller

import (
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/point"
)

// push commits another ConfigMap.
func (w *storing) push(name string) string {
	return w.repo.Commit(map[string]string{
		"state/" + name + ".yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + ", namespace: default}\n",
	})
}

// follow commits another ConfigMap, and lets the cluster match each commit from now on.
func (w *storing) follow(name string) string {
	w.clock.Step(time.Hour)
	w.engine.loss = &loss.Preview{Matches: true}
	return w.push(name)
}

// morningWithoutGit starts a scheduled rebuild that has waited for Git long enough.
func (w *storing) morningWithoutGit() string {
	w.silenceGit()
	name := w.start("morning", v1beta1.OperationRebuild, w.scheduled)
	w.retries(name)
	w.clock.Step(time.Minute)
	return name
}

// repetitionOf starts the run that a schedule starts after a failed one.
func (w *storing) repetitionOf(failed *v1beta1.RecoveryRun) string {
	w.t.Helper()
	if failed.Status.FallbackDue() == nil {
		w.t.Fatalf("no fallback is due: %+v", failed.Status)
	}
	w.clock.Step(-2 * time.Hour)
	return w.start(failed.Name+"-again", v1beta1.OperationRebuild, func(s *v1beta1.RecoveryRunSpec) {
		s.Schedule, s.Skipped = failed.Spec.Schedule.DeepCopy(), failed.Status.FallbackDue()
	})
}

func (w *storing) wantCommit(run *v1beta1.RecoveryRun, want string) {
	w.t.Helper()
	if got := run.Status.Pinned.Commit; got != want {
		w.t.Errorf("run %s used commit %s, want %s; the points are %+v", run.Name, got, want, w.planNow().Status.Points)
	}
}

func TestMorningBringsBackWhatRan(t *testing.T) {
	t.Run("at the teardown", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		later := w.follow("later")
		w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
		w.wantCommit(w.succeeds(w.morningWithoutGit()), later)
	})
	t.Run("and no commit that the cluster has not applied", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.push("later")
		w.checked("plan")
		w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
		w.wantCommit(w.succeeds(w.morningWithoutGit()), w.good)
	})
	t.Run("at the last check", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		later := w.follow("later")
		if v := w.checked("plan"); len(v.Findings) > 0 {
			t.Errorf("the check found %+v", v.Findings)
		}
		looks := w.engine.looks
		if w.checked("plan"); w.engine.looks > looks {
			t.Error("the check read the cluster again for the same commit")
		}
		w.silenceGit()
		w.retries(w.start("night", v1beta1.OperationTeardown, w.scheduled))
		w.clock.Step(time.Minute)
		w.wantCommit(w.succeeds("night"), later)
		if !w.engine.asksFor.Rules.MayBeNewer {
			t.Error("the teardown took the point for the newest commit")
		}
	})
	t.Run("and no commit with a blocker", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.follow("later")
		w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.After = []v1beta1.PlanReference{{Name: "missing"}} })
		w.checked("plan")
		w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.After = nil })
		w.wantCommit(w.succeeds(w.start("back", v1beta1.OperationRebuild, lastVerified)), w.good)
	})
	t.Run("or else what was rebuilt", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		later := w.follow("later")
		w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
		w.engine.loss, w.engine.applyErr = nil, recovery.Faultf(v1beta1.ReasonNotApplied, "it crashes")
		failed := w.failsWith(w.morningWithoutGit(), v1beta1.ReasonNotApplied)
		w.wantCommit(failed, later)
		w.engine.applyErr = nil
		w.wantCommit(w.succeeds(w.repetitionOf(failed)), w.good)
		if w.engine.asksFor.Rules.MayBeNewer {
			t.Error("the objects of the failed run count as losses")
		}
	})
}

// TestPointHasThePresentPlan keeps a restore from bringing back a permission that users have withdrawn.
func TestPointHasThePresentPlan(t *testing.T) {
	for name, store := range map[string]func(*storing){
		"after a check":    func(w *storing) { w.checked("plan") },
		"after a teardown": func(w *storing) { w.succeeds(w.start("night", v1beta1.OperationTeardown, nil)) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newStoring(t, func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Disposable = v1beta1.DisposableObjects })
			w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
			w.clock.Step(time.Hour)
			w.engine.loss = &loss.Preview{Matches: true}
			w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Teardown.Disposable = "" })
			store(w)
			best, _, err := w.r.Renderer.Points.Choose(t.Context(), point.Query{ID: w.storeID("dev")})
			w.must(err)
			if got := best.PlanSpec().Teardown.Disposable; got != "" {
				t.Errorf("a restore would create a plan with disposable: %s", got)
			}
		})
	}
}

// TestCheckStoresNoFirstPoint protects the points of a record that was lost, which a new point would hide.
func TestCheckStoresNoFirstPoint(t *testing.T) {
	w := newStoring(t, nil)
	w.existing(earlier)
	w.follow("later")
	if v := w.checked("plan"); v.Passed() == "" || w.engine.looks > 0 {
		t.Errorf("the check has read the cluster %d times, and found %+v", w.engine.looks, v)
	}
}

// TestFailedClusterMayHaveBeenRepaired has a cluster that has followed Git for hours after its run failed.
func TestFailedClusterMayHaveBeenRepaired(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	w.pushCrash()
	w.failsWith(w.start("failed", v1beta1.OperationRebuild, nil), v1beta1.ReasonNotApplied)
	w.silenceGit()
	w.retries(w.start("next-night", v1beta1.OperationTeardown, w.scheduled))
	w.clock.Step(time.Minute)
	if w.succeeds("next-night"); !w.engine.asksFor.Rules.MayBeNewer {
		t.Error("the teardown took the point for the newest commit")
	}
}

func TestDrillDoesNotHideTheGoodPoint(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	w.push("web")
	w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
	w.engine.applyErr = recovery.Faultf(v1beta1.ReasonNotApplied, "two load balancers have the same port")
	w.wantCommit(w.succeeds(w.repeatMorning()), w.good)
}

// TestFallbackGoesDown lets everything fail. Each point that was rebuilt gets two tries, until the limit is reached.
func TestFallbackGoesDown(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("oldest", v1beta1.OperationRebuild, nil))
	rebuilt := w.push("rebuilt")
	w.verifiedAndDown()
	bad := w.pushCrash()
	run := w.failsWith(w.start("morning", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonNotApplied)
	tried := []string{run.Status.Pinned.Commit}
	for run.Status.FallbackDue() != nil && len(tried) < 10 {
		run = w.failsWith(w.repetitionOf(run), v1beta1.ReasonNotApplied)
		tried = append(tried, run.Status.Pinned.Commit)
	}
	if want := []string{bad, rebuilt, rebuilt, w.good}; !slices.Equal(tried, want) {
		t.Errorf("the runs used %v, want %v", tried, want)
	}
	if failed := w.clusterRecord("dev").FailedCommit; failed.Commit != bad || failed.ClusterUID != run.Status.Target.UID {
		t.Errorf("the record has %+v", failed)
	}
}

func TestNextMorningRemembersTheFailedCommit(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	bad := w.pushCrash()
	monday := w.failsWith(w.start("monday", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonNotApplied)
	scheduled := func(s *v1beta1.RecoveryRunSpec) { s.Schedule = monday.Spec.Schedule }
	w.succeeds(w.start("evening", v1beta1.OperationTeardown, nil))
	tuesday := w.failsWith(w.start("tuesday", v1beta1.OperationRebuild, scheduled), v1beta1.ReasonNotApplied)
	w.wantCommit(tuesday, w.good)
	if failed := w.clusterRecord("dev").FailedCommit; failed.Commit != bad || len(failed.Tried) != 2 {
		t.Errorf("the record has %+v", failed)
	}
	w.engine.applyErr = nil
	w.fallsBack(w.repetitionOf(tuesday), "")
}

func TestOldFailureIsOver(t *testing.T) {
	afterTheFix := func(t *testing.T) (w *storing, fix string) {
		w = newStoring(t, nil)
		w.verifiedAndDown()
		w.pushCrash()
		w.succeeds(w.repeated(w.start("monday", v1beta1.OperationRebuild, nil)))
		fix = w.push("fix")
		w.succeeds(w.start("tuesday", v1beta1.OperationRebuild, nil))
		w.succeeds(w.start("evening", v1beta1.OperationTeardown, nil))
		w.engine.applyErr = recovery.Faultf(v1beta1.ReasonNotApplied, "the registry is down")
		return w, fix
	}
	for name, start := range map[string]func(*storing) string{
		"a drill of a point": func(w *storing) string { return w.start("drill", v1beta1.OperationDrill, lastVerified) },
		"a fallback":         (*storing).morningWithoutGit,
	} {
		t.Run("and does not hide that of "+name, func(t *testing.T) {
			w, fix := afterTheFix(t)
			w.failsWith(start(w), v1beta1.ReasonNotApplied)
			if failed := w.clusterRecord("dev").FailedCommit; failed.Commit != fix || len(failed.Tried) != 1 {
				t.Errorf("the record has %+v", failed)
			}
		})
	}
}

func TestPolicyGoesDown(t *testing.T) {
	w := newStoring(t, ignoresLoss)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.pushCrash()
	crash := w.engine.applyErr
	policy, name := w.outage(v1beta1.FailoverPolicySpec{Mode: v1beta1.FailoverAutomatic})
	for range 2 {
		name = w.repeat(policy, name)
		w.engine.applyErr = crash
	}
	if cause := w.failsWith(name, v1beta1.ReasonNotApplied).Status.FallbackCause; cause != "" {
		t.Errorf("the only point has failed twice, and a fallback is due, because %s", cause)
	}
}

func TestFallbackFromProvision(t *testing.T) {
	failInProvision := func(w *storing) *v1beta1.RecoveryRun {
		w.store.HoldProvisioning("dev", "the image does not exist")
		defer w.store.HoldProvisioning("dev", "")
		name := w.start("morning", v1beta1.OperationRebuild, w.scheduled)
		w.until(name, "the Cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
		w.clock.Step(time.Hour)
		return w.failsWith(name, v1beta1.ReasonTimedOut)
	}
	t.Run("to other cluster manifests", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		changed := strings.Replace(w.clusterFile("dev"), "metadata:\n", "metadata:\n  annotations: {image: wrong}\n", 1)
		w.repo.Commit(map[string]string{"capi/cluster.yaml": changed})
		w.wantCommit(w.succeeds(w.repetitionOf(failInProvision(w))), w.good)
	})
	t.Run("and not to the same", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.push("innocent")
		if cause := failInProvision(w).Status.FallbackCause; cause != "" {
			t.Errorf("a fallback is due, because %s", cause)
		}
	})
}

func TestKeyIsRotated(t *testing.T) {
	w := keeping(t, http.StatusOK)
	restartWith := func(keys ...[]byte) {
		w.must(os.WriteFile(w.key, slices.Concat(keys...), 0o600))
		key, err := point.ReadKey(w.key)
		w.must(err)
		files, err := store.Open(w.dir)
		w.must(err)
		before := w.configure
		w.configure = func(o *Options) { before(o); o.Points = point.New(files, key) }
		w.replace()
	}
	w.verifiedAndDown()
	old, err := os.ReadFile(w.key)
	w.must(err)
	next, err := point.NewKeyFile()
	w.must(err)

	restartWith(next)
	if blockers := w.checked("plan").Blocking(); len(blockers) == 0 || !strings.Contains(blockers[0].Message, "another key") {
		t.Errorf("without the old key, refloat check finds %+v", blockers)
	}
	if run := w.finish(w.start("lost", v1beta1.OperationRebuild, nil)); run.Status.Failure == nil || len(w.clusters()) > 0 {
		t.Errorf("without the old key, the run has %+v", run.Status)
	}
	w.stopGit()
	restartWith(next, old)
	w.succeeds(w.start("both", v1beta1.OperationRebuild, lastVerified))
	restartWith(next)
	w.succeeds(w.start("only-new", v1beta1.OperationRebuild, lastVerified))
}

func TestStatusListsOnePointThatRan(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	for i := range 3 {
		w.follow(fmt.Sprint("later-", i))
		w.checked("plan")
	}
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	points := w.planNow().Status.Points
	if len(points) != 2 || points[0].Rank != v1beta1.RankRan || points[1].Rank != v1beta1.RankRebuilt {
		t.Errorf("the points are %+v", points)
	}
}
