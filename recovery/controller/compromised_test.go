package controller

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/hub"
	"github.com/refloat-dev/refloat/recovery/point"
)

func withFenceHook(p *v1beta1.RecoveryPlan) {
	p.Spec.Failover = &v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: &v1beta1.Hook{URL: "https://power.example.com/off"}}}
}

// attacked verifies a good commit and then that of an attacker, and marks the plan.
func attacked(t *testing.T, change func(*v1beta1.RecoveryPlan)) (w *storing, bad string) {
	w = newStoring(t, change)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.clock.Step(time.Hour)
	since := metav1.NewTime(w.clock.Now()).Rfc3339Copy()
	bad = w.repo.Commit(map[string]string{"state/planted.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: planted, namespace: default}\n"})
	w.succeeds(w.start("unaware", v1beta1.OperationDrill, nil))
	w.mark(since)
	return w, bad
}

// mark does what refloat rebuild --compromised does before it starts a run, with a name that does not depend on the time.
func (w *storing) mark(since metav1.Time) {
	w.must(w.r.Points.Mark(w.t.Context(), w.planNow(), since, "dev-2"))
	w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name, s.Cluster.NameInGit = "dev-2", "dev" })
	clear(w.deletes)
}

func (w *storing) unmark() { w.must(w.r.Points.Unmark(w.t.Context(), w.planNow())) }

func (w *storing) changePlan(change func(*v1beta1.RecoveryPlanSpec)) {
	plan := w.planNow()
	change(&plan.Spec)
	w.must(w.store.Store.Update(w.t.Context(), plan))
}

// keptAndReplaced checks the end of a rebuild after an attack.
func (w *storing) keptAndReplaced(run *v1beta1.RecoveryRun) {
	w.t.Helper()
	old := w.cluster("dev")
	if !ptr.Deref(old.Spec.Paused, false) || old.Annotations[keys.AnnotationPlan] != "compromised/plan" || len(w.deletes) > 0 {
		w.t.Errorf("the old Cluster has %v and %+v; deletions: %v", old.Annotations, old.Spec, w.deletes)
	}
	if s := run.Status; s.Pinned.Commit != w.good || s.Target.Name != "dev-2" {
		w.t.Errorf("the run has commit %s and the target %+v", s.Pinned.Commit, s.Target)
	}
	w.hasNoKeys("dev-2")
}

func TestUnreadablePointDoesNotAllowARelease(t *testing.T) {
	w, _ := attacked(t, nil)
	unreadable := v1beta1.RecoveryPoint{Name: "unreadable", Problem: "it is damaged"}
	for want, points := range map[string][]v1beta1.RecoveryPoint{
		"stored during the attack": {unreadable, {Name: "suspect", Suspect: true}},
		"it is damaged":            {unreadable},
	} {
		plan := w.planNow()
		plan.Status.Points = points
		if _, err := ReleasePlan(t.Context(), w.store.Store, w.r.Engine, plan, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestRebuildAfterAnAttack(t *testing.T) {
	w, bad := attacked(t, func(p *v1beta1.RecoveryPlan) {
		withFenceHook(p)
		p.Spec.Cluster.CA = v1beta1.CAKeep
	})
	var schedule v1beta1.RecoveryRunSpec
	w.scheduled(&schedule)
	scheduled := func(s *v1beta1.RecoveryRunSpec) { s.Schedule = schedule.Schedule }
	w.failsWith(w.start("evening", v1beta1.OperationTeardown, scheduled), v1beta1.ReasonInvalid, "is not isolated yet")
	w.failsWith(w.start("newest", v1beta1.OperationRebuild, func(s *v1beta1.RecoveryRunSpec) { s.Point = &v1beta1.PointSelector{Commit: bad} }), v1beta1.ReasonPointUnusable)
	if _, err := ReleasePlan(t.Context(), w.store.Store, w.r.Engine, w.planNow(), nil); err == nil || !strings.Contains(err.Error(), "stored during the attack") {
		t.Errorf("a release before the rebuild: %v", err)
	}
	if _, err := NewRegistrar(t.Context(), access.ForUser(w.store.Store, ""), &rest.Config{}, w.planNow()); err == nil {
		t.Error("a hub can get the cluster before the release")
	}
	run := w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	w.keptAndReplaced(run)
	if body := w.posts[0].Body.(failover.Message); body.Kind != "Fence" || body.From.UID != w.uid("dev") || body.To.Cluster != "dev-2" || !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionFenced) {
		t.Errorf("the hook got %+v; conditions: %+v", body, run.Status.Conditions)
	}
	wantCalls(t, run, "Fence fence Done")
	if e := w.report(run).Exposure; e == nil || len(e.Secrets) != 3 || e.Secrets[2].ID != "Secret default/planted" || len(e.Commits) != 1 || e.Commits[0].Commit != bad {
		t.Errorf("the exposure is %+v", e)
	}
	if points := w.planNow().Status.Points; len(points) != 3 || points[0].Suspect || !points[1].Suspect || points[2].Suspect {
		t.Errorf("the points are %+v", points)
	}
	if v := w.checked("plan"); !slices.ContainsFunc(v.Findings, func(b v1beta1.Finding) bool {
		return strings.Contains(b.Message, "refloat cluster release")
	}) {
		t.Errorf("refloat check: %+v", v)
	}

	w.succeeds(w.start("night", v1beta1.OperationTeardown, scheduled))
	morning := w.succeeds(w.start("morning", v1beta1.OperationRebuild, scheduled))
	if morning.Status.Pinned.Commit != w.good || len(w.calls()) != 1 {
		t.Errorf("the schedule used commit %s, and the hooks were %v", morning.Status.Pinned.Commit, w.calls())
	}
	if e := w.report(morning).Exposure; len(e.Secrets) != 3 {
		t.Errorf("the exposure of the second rebuild is %+v", e)
	}
}

// TestKeysOfACompromisedClusterAreRetired releases the plan while its new cluster is down.
func TestKeysOfACompromisedClusterAreRetired(t *testing.T) {
	w := newStoring(t, keep)
	w.identity(w.existing(earlier), "ca", "sa")
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.clock.Step(time.Hour)
	w.mark(metav1.NewTime(w.clock.Now()))
	w.keptAndReplaced(w.succeeds(w.start("run", v1beta1.OperationRebuild, nil)))
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	w.must(w.release())
	w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil))
	w.hasNoKeys("dev-2")
}

// TestReplacementNeedsNoKeptSecret covers a Secret whose only copy was saved during the attack. The replacement does
// not get that copy, and a record that listed it would block every rebuild.
func TestReplacementNeedsNoKeptSecret(t *testing.T) {
	w := keeping(t, http.StatusOK)
	w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
	w.clock.Step(time.Hour)
	since := metav1.NewTime(w.clock.Now())
	w.clock.Step(time.Hour)
	w.succeeds(w.start("unaware", v1beta1.OperationRebuild, nil))
	w.mark(since)

	if kept := w.clusterRecord("dev").KeptSecrets; len(kept) != 1 {
		t.Errorf("the record of the compromised cluster lists %v, want its Secret", kept)
	}
	if kept := w.clusterRecord("dev-2").KeptSecrets; len(kept) > 0 {
		t.Errorf("the record of the replacement lists %v", kept)
	}
	w.keptAndReplaced(w.succeeds(w.start("run", v1beta1.OperationRebuild, nil)))
}

// TestKeysFollowTheClusterBackToItsName takes the guide's way to the old name. Another attack closes it for the keys.
func TestKeysFollowTheClusterBackToItsName(t *testing.T) {
	w := newStoring(t, keep)
	w.identity(w.existing(earlier), "ca", "sa")
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.clock.Step(time.Hour)
	w.mark(metav1.NewTime(w.clock.Now()))
	w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	w.unmark()
	w.identity(capi.Incarnation{Name: "dev-2", UID: w.uid("dev-2")}, "ca", "sa")
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))

	renamed := w.planNow()
	renamed.Spec.Cluster.Name, renamed.Spec.Cluster.NameInGit = "dev", ""
	if saved, _, err := w.r.Points.CAKeysOf(t.Context(), recovery.PlanScope(renamed), nil); err != nil || len(saved) != 2 {
		t.Errorf("under its old name, the cluster gets %d parts of its keys: %v", len(saved), err)
	}
	w.clock.Step(time.Hour)
	w.must(w.r.Points.Mark(t.Context(), w.planNow(), metav1.NewTime(w.clock.Now()), "dev-3"))
	if at := w.clusterRecord("dev").CAKeysSavedAt; at != nil {
		t.Errorf("after another attack, the first record lists the keys of %v", at)
	}
}

func TestAttackWithoutGit(t *testing.T) {
	w, _ := attacked(t, nil)
	w.stopGit()
	run := w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	w.keptAndReplaced(run)
	if lacks := strings.Join(w.report(run).Exposure.Incomplete, "; "); !strings.Contains(lacks, "the later commits") || !meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionFenced) {
		t.Errorf("not listed: %s; conditions: %+v", lacks, run.Status.Conditions)
	}
}

func TestFailedFenceHookIsCalledByTheNextRun(t *testing.T) {
	w, _ := attacked(t, withFenceHook)
	w.hook = func(httpclient.Message) (string, error) {
		if !ptr.Deref(w.cluster("dev").Spec.Paused, false) || recovery.FenceRecord(w.run("refused")) == nil {
			t.Error("the hook was called before the Cluster was paused and the call was recorded")
		}
		return "", httpclient.Refusal("403 Forbidden")
	}
	wantCalls(t, w.failsWith(w.start("refused", v1beta1.OperationRebuild, nil), v1beta1.ReasonHookFailed), "Fence fence Refused")
	if names := w.clusters(); len(names) != 1 {
		t.Errorf("the Clusters are %v", names)
	}
	w.hook = nil
	w.keptAndReplaced(w.succeeds(w.start("run", v1beta1.OperationRebuild, nil)))
	if len(w.calls()) != 2 {
		t.Errorf("the hooks were %v", w.calls())
	}
}

func TestOnlyTheOwnClusterIsIsolated(t *testing.T) {
	w, _ := attacked(t, nil)
	w.edit("dev", func(c *clusterv1.Cluster) { c.Annotations[keys.AnnotationPlan] = "other" })
	w.failsWith(w.start("run", v1beta1.OperationRebuild, nil), v1beta1.ReasonForeignCluster)
	if w.cluster("dev").Spec.Paused != nil {
		t.Error("the Cluster of another plan was paused")
	}
}

func TestIsolationNeedsTheApprovalOfADeletion(t *testing.T) {
	w, _ := attacked(t, needsApproval)
	w.requestBy("ada", "run", v1beta1.OperationRebuild)
	w.stopIn("run", v1beta1.PhaseApproval)
	if w.cluster("dev").Spec.Paused != nil {
		t.Error("the Cluster was paused before the approval")
	}
	w.approver = "grace"
	w.keptAndReplaced(w.succeeds("run"))
}

func TestIsolationSurvivesKillAtEveryWrite(t *testing.T) {
	// isolate kills the controller at write n of the isolation, or never if n is 0. It returns the
	// number of writes of the isolation.
	isolate := func(n int, after bool) int {
		w, _ := attacked(t, withFenceHook)
		name := w.start("run", v1beta1.OperationRebuild, nil)
		w.stopIn(name, v1beta1.PhaseIsolate)
		before := w.writes
		w.killAt, w.after = before+n, after
		w.stopIn(name, v1beta1.PhaseProvision)
		writes := w.writes - before
		w.keptAndReplaced(w.succeeds(name))
		return writes
	}
	// The phase has too few writes for a sample. The last write is the first one of the next phase.
	for n := range isolate(0, false) + 1 {
		isolate(n+1, false)
		isolate(n+1, true)
	}
}

// toStandby creates a second plan with the same repository, and returns the request for a failover to it.
func (w *storing) toStandby() func(*v1beta1.RecoveryRunSpec) {
	standby := &v1beta1.RecoveryPlan{Namespace: namespace, Name: "standby", UID: "standby", Spec: w.planNow().Spec}
	standby.Spec.Cluster.Name, standby.Spec.Cluster.NameInGit = "standby", "dev"
	w.must(w.store.Store.Create(w.t.Context(), standby))
	return func(s *v1beta1.RecoveryRunSpec) {
		s.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "standby"}}
		s.Expect.State = v1beta1.ExpectAlive
	}
}

func TestNoFailoverToAStandbyThatTrustsTheRepository(t *testing.T) {
	w, _ := attacked(t, nil)
	w.edit("dev", func(c *clusterv1.Cluster) { c.Annotations[keys.AnnotationPlan] = "compromised/plan" })
	w.failsWith(w.start("run", v1beta1.OperationFailover, w.toStandby()), v1beta1.ReasonRepositoryUnusable, "still trusts the same repository")
}

func TestMarkCancelsStartedRuns(t *testing.T) {
	for _, test := range []struct {
		operation v1beta1.Operation
		phase     v1beta1.Phase
	}{
		{v1beta1.OperationTeardown, v1beta1.PhaseTeardown},
		{v1beta1.OperationRebuild, v1beta1.PhaseTeardown},
		{v1beta1.OperationRebuild, v1beta1.PhaseProvision},
		{v1beta1.OperationFailover, v1beta1.PhaseFence},
	} {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		var request func(*v1beta1.RecoveryRunSpec)
		if test.operation == v1beta1.OperationFailover {
			request = w.toStandby()
		}
		w.stopIn(w.start("run", test.operation, request), test.phase)
		w.mark(metav1.NewTime(w.clock.Now()))
		run := w.failsWith("run", v1beta1.ReasonCancelled, "plan plan was marked as compromised")
		if len(w.deletes) > 0 || run.Status.Target != nil && run.Status.Target.UID != "" {
			t.Errorf("%+v: the run deleted %v and created %+v", test, w.deletes, run.Status.Target)
		}
	}
}

func TestOwnerOfACompromisedClusterStaysSuspended(t *testing.T) {
	w, _ := attacked(t, nil)
	w.appliedByFlux("{}")
	run := w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	w.keptAndReplaced(run)
	w.succeeds(w.start("again", v1beta1.OperationRebuild, nil))
	if owners := run.Status.GitOpsOwners; !w.owner().Suspended() || len(owners) != 1 || !strings.Contains(owners[0].Outcome, "evidence") {
		t.Errorf("suspended is %t, and the run says %+v", w.owner().Suspended(), owners)
	}
}

func TestHubLosesTheCompromisedClusterAndWaitsForTheRelease(t *testing.T) {
	w, _ := attacked(t, func(p *v1beta1.RecoveryPlan) { p.Spec.Hubs = []v1beta1.Hub{hookHub} })
	w.posts = nil
	wantCalls(t, w.succeeds(w.start("run", v1beta1.OperationRebuild, nil)), "Detach cmdb Done")
	if len(w.posts) != 1 || w.posts[0].Body.(hub.Message).UID != w.uid("dev") {
		t.Errorf("the hub got %+v", w.posts)
	}
}

func TestRenamedClusterSharesNoAddress(t *testing.T) {
	for name, later := range map[string]func(*storing){
		"beside the old cluster": func(*storing) {},
		"on a new management cluster": func(w *storing) {
			since := *w.planNow().CompromisedSince()
			w.unmark()
			w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name, s.Cluster.NameInGit = "dev", "" })
			w.succeeds(w.start("gone", v1beta1.OperationTeardown, nil))
			w.mark(since)
		},
		"after the release": func(w *storing) {
			w.unmark()
			w.edit("dev", func(c *clusterv1.Cluster) { c.Annotations[keys.AnnotationPlan] = "compromised/plan" })
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newStoring(t, nil)
			// Renaming removes the endpoint, but not another field with its address.
			file := strings.Replace(w.clusterFile("dev"), "spec:\n", "spec:\n  controlPlaneEndpoint: {host: 192.0.2.10, port: 6443}\n", 1)
			w.repo.Commit(map[string]string{"capi/cluster.yaml": strings.Replace(file, "replicas: 1", "replicas: 1\n  announce: 192.0.2.10", 1)})
			w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
			w.clock.Step(time.Hour)
			w.mark(metav1.NewTime(w.clock.Now()))
			later(w)
			run := w.until(w.start("run", v1beta1.OperationRebuild, nil), "its end", func(run *v1beta1.RecoveryRun) bool { return run.Status.FinishedAt != nil })
			if f := run.Status.Failure; f == nil || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, "192.0.2.10") {
				t.Errorf("the failure is %+v", f)
			}
		})
	}
}

func TestDrillOfARenamedPlan(t *testing.T) {
	w, _ := attacked(t, nil)
	w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	run := w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
	if names := w.clusters(); run.Status.Pinned.Commit != w.good || len(names) != 2 {
		t.Errorf("the drill used commit %s, and left the Clusters %v", run.Status.Pinned.Commit, names)
	}
}

func TestPointsOfACompromisedPlanDoNotExpire(t *testing.T) {
	w, _ := attacked(t, nil)
	w.succeeds(w.start("replacement", v1beta1.OperationRebuild, nil))
	left := func() int {
		w.must(w.r.Points.Prune(t.Context(), point.Retention{}))
		entries, err := w.r.Points.Points.List(t.Context(), w.storeID("dev"))
		w.must(err)
		return len(entries)
	}
	if n := left(); n != 3 {
		t.Errorf("%d points are left during the attack", n)
	}
	w.unmark()
	if n := left(); n != 1 {
		t.Errorf("%d points are left without the mark", n)
	}
}

func TestInvalidIdentityDoesNotStopPruning(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.succeeds(w.start("second", v1beta1.OperationRebuild, nil))
	w.secondPlan("other", func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name = "other" })
	record := recordOf("other")
	record.Spec.StoreID, record.Spec.Compromise = "invalid", &v1beta1.Compromise{Since: metav1.NewTime(w.clock.Now()), Replacement: "other"}
	w.must(w.store.Store.Create(t.Context(), record))
	w.clock.Step(time.Hour)
	w.must(w.r.Points.Prune(t.Context(), point.Retention{}))
	if entries, err := w.r.Points.Points.List(t.Context(), w.storeID("dev")); err != nil || len(entries) != 1 {
		t.Errorf("%d points are left: %v", len(entries), err)
	}
}

// TestMarkOnRequest kills the controller at each write of the mark, and repeats the command.
func TestMarkOnRequest(t *testing.T) {
	for write := 1; write <= 3; write++ {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		err := request.MarkCompromised(t.Context(), w.asRoot(), w.planNow(), metav1.Unix(1e9, 0))
		if !strings.Contains(fmt.Sprint(err), "nothing was changed") || w.planNow().Status.Compromise != nil {
			t.Errorf("a mark before the first point: %v", err)
		}
		w.clock.Step(time.Hour)
		since := metav1.NewTime(w.clock.Now())
		w.killAt, w.after = w.writes+write, true
		if err := request.MarkCompromised(t.Context(), w.asRoot(), w.planNow(), since); err == nil {
			t.Fatalf("the controller was not killed at write %d", write)
		}
		w.replace()
		w.failsWith(w.start("evening", v1beta1.OperationTeardown, nil), v1beta1.ReasonInvalid, "kept as evidence")
		w.must(request.MarkCompromised(t.Context(), w.asRoot(), w.planNow(), since))
		run := w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
		if names := w.clusters(); len(names) != 2 || !run.Status.Pinned.CompromisedSince.Equal(&since) {
			t.Errorf("write %d: the Clusters are %v, and the run has the mark %v", write, names, run.Status.Pinned.CompromisedSince)
		}
	}
}

// TestMarkOutlivesItsPlan creates the plan again under other names, as Flux would from the files before and after the attack.
func TestMarkOutlivesItsPlan(t *testing.T) {
	w, _ := attacked(t, nil)
	w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	before := w.secondPlan("before", func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name, s.Cluster.NameInGit = "dev", "" })
	after := w.secondPlan("after", func(*v1beta1.RecoveryPlanSpec) {})
	w.must(w.store.Store.Delete(t.Context(), w.planNow()))
	w.failsWith(w.start("old", v1beta1.OperationRebuild, before), v1beta1.ReasonInvalid, "Set spec.cluster.name to dev-2")
	if run := w.succeeds(w.start("new", v1beta1.OperationRebuild, after)); run.Status.Pinned.Commit != w.good {
		t.Errorf("the renamed plan used commit %s", run.Status.Pinned.Commit)
	}
}

func TestRestoreAfterAnAttackKeepsTheMark(t *testing.T) {
	w, _ := attacked(t, nil)
	w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	w.loseManagement()
	w.must(w.restore(w.newestPoint()))
	if run := w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil)); run.Status.Pinned.Commit != w.good {
		t.Errorf("the restored plan used commit %s", run.Status.Pinned.Commit)
	}
	if w.planNow().Status.Compromise == nil {
		t.Error("the plan does not show the mark")
	}
}

// TestMarkOutlivesTheRecordOfTheReplacement deletes that record while the cluster is down.
func TestMarkOutlivesTheRecordOfTheReplacement(t *testing.T) {
	w, _ := attacked(t, nil)
	w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	w.must(w.store.Store.Delete(t.Context(), recordOf("dev-2")))
	if run := w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil)); run.Status.Pinned.Commit != w.good {
		t.Errorf("the run used commit %s", run.Status.Pinned.Commit)
	}
	if w.clusterRecord("dev-2").Compromise == nil {
		t.Error("the new record has no mark")
	}

	w.must(w.store.Store.Delete(t.Context(), recordOf("dev-2")))
	w.unmark()
	if mark := w.clusterRecord("dev").Compromise; mark != nil {
		t.Errorf("after the release, the compromised cluster has the mark %+v", mark)
	}
}

func TestMarkOutlivesAllRecords(t *testing.T) {
	edit := func(change func(*v1beta1.ClusterRecordSpec)) func(*storing) {
		return func(w *storing) {
			for _, cluster := range []string{"dev", "dev-2"} {
				w.must(w.r.ChangeClusterRecord(w.t.Context(), namespace, cluster, func(record *v1beta1.ClusterRecordSpec) error {
					change(record)
					return nil
				}))
			}
		}
	}
	for name, damage := range map[string]func(*storing){
		"edited": edit(func(record *v1beta1.ClusterRecordSpec) { record.Compromise = nil }),
		"older": edit(func(record *v1beta1.ClusterRecordSpec) {
			record.Compromise.Since.Time = record.Compromise.Since.Add(time.Hour)
		}),
		"deleted": func(w *storing) {
			w.deleteRecords()
			w.failsWith(w.start("blind", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonPointUnusable)
			w.must(w.restore(w.newestPoint()))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := attacked(t, nil)
			since := w.planNow().CompromisedSince()
			w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
			w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
			points := w.stored("point-*/*")
			damage(w)
			if w.must(w.r.Points.Prune(t.Context(), point.Retention{})); len(w.stored("point-*/*")) != len(points) {
				t.Error("points of the marked plan were deleted")
			}
			run := w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil))
			if run.Status.Pinned.Commit != w.good || !since.Equal(w.planNow().CompromisedSince()) {
				t.Errorf("the run used commit %s, and the mark is %+v", run.Status.Pinned.Commit, w.planNow().Status.Compromise)
			}
			if w.unmark(); w.planNow().Status.Compromise != nil {
				t.Error("a user cannot remove the mark")
			}
		})
	}
}

func TestMarkThatWasTooEarlyIsCorrected(t *testing.T) {
	w, _ := attacked(t, nil)
	later := metav1.NewTime(w.planNow().CompromisedSince().Add(time.Hour))
	w.must(w.r.ChangeClusterRecord(t.Context(), namespace, "dev-2", func(record *v1beta1.ClusterRecordSpec) error {
		record.Compromise.Since = later
		return nil
	}))
	if w.mark(later); !later.Equal(w.planNow().CompromisedSince()) {
		t.Errorf("the mark is %+v", w.planNow().Status.Compromise)
	}
}
