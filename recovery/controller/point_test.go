package controller

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// storing is a world whose controller renders a real repository without a cache, and has a store.
type storing struct {
	*world
	repo *gittest.Repo
	git  *gittest.Server
	dir  string
	key  string
	good string
}

type realRendering struct {
	*scripted
	renders engine.Engine
}

func (e realRendering) Render(ctx context.Context, request engine.RenderRequest) (*engine.Rendered, error) {
	rendered, err := e.renders.Render(ctx, request)
	if err == nil {
		e.objects = len(rendered.State)
	}
	return rendered, err
}

func (e realRendering) Probe(ctx context.Context, request engine.RenderRequest, each time.Duration) ([]git.Probed, error) {
	return e.renders.Probe(ctx, request, each)
}

func newStoring(t *testing.T, change func(*v1beta1.RecoveryPlan)) *storing {
	w := &storing{world: newWorld(t), repo: gittest.NewRepo(t), dir: t.TempDir(), key: filepath.Join(t.TempDir(), "store.key")}
	w.git = gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": w.repo})
	w.good = w.repo.Commit(map[string]string{"state/all.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one, namespace: default}\n", "capi/cluster.yaml": w.clusterFile("dev")})
	w.newKey()
	key, err := point.ReadKey(w.key)
	w.must(err)
	files, err := store.Open(w.dir)
	w.must(err)
	w.configure = func(o *Options) {
		o.Engine, o.Points = realRendering{w.engine, engine.New(engine.Options{Clock: w.clock})}, point.New(files, key)
	}
	w.replace()
	w.must(w.store.Store.Create(t.Context(), &corev1.Secret{Namespace: namespace, Name: "git", Data: map[string][]byte{"ca.crt": w.git.CA()}}))
	w.plan(func(p *v1beta1.RecoveryPlan) {
		p.Spec.Source = v1beta1.GitSource{URL: w.git.URL("fleet.git"), SecretRef: &v1beta1.LocalSecretReference{Name: "git"}}
		if change != nil {
			change(p)
		}
	})
	return w
}

func (w *storing) newKey() {
	content, err := point.NewKeyFile()
	w.must(err)
	w.must(os.WriteFile(w.key, content, 0o600))
}

func (w *storing) clusterFile(name string) (file string) {
	for _, s := range fake.Sources(name) {
		text, err := yaml.Marshal(s.Object)
		w.must(err)
		file += "---\n" + string(text)
	}
	return file
}

// start requests a run two hours after the last one, so that it is no repetition.
func (w *storing) start(name string, operation v1beta1.Operation, change func(*v1beta1.RecoveryRunSpec)) string {
	w.clock.Step(2 * time.Hour)
	run := &v1beta1.RecoveryRun{
		Namespace: namespace, Name: name, Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: operation},
	}
	if change != nil {
		change(&run.Spec)
	}
	w.must(w.store.Store.Create(w.t.Context(), run))
	return name
}

func (w *storing) scheduled(s *v1beta1.RecoveryRunSpec) {
	schedule := w.nightly()
	s.Schedule = &v1beta1.ScheduledTime{Name: schedule.Name, UID: schedule.UID}
}

func lastVerified(s *v1beta1.RecoveryRunSpec) { s.Point = &v1beta1.PointSelector{} }

func despiteBlockers(s *v1beta1.RecoveryRunSpec) {
	s.Overrides, s.Reason, s.RequestedBy = []v1beta1.Override{v1beta1.OverrideUnrecoverable}, "it works now", "ada"
}

// verifiedAndDown verifies the good commit and deletes the cluster.
func (w *storing) verifiedAndDown() {
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
}

func (w *storing) breakCommit() string {
	return w.repo.Commit(map[string]string{"state/all.yaml": "kind: ["})
}

func (w *storing) stopGit() {
	w.git.Instead(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNotFound) }))
}

func (w *storing) silenceGit() {
	w.git.Instead(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) }))
}

func (w *storing) retries(name string) *v1beta1.RecoveryRun {
	return w.until(name, "a retry", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && run.Status.Waiting.Reason == v1beta1.ReasonRetrying
	})
}

// pushCrash pushes a commit that renders, and lets Waves fail until the test resets applyErr.
func (w *storing) pushCrash() string {
	w.engine.applyErr = recovery.Faultf(v1beta1.ReasonNotApplied, "it crashes")
	return w.repo.Commit(map[string]string{"state/more.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: more, namespace: default}\n"})
}

// breakStore puts a file in the place of its directory.
func (w *storing) breakStore() {
	w.must(os.RemoveAll(w.dir))
	w.must(os.WriteFile(w.dir, nil, 0o600))
}

func TestNoDeletionWithoutAPoint(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		w := newStoring(t, nil)
		w.existing(earlier)
		w.breakStore()
		if blockers := w.checked("plan").Blocking(); len(blockers) != 1 || blockers[0].Check != "RecoveryPoint" {
			t.Errorf("refloat check: %v", blockers)
		}
		w.failsWith(w.start("run", operation, nil), v1beta1.ReasonUnrecoverable, "no recovery point is stored", w.dir)
		if len(w.deletes) > 0 {
			t.Errorf("the %s deleted the cluster", operation)
		}
	}
}

func TestNoDeletionWithALostKeyOrDirectory(t *testing.T) {
	for name, test := range map[string]struct {
		lose func(*storing)
		want string
	}{
		"key is removed":       {func(w *storing) { w.must(os.Remove(w.key)) }, "store.key is gone or has another key"},
		"key is replaced":      {(*storing).newKey, "store.key is gone or has another key"},
		"directory is removed": {func(w *storing) { w.must(os.RemoveAll(w.dir)) }, "does not exist"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newStoring(t, nil)
			w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
			test.lose(w)
			if blockers := w.checked("plan").Blocking(); len(blockers) != 1 || !strings.Contains(blockers[0].Message, test.want) {
				t.Errorf("refloat check: %v", blockers)
			}
			w.failsWith(w.start("night", v1beta1.OperationTeardown, nil), v1beta1.ReasonUnrecoverable, test.want)
		})
	}
}

func TestKeyInMemoryBringsAClusterBackButReplacesNone(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	w.must(os.Remove(w.key))
	w.succeeds(w.start("morning", v1beta1.OperationRebuild, lastVerified))
	w.failsWith(w.start("again", v1beta1.OperationRebuild, lastVerified), v1beta1.ReasonUnrecoverable, "store.key is gone")
}

func TestStoreIsCheckedAgainAfterApproval(t *testing.T) {
	w := newStoring(t, needsApproval)
	w.existing(earlier)
	w.requestBy("ada", "run", v1beta1.OperationTeardown)
	w.stopIn("run", v1beta1.PhaseApproval)
	w.breakStore()
	w.clock.Step(time.Hour)
	w.approver = "grace"
	w.failsWith("run", v1beta1.ReasonUnrecoverable, "no recovery point is stored")
}

// TestImportedClusterComesBackWithoutGit deletes a cluster that no run has verified.
func TestImportedClusterComesBackWithoutGit(t *testing.T) {
	w := newStoring(t, nil)
	w.existing(earlier)
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	w.stopGit()
	w.replace()
	run := w.succeeds(w.start("morning", v1beta1.OperationRebuild, lastVerified))
	if !strings.Contains(recovery.PointNote(run), "never verified") || run.Status.Pinned.Commit != w.good {
		t.Errorf("the run used %+v", run.Status.Pinned)
	}
	if points := w.planNow().Status.Points; len(points) != 2 || !points[0].Verified() || points[0].Run != "morning" {
		t.Errorf("the points are %+v", points)
	}
}

func TestVerifiedRunSucceedsWithoutItsPoint(t *testing.T) {
	w := newStoring(t, nil)
	w.breakStore()
	run := w.succeeds(w.start("run", v1beta1.OperationRebuild, nil))
	if !meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionPointStored) {
		t.Errorf("conditions: %+v", run.Status.Conditions)
	}
	if c := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionSucceeded); !strings.Contains(c.Message, "no recovery point was stored") {
		t.Errorf("refloat why says only: %s", c.Message)
	}
}

func TestOnlyTheDrillOfAStoredPlanLeavesAPoint(t *testing.T) {
	for temporary, want := range map[string]bool{"false": true, "true": false} {
		w := newStoring(t, func(p *v1beta1.RecoveryPlan) { p.Labels = map[string]string{keys.LabelTemporary: temporary} })
		w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
		if points, _ := filepath.Glob(filepath.Join(w.dir, "point-*/*")); len(points) > 0 != want {
			t.Errorf("with temporary=%s, the points are %v", temporary, points)
		}
	}
}

func TestPlanThatTookOverListsItsPoint(t *testing.T) {
	w := newStoring(t, nil)
	w.repo.Commit(map[string]string{"spare/cluster.yaml": w.clusterFile("spare")})
	w.other()
	other := &v1beta1.RecoveryPlan{}
	key := client.ObjectKey{Namespace: namespace, Name: "other"}
	w.must(w.store.Store.Get(t.Context(), key, other))
	other.Spec.Source = v1beta1.GitSource{URL: w.git.URL("fleet.git"), SecretRef: &v1beta1.LocalSecretReference{Name: "git"}}
	other.Spec.Cluster.Path = "spare"
	w.must(w.store.Store.Update(t.Context(), other))
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	w.must(w.store.Store.Get(t.Context(), key, other))
	if points := other.Status.Points; len(points) != 1 || points[0].Run != "over" {
		t.Errorf("the plan lists %+v", points)
	}
}

func TestFallback(t *testing.T) {
	t.Run("a schedule falls back", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		bad := w.breakCommit()
		run := w.fallsBack(w.start("run", v1beta1.OperationRebuild, w.scheduled), "^state/all.yaml.*"+bad[:12]+` by \w`)
		if last := w.planNow().Status.LastRun(); last.Point != run.Status.Pinned.Point {
			t.Errorf("the plan has %+v", last)
		}
		if notes := w.report(run).Notes; len(notes) == 0 || !strings.Contains(notes[0], bad[:12]) {
			t.Errorf("the notes of the report are %q", notes)
		}
	})
	t.Run("a server gets a minute", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		w.silenceGit()
		name := w.start("run", v1beta1.OperationRebuild, w.scheduled)
		w.retries(name)
		w.clock.Step(time.Minute)
		if p := w.fallsBack(name, "cannot be read").Status.Pinned; p.Ref == "commit" {
			t.Errorf("the run pinned %+v", p)
		}
	})
	t.Run("a commit that fails in Waves is replaced", func(t *testing.T) {
		w := newStoring(t, nil)
		w.verifiedAndDown()
		bad := w.pushCrash()
		first := w.failsWith(w.start("run", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonNotApplied)
		if due := first.Status.FallbackDue(); due == nil || due.Commit != bad {
			t.Fatalf("due is %+v", due)
		}
		repeat := func(s *v1beta1.RecoveryRunSpec) {
			s.Schedule = first.Spec.Schedule.DeepCopy()
			s.Skipped = first.Status.FallbackDue()
		}
		if s := w.failsWith(w.start("repeated", v1beta1.OperationRebuild, repeat), v1beta1.ReasonNotApplied).Status; s.Pinned.Commit != w.good {
			t.Errorf("the repetition has %+v", s)
		}
		w.engine.applyErr = nil
		w.succeeds(w.start("by-hand", v1beta1.OperationRebuild, nil))
		w.failsWith(w.start("too-late", v1beta1.OperationRebuild, repeat), v1beta1.ReasonClusterExists)
	})
	t.Run("a plan turns it off", func(t *testing.T) {
		w := newStoring(t, func(p *v1beta1.RecoveryPlan) { p.Spec.Source.Fallback = v1beta1.FallbackNever })
		w.verifiedAndDown()
		w.breakCommit()
		w.failsWith(w.start("run", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonStateInvalid)
	})
	t.Run("a working cluster stays", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.breakCommit()
		w.failsWith(w.start("run", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonStateInvalid)
	})
	t.Run("without a point the error is that of the commit", func(t *testing.T) {
		w := newStoring(t, nil)
		w.breakCommit()
		w.failsWith(w.start("run", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonStateInvalid, "state/all.yaml")
	})
}

// TestPointSurvivesKillAtEveryWrite kills a run that reads a point and stores one.
func TestPointSurvivesKillAtEveryWrite(t *testing.T) {
	// rebuild kills the controller at write n, or never if n is 0. It returns the number of writes.
	rebuild := func(n int, after bool) int {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
		w.stopGit()
		name := w.start("run", v1beta1.OperationRebuild, lastVerified)
		before := w.writes
		w.killAt, w.after = before+n, after
		w.succeeds(name)
		if points := w.planNow().Status.Points; len(points) != 2 || points[0].Run != name || points[0].Commit != w.good {
			t.Fatalf("killed at write %d, the points are %+v", n, points)
		}
		return w.writes - before
	}
	for _, n := range disturbed(t, 1, rebuild(0, false)) {
		if (n-1)%rarely == 0 {
			rebuild(n, false)
		}
		rebuild(n, true)
	}
}
