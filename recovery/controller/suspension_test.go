package controller

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/hub"
)

const followsBranch = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gitrepositories.source.toolkit.fluxcd.io}
spec:
  group: source.toolkit.fluxcd.io
  scope: Namespaced
  names: {kind: GitRepository, plural: gitrepositories}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: default}
spec: {url: "https://git.example.com/fleet.git", interval: 1m, ref: {branch: main}}
`

// withFlux returns a world whose manifests follow a branch, and whose plan has a hub.
func withFlux(t *testing.T) *storing {
	w := newStoring(t, func(p *v1beta1.RecoveryPlan) {
		ignoresLoss(p)
		p.Spec.Hubs = []v1beta1.Hub{hookHub}
	})
	w.good = w.repo.Commit(map[string]string{"state/flux.yaml": followsBranch})
	return w
}

// fallenBack returns a world after a morning with a commit that does not render.
func fallenBack(t *testing.T) *storing {
	w := withFlux(t)
	w.verifiedAndDown()
	w.breakCommit()
	w.posts = nil
	w.succeeds(w.start("morning", v1beta1.OperationRebuild, w.scheduled))
	return w
}

func (w *storing) pushSettings(color string) string {
	const one = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one, namespace: default}\n"
	return w.repo.Commit(map[string]string{"state/all.yaml": one + "data: {color: " + color + "}\n"})
}

func (w *storing) registrations() (n int) {
	for _, m := range w.posts {
		if body, ok := m.Body.(hub.Message); ok && body.Kind != "Detach" {
			n++
		}
	}
	return n
}

func (w *storing) suspended() *v1beta1.SuspendedCluster {
	return w.clusterRecord(w.planNow().Spec.Cluster.Name).Incarnation.Suspended
}

// suspendedIn returns the suspension of the Cluster that a plan has now, unless a user has released it.
func (w *storing) suspendedIn(plan *v1beta1.RecoveryPlan) *v1beta1.SuspendedCluster {
	record := w.clusterRecord(plan.Spec.Cluster.Name)
	return recovery.Suspended(plan, record.IncarnationOf(w.uid(plan.Spec.Cluster.Name)))
}

// staysSuspended lets the next check of the plan run, which must not release its cluster.
func (w *storing) staysSuspended(why string) {
	w.t.Helper()
	w.clock.Step(time.Hour)
	w.evaluate()
	if s := w.suspended(); s == nil || !strings.Contains(s.Message, why) || w.engine.resumptions+w.registrations() > 0 {
		w.t.Fatalf("want %q: the record has %+v after %d resumptions and the calls %v", why, s, w.engine.resumptions, w.calls())
	}
}

// isReleased lets the next check of the plan run, which must release its cluster.
func (w *storing) isReleased() {
	w.t.Helper()
	w.clock.Step(time.Hour)
	w.evaluate()
	if s := w.suspended(); s != nil || w.engine.resumptions == 0 || w.registrations() == 0 {
		w.t.Fatalf("the record has %+v after %d resumptions and the calls %v", s, w.engine.resumptions, w.calls())
	}
}

func (w *storing) release() error {
	_, err := ReleasePlan(w.t.Context(), w.store.Store, w.r.Engine, w.planNow(), nil)
	return err
}

func TestFallbackSuspendsGitOpsUntilAFix(t *testing.T) {
	w := fallenBack(t)
	run := w.run("morning")
	wantCalls(t, run)
	if notes := w.report(run).Notes; len(notes) < 2 || !strings.Contains(notes[1], "GitOps is suspended") {
		t.Errorf("the notes are %q", notes)
	}
	w.replace()
	if m, err := w.r.Renderer.Render(t.Context(), recovery.ScopeOf(run), w.good); err != nil || !m.Rendered.Suspended || m.Differs(run) {
		t.Errorf("after a restart, the run renders %+v, %v", m, err)
	}
	if _, err := NewRegistrar(t.Context(), access.ForUser(w.store.Store, ""), &rest.Config{}, w.planNow()); err == nil {
		t.Error("a hub can get the cluster before the release")
	}
	w.staysSuspended("does not pass")
	if next := w.planNow().Status.Check.NextAt.Sub(w.clock.Now()); next > 5*time.Minute {
		t.Errorf("a fix waits for %s", next)
	}
	w.pushSettings("green")
	w.isReleased()
}

func TestRenamedPlanReleasesItsCluster(t *testing.T) {
	w := fallenBack(t)
	w.secondPlan("renamed", func(*v1beta1.RecoveryPlanSpec) {})
	w.pushSettings("green")
	releases := func() bool {
		w.clock.Step(time.Hour)
		_, err := w.r.planChecks.Reconcile(t.Context(), requestFor("renamed"))
		w.must(err)
		return w.engine.resumptions > 0 && w.clusterRecord("dev").Incarnation.Suspended == nil
	}
	if releases() {
		t.Fatal("a second plan released the cluster")
	}
	if w.renamedTo("renamed"); !releases() {
		t.Errorf("the record has %+v", w.clusterRecord("dev").Incarnation.Suspended)
	}
}

func TestNextMorningIsSuspendedAgain(t *testing.T) {
	w := fallenBack(t)
	by := w.run("morning").Spec.Schedule
	scheduled := func(s *v1beta1.RecoveryRunSpec) { s.Schedule = &v1beta1.ScheduledTime{Name: by.Name, UID: by.UID} }
	w.succeeds(w.start("next-night", v1beta1.OperationTeardown, scheduled))
	w.succeeds(w.start("next-morning", v1beta1.OperationRebuild, scheduled))
	if w.suspendedIn(w.planNow()) == nil {
		t.Errorf("the record has %+v", w.suspended())
	}
	w.staysSuspended("does not pass")

	w.succeeds(w.start("third-night", v1beta1.OperationTeardown, scheduled))
	w.pushSettings("green")
	run := w.succeeds(w.start("third-morning", v1beta1.OperationRebuild, scheduled))
	wantCalls(t, run, "Register cmdb Done")
	w.evaluate()
	if s := w.suspended(); s != nil || run.Status.Pinned.Suspension != nil || w.engine.resumptions > 0 {
		t.Errorf("the record has %+v, and the run %+v", s, run.Status.Pinned.Suspension)
	}
}

func TestCommitThatFailedInWavesDoesNotRelease(t *testing.T) {
	w := withFlux(t)
	w.verifiedAndDown()
	w.pushCrash()
	w.posts = nil
	w.succeeds(w.repeatMorning())
	w.repo.Commit(map[string]string{"README.md": "no manifests change"})
	w.staysSuspended("does not pass")
	w.pushSettings("green")
	w.isReleased()
}

func TestUserChoosesAPoint(t *testing.T) {
	begin := func(t *testing.T, meanwhile func(*storing)) (*storing, *v1beta1.RecoveryRun) {
		w := withFlux(t)
		w.verifiedAndDown()
		meanwhile(w)
		w.posts = nil
		return w, w.succeeds(w.start("run", v1beta1.OperationRebuild, lastVerified))
	}
	t.Run("the branch has its commit", func(t *testing.T) {
		_, run := begin(t, func(*storing) {})
		if wantCalls(t, run, "Register cmdb Done"); run.Status.Pinned.Suspension != nil {
			t.Error("GitOps is suspended")
		}
	})
	t.Run("the bad commit passes the check", func(t *testing.T) {
		w, _ := begin(t, func(w *storing) { w.pushSettings("red") })
		w.staysSuspended("still has commit")
		w.repo.Commit(map[string]string{"README.md": "no manifests change"})
		w.staysSuspended("same manifests")
		w.pushSettings("green")
		w.isReleased()
	})
	t.Run("Git is down", func(t *testing.T) {
		w, _ := begin(t, (*storing).silenceGit)
		w.staysSuspended("does not pass")
		w.git.Instead(nil)
		w.isReleased()
	})
	t.Run("nothing follows the branch", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.pushSettings("red")
		name := w.start("run", v1beta1.OperationRebuild, lastVerified)
		w.stopIn(name, v1beta1.PhaseProvision)
		w.replace()
		if p := w.succeeds(name).Status.Pinned; p.Suspension != nil || renderChanged(w.run(name)) || w.suspended() != nil {
			t.Errorf("the run pinned %+v", p)
		}
	})
}

func TestNoReleaseThatCouldDeleteData(t *testing.T) {
	w := fallenBack(t)
	w.pushSettings("green")
	for want, prepare := range map[string]func(){
		"could delete a claim": func() { w.engine.loss, w.engine.lossErr = &loss.Preview{Prunes: []string{"a claim"}}, nil },
		"it is unknown":        func() { w.engine.loss, w.engine.lossErr = nil, errors.New("no answer") },
	} {
		prepare()
		if err := w.release(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the user got %v, want %q", err, want)
		}
		w.staysSuspended(want)
	}
	w.engine.loss, w.engine.lossErr = nil, nil
	w.isReleased()
}

func TestCommitThatArrivesAfterTheCheckDoesNotRelease(t *testing.T) {
	w := fallenBack(t)
	checked := w.pushSettings("green")
	w.pushSettings("red")
	w.must(w.r.planChecks.Release(t.Context(), w.planNow(), checked))
	if s := w.suspended(); s == nil || !strings.Contains(s.Message, "not checked yet") || w.engine.resumptions > 0 {
		t.Errorf("the record has %+v", s)
	}
}

func TestOnlyAUserReleasesAfterAnAttack(t *testing.T) {
	w, _ := attacked(t, nil)
	w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	w.pushSettings("green")
	w.staysSuspended("refloat cluster release")
	w.must(w.release())
	if plan := w.planNow(); plan.Status.Compromise != nil || w.suspendedIn(plan) != nil {
		t.Errorf("the plan is %+v", plan)
	}
	for _, cluster := range []string{"dev", "dev-2"} {
		if record, err := w.r.ClusterRecord(t.Context(), namespace, cluster); err != nil || record.Compromise != nil {
			t.Errorf("the record of %s has the mark %+v: %v", cluster, record.Compromise, err)
		}
	}
	w.clock.Step(time.Hour)
	w.evaluate()
	if s := w.suspended(); s != nil || w.engine.resumptions != 1 {
		t.Errorf("the record has %+v after %d resumptions", s, w.engine.resumptions)
	}
}

func TestMarkDuringACheckStopsTheRelease(t *testing.T) {
	w := fallenBack(t)
	fix := w.pushSettings("green")
	w.engine.onLook = func() { w.must(w.r.Points.Mark(t.Context(), w.planNow(), metav1.NewTime(w.clock.Now()), "dev-2")) }
	if err := w.r.planChecks.Release(t.Context(), w.planNow(), fix); err == nil || w.engine.resumptions > 0 {
		t.Errorf("got %v after %d resumptions", err, w.engine.resumptions)
	}
}

// TestReleaseSurvivesKillAtEveryWrite pushes a bad commit after the kill. The cluster must then be suspended or
// released as a whole.
func TestReleaseSurvivesKillAtEveryWrite(t *testing.T) {
	finished := 0
	for n := 1; ; n++ {
		w := fallenBack(t)
		w.pushSettings("green")
		w.killAt, w.after = w.writes+(n+1)/2, n%2 == 0
		if _, err := w.r.planChecks.Reconcile(t.Context(), requestFor("plan")); !errors.Is(err, errKilled) {
			break
		}
		w.replace()
		w.breakCommit()
		if s := w.suspended(); s != nil && s.ReleasedAt == nil {
			w.staysSuspended("does not pass")
			continue
		}
		w.evaluate() // no time has passed
		if s := w.suspended(); s != nil || w.engine.resumptions == 0 || len(w.calls()) != 1 {
			t.Errorf("after kill %d, the record has %+v after %d resumptions and the calls %v", n, s, w.engine.resumptions, w.calls())
		}
		finished++
	}
	if finished < 4 {
		t.Errorf("only %d kills hit the release", finished)
	}
}

func TestReleaseTriesAHubAgain(t *testing.T) {
	w := fallenBack(t)
	w.pushSettings("green")
	w.hook = func(httpclient.Message) (string, error) { return "", httpclient.Refusal("403 Forbidden") }
	w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Hubs[0].Timeout.Duration = time.Second })
	w.evaluate()
	if s := w.suspended(); s == nil || s.ReleasedAt == nil || !strings.Contains(s.Message, "hub cmdb") {
		t.Fatalf("the record has %+v", s)
	}
	w.hook = nil
	w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Hubs[0] = hookHub })
	w.isReleased()
}

func TestFailedTeardownGivesASuspendedClusterToNoHub(t *testing.T) {
	w := fallenBack(t)
	w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Hubs = append(s.Hubs, brokenHub) })
	run := w.failsWith(w.start("next-night", v1beta1.OperationTeardown, nil), v1beta1.ReasonHubRefused)
	wantCalls(t, run, "Detach cmdb Done", "Detach argo Refused")
}

func TestFailoverAndSuspension(t *testing.T) {
	toStandby := v1beta1.FailoverPolicySpec{Mode: v1beta1.FailoverAutomatic}
	toStandby.StandbyRef = &v1beta1.PlanReference{Name: "other"}
	ofOther := func(s *v1beta1.RecoveryRunSpec) { s.PlanRef.Name = "other" }
	begin := func(t *testing.T) *storing {
		w := withFlux(t)
		w.standby()
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		return w
	}
	t.Run("it continues on the cluster of the bad commit", func(t *testing.T) {
		w := begin(t)
		bad := w.pushCrash()
		w.succeeds(w.repeat(w.outage(toStandby)))
		other, err := w.r.PlanNamed(t.Context(), namespace, "other")
		if s := w.suspendedIn(other); err != nil || s == nil || s.Avoid != bad || w.engine.suspensions != 1 {
			t.Errorf("the standby has %+v after %d suspensions: %v", s, w.engine.suspensions, err)
		}
	})
	t.Run("a later one from Git resumes that cluster", func(t *testing.T) {
		w := begin(t)
		w.pushCrash()
		again := w.repeat(w.outage(toStandby))
		w.engine.applyErr = recovery.Faultf(v1beta1.ReasonNotApplied, "the point fails, too")
		w.failsWith(again, v1beta1.ReasonNotApplied)
		w.engine.applyErr = nil
		w.repo.Commit(map[string]string{"state/fix.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: fix, namespace: default}\n"})
		run := w.succeeds(w.start("by-hand", v1beta1.OperationFailover, func(s *v1beta1.RecoveryRunSpec) {
			s.Failover, s.Expect = takesOver(s.Operation), expectedBy(s.Operation)
		}))
		if run.Status.Retried == nil || w.engine.suspensions != 1 || w.engine.resumptions != 1 {
			t.Errorf("%d suspensions and %d resumptions, after %+v", w.engine.suspensions, w.engine.resumptions, run.Status.Retried)
		}
	})
	t.Run("a running standby is compared as it is", func(t *testing.T) {
		w := begin(t)
		w.succeeds(w.start("warm", v1beta1.OperationRebuild, ofOther))
		w.breakCommit()
		_, name := w.outage(toStandby)
		run := w.succeeds(name)
		says := slices.ContainsFunc(w.report(run).Notes, func(n string) bool { return strings.Contains(n, "not suspended in the standby") })
		if p := run.Status.Pinned; !says || p.Suspension != nil || p.RenderDigest != w.run("warm").Status.Pinned.RenderDigest {
			t.Errorf("the run pinned %+v, and notes %q", p, w.report(run).Notes)
		}
	})
	t.Run("so is a suspended one", func(t *testing.T) {
		w := begin(t)
		w.silenceGit()
		w.succeeds(w.start("warm", v1beta1.OperationRebuild, func(s *v1beta1.RecoveryRunSpec) { ofOther(s); lastVerified(s) }))
		w.git.Instead(nil)
		_, name := w.outage(toStandby)
		p := w.succeeds(name).Status.Pinned
		if p.Point != "" || p.Suspension == nil || p.RenderDigest != w.run("warm").Status.Pinned.RenderDigest {
			t.Errorf("the run pinned %+v", p)
		}
	})
}
