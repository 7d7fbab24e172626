package controller

import (
	"errors"
	"net/http"
	"regexp"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/point"
)

func TestTeardownWhileGitIsDown(t *testing.T) {
	t.Run("it compares with the point", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.silenceGit()
		w.retries(w.start("night", v1beta1.OperationTeardown, w.scheduled))
		w.clock.Step(time.Minute)
		if p := w.succeeds("night").Status.Pinned; p.Point == "" || p.Commit != w.good || len(w.clusters()) > 0 {
			t.Errorf("the run pinned %+v and left %v", p, w.clusters())
		}
	})
	t.Run("it keeps what the point lacks", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.silenceGit()
		w.engine.loss = &loss.Preview{Total: 1, Lost: []loss.Item{{What: loss.Object, Class: loss.Lost}}}
		w.retries(w.start("night", v1beta1.OperationTeardown, w.scheduled))
		w.clock.Step(time.Minute)
		w.failsWith("night", v1beta1.ReasonWouldLose, "compared with a recovery point")
	})
	t.Run("without a point it deletes nothing", func(t *testing.T) {
		w := newStoring(t, nil)
		w.existing(earlier)
		w.silenceGit()
		w.retries(w.start("night", v1beta1.OperationTeardown, w.scheduled))
		w.clock.Step(time.Minute)
		for range 10 { // long enough to delete the cluster
			w.step("night")
		}
		w.clock.Step(time.Hour)
		w.failsWith("night", v1beta1.ReasonTimedOut)
		if len(w.deletes) > 0 {
			t.Errorf("the run deleted %v", w.deletes)
		}
	})
}

func TestBadCommitKeepsAClusterThatFollowedGit(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.breakCommit()
	w.failsWith(w.start("night", v1beta1.OperationTeardown, w.scheduled), v1beta1.ReasonStateInvalid)
}

// TestNightsAfterAFallback leaves a commit that fails in Waves in the repository for two days.
func TestNightsAfterAFallback(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	bad := w.pushCrash()
	by := w.succeeds(w.repeatMorning()).Spec.Schedule
	scheduled := func(s *v1beta1.RecoveryRunSpec) { s.Schedule = &v1beta1.ScheduledTime{Name: by.Name, UID: by.UID} }
	for _, next := range []struct {
		name      string
		operation v1beta1.Operation
	}{{"next-night", v1beta1.OperationTeardown}, {"next-morning", v1beta1.OperationRebuild}} {
		w.fallsBack(w.start(next.name, next.operation, scheduled), bad[:12])
	}
}

// outage kills the cluster, and returns a policy that has noticed it and the name of its run.
func (w *storing) outage(spec v1beta1.FailoverPolicySpec) (*v1beta1.FailoverPolicy, string) {
	w.clock.Step(2 * time.Hour)
	w.store.Workload(w.uid("dev")).Stop()
	since := metav1.NewMicroTime(w.clock.Now())
	policy := &v1beta1.FailoverPolicy{Namespace: namespace, Name: "prod", UID: "policy-uid", Spec: spec}
	policy.Status.Outages = []v1beta1.Outage{{ClusterUID: w.uid("dev"), Since: since, ConfirmedAt: since}}
	w.must(w.store.Store.Create(w.t.Context(), policy))
	run := detect.RunFor(detect.Observation{Policy: policy}, w.planNow(), "it is dead")
	w.must(w.store.Store.Create(w.t.Context(), run))
	return policy, run.Name
}

// repeat lets the policy end its outage and repeat a run that fails in Waves.
func (w *storing) repeat(policy *v1beta1.FailoverPolicy, name string) string {
	failed := w.failsWith(name, v1beta1.ReasonNotApplied)
	if failed.Status.FallbackCause == "" {
		w.t.Fatalf("no fallback is due: %+v", failed.Status)
	}
	w.engine.applyErr = nil
	w.must(w.store.Store.Delete(w.t.Context(), policy))
	policy.ResourceVersion, policy.Status.LastOutage().OverAt = "", new(metav1.NewMicroTime(w.clock.Now()))
	policy.Status.LastOutage().Attempts++
	w.must(w.store.Store.Create(w.t.Context(), policy))
	if policy.Spec.StandbyRef != nil { // the record alone has to allow the repetition
		w.deleteFinishedRuns()
	}
	run := detect.RepetitionOf(detect.Observation{Policy: policy, Failed: failed}, "again")
	w.must(w.store.Store.Create(w.t.Context(), run))
	return run.Name
}

// standby adds the plan "other" with the same repository, and gives both plans a verified point.
func (w *storing) standby() {
	plan := w.planNow()
	other := &v1beta1.RecoveryPlan{Namespace: namespace, Name: "other", Spec: plan.Spec}
	other.Spec.Cluster.Name, other.Spec.Cluster.Path, other.Spec.State = "spare", "spare", []v1beta1.StatePath{{Path: "state", Namespace: "default"}}
	w.good = w.repo.Commit(map[string]string{"spare/cluster.yaml": w.clusterFile("spare")})
	w.must(w.store.Store.Create(w.t.Context(), other))
	ofOther := func(s *v1beta1.RecoveryRunSpec) { s.PlanRef.Name = "other" }
	w.succeeds(w.start("spare-up", v1beta1.OperationRebuild, ofOther))
	w.succeeds(w.start("spare-down", v1beta1.OperationTeardown, ofOther))
}

func ignoresLoss(p *v1beta1.RecoveryPlan) {
	p.Spec.Teardown.Disposable = v1beta1.DisposableObjectsAndVolumes
}

func TestPolicyFallsBack(t *testing.T) {
	automatic := v1beta1.FailoverPolicySpec{Mode: v1beta1.FailoverAutomatic}
	toStandby := automatic
	toStandby.StandbyRef = &v1beta1.PlanReference{Name: "other"}
	failing := func(t *testing.T, spec v1beta1.FailoverPolicySpec) (*storing, *v1beta1.FailoverPolicy, string) {
		w := newStoring(t, ignoresLoss)
		w.standby()
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.pushCrash()
		policy, name := w.outage(spec)
		return w, policy, name
	}
	t.Run("a rebuild", func(t *testing.T) {
		w, policy, name := failing(t, automatic)
		if s := w.fallsBack(w.repeat(policy, name), "").Status; s.Deletion.Drain == nil {
			t.Errorf("the repetition has %+v", s)
		}
	})
	t.Run("a proposal needs another approval", func(t *testing.T) {
		w, policy, name := failing(t, v1beta1.FailoverPolicySpec{Mode: v1beta1.FailoverPropose})
		w.approver = "grace"
		waiting := w.until(w.repeat(policy, name), "the second question", inPhase(v1beta1.PhaseApproval))
		if asked := recovery.OutgoingTarget(waiting); asked.UID != w.run(name).Status.Target.UID {
			t.Errorf("the approval is %+v", asked)
		}
		w.approve("grace", waiting, nil)
		w.succeeds(waiting.Name)
	})
	t.Run("a cluster that was repaired stays", func(t *testing.T) {
		w, policy, name := failing(t, automatic)
		repetition := w.run(w.repeat(policy, name))
		w.must(w.store.Store.Delete(t.Context(), repetition))
		w.succeeds(w.start("retry", v1beta1.OperationRebuild, func(s *v1beta1.RecoveryRunSpec) { s.Rebuild.RetryOf = name }))
		w.failsWith(w.start("late", v1beta1.OperationRebuild, repetition.Spec.DeepCopyInto), v1beta1.ReasonClusterExists)
	})
	t.Run("a failover", func(t *testing.T) {
		w, policy, name := failing(t, toStandby)
		if s := w.succeeds(w.repeat(policy, name)).Status; s.Pinned.Commit != w.good || !w.serves("other", 2) {
			t.Errorf("the repetition has %+v, and %+v is active", s, w.active())
		}
	})
	t.Run("a standby that has not got the commit", func(t *testing.T) {
		w := newStoring(t, ignoresLoss)
		w.standby()
		w.succeeds(w.start("warm", v1beta1.OperationRebuild, func(s *v1beta1.RecoveryRunSpec) { s.PlanRef.Name = "other" }))
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.pushCrash()
		_, name := w.outage(toStandby)
		if s := w.fallsBack(name, "").Status; !w.serves("other", 1) {
			t.Errorf("the failover has %+v, and %+v is active", s, w.active())
		}
	})
	t.Run("a failover that was undone stays so", func(t *testing.T) {
		w, policy, name := failing(t, toStandby)
		repetition := w.run(w.repeat(policy, name))
		w.must(w.store.Store.Delete(t.Context(), repetition))
		w.succeeds(w.start("back", v1beta1.OperationFailback, func(s *v1beta1.RecoveryRunSpec) {
			s.Failover, s.Expect = takesOver(s.Operation), expectedBy(s.Operation)
		}))
		w.failsWith(w.start("late", v1beta1.OperationFailover, repetition.Spec.DeepCopyInto), v1beta1.ReasonOutageOver, "undone")
	})
}

func TestFailoverAndPoints(t *testing.T) {
	graceful := func(s *v1beta1.RecoveryRunSpec) {
		s.Failover = takesOver(s.Operation)
		s.Expect.State = v1beta1.ExpectAlive
	}
	t.Run("the old cluster gets a point", func(t *testing.T) {
		w := newStoring(t, nil)
		w.standby()
		w.existing(earlier)
		w.succeeds(w.start("over", v1beta1.OperationFailover, graceful))
		w.stopGit()
		w.succeeds(w.start("back", v1beta1.OperationFailback, func(s *v1beta1.RecoveryRunSpec) { graceful(s); lastVerified(s) }))
	})
	t.Run("a broken store keeps only a working cluster", func(t *testing.T) {
		w := newStoring(t, nil)
		w.standby()
		w.existing(earlier)
		w.breakStore()
		w.failsWith(w.start("over", v1beta1.OperationFailover, graceful), v1beta1.ReasonUnrecoverable, "no recovery point is stored for plan plan")
		_, name := w.outage(v1beta1.FailoverPolicySpec{
			Mode: v1beta1.FailoverAutomatic, StandbyRef: &v1beta1.PlanReference{Name: "other"},
		})
		w.succeeds(name)
	})
}

// repeatMorning lets a scheduled rebuild fail in Waves, and returns its repetition.
func (w *storing) repeatMorning() string {
	first := w.failsWith(w.start("morning", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonNotApplied)
	if first.Status.FallbackCause == "" {
		w.t.Fatalf("no fallback is due: %+v", first.Status)
	}
	w.engine.applyErr = nil
	w.clock.Step(-2 * time.Hour) // a repetition follows at once
	return w.start("repeated", v1beta1.OperationRebuild, func(s *v1beta1.RecoveryRunSpec) {
		s.Schedule = first.Spec.Schedule.DeepCopy()
		s.Skipped = first.Status.FallbackDue()
	})
}

func TestMorningComes(t *testing.T) {
	t.Run("for an imported cluster", func(t *testing.T) {
		w := newStoring(t, nil)
		w.existing(earlier)
		w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
		w.pushCrash()
		w.succeeds(w.repeatMorning())
	})
	t.Run("for an imported cluster whose newest point has the bad commit", func(t *testing.T) {
		w := newStoring(t, nil)
		w.existing(earlier)
		w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
		w.pushCrash()
		w.existing(earlier)
		w.succeeds(w.start("next-night", v1beta1.OperationTeardown, nil))
		if commit := w.succeeds(w.repeatMorning()).Status.Pinned.Commit; commit != w.good {
			t.Errorf("the repetition used commit %s again", commit)
		}
	})
	t.Run("if the failed cluster cannot be checked for losses", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.pushCrash()
		w.engine.lossErr = errors.New("metrics.k8s.io/v1beta1 has no backend")
		name := w.repeatMorning()
		w.retries(name)
		w.clock.Step(2 * time.Minute)
		w.succeeds(name)
	})
	t.Run("if Git hangs", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.silenceGit() // the wait takes real time, so the server hangs only when little is left
		name := w.start("morning", v1beta1.OperationRebuild, w.scheduled)
		w.clock.SetTime(recovery.Deadline(w.retries(name)).Add(-2 * time.Second))
		w.git.Instead(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }))
		w.fallsBack(name, "half of the time")
	})
	t.Run("and names the author of manifests without a Cluster", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		bad := w.repo.Commit(map[string]string{"capi/cluster.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n"})
		w.fallsBack(w.start("morning", v1beta1.OperationRebuild, w.scheduled), bad[:12]+` by \w`)
	})
}

// TestLateRepetitionChecksForLosses has a cluster that users may have fixed and used while a hold kept the schedule away.
func TestLateRepetitionChecksForLosses(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	w.pushCrash()
	name := w.repeatMorning()
	w.clock.Step(6 * time.Hour)
	w.engine.lossErr = errors.New("metrics.k8s.io/v1beta1 has no backend")
	w.retries(name)
	w.clock.Step(2 * time.Minute)
	w.failsWith(name, v1beta1.ReasonLossUnknown)
}

// TestPlanThatBreaksAGoodCommit changes the plan instead of the repository.
func TestPlanThatBreaksAGoodCommit(t *testing.T) {
	w := newStoring(t, nil)
	w.good = w.repo.Commit(map[string]string{"more/all.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: more, namespace: default}\n"})
	w.verifiedAndDown()
	w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.State = append(s.State, v1beta1.StatePath{Path: "more"}) })
	w.engine.applyErr = recovery.Faultf(v1beta1.ReasonNotApplied, "it crashes")
	if run := w.succeeds(w.repeatMorning()); len(run.Status.Blockers) > 0 || w.clusterRecord("dev").FailedCommit == nil {
		t.Errorf("the point has the blockers %+v, and the record the failure %+v", run.Status.Blockers, w.clusterRecord("dev").FailedCommit)
	}

	var o Options
	w.configure(&o)
	p, _, err := o.Points.Choose(t.Context(), point.Query{ID: w.storeID("dev"), Newest: true})
	w.must(err)
	w.must(w.store.Store.Delete(t.Context(), w.planNow()))
	w.must(w.restore(p))
	if state := w.planNow().Spec.State; len(state) != 2 {
		t.Errorf("the restored plan has the paths of the old point: %+v", state)
	}
}

// fallsBack checks that a run succeeds with the good commit, for a reason that matches the pattern.
func (w *storing) fallsBack(name, pattern string) *v1beta1.RecoveryRun {
	w.t.Helper()
	run := w.succeeds(name)
	note := recovery.PointNote(run)
	if run.Status.Pinned.Commit != w.good || !regexp.MustCompile("(?s)"+pattern+".*; the run uses recovery point").MatchString(note) {
		w.t.Errorf("run %s has commit %s and the note %q", name, run.Status.Pinned.Commit, note)
	}
	return run
}
