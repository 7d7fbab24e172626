package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/point"
)

// withScratch is a cluster with an object of Git, and with two that a user has created.
func withScratch() *loss.Preview {
	object := func(kind, name string) loss.Saved {
		return loss.Saved{ID: manifests.ID{Kind: kind, Namespace: "shop", Name: name}, Content: []byte("{}")}
	}
	scratch, key := object("ConfigMap", "scratch"), object("Secret", "key")
	scratch.NotInGit, scratch.Public, key.NotInGit = true, true, true
	return &loss.Preview{Census: loss.Census{}, Objects: []loss.Saved{object("ConfigMap", "one"), scratch, key}}
}

// snapshot returns the names of the objects that a query selects, and how many it hides.
func (w *storing) snapshot(q point.SnapshotQuery) string {
	w.t.Helper()
	plan := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: "plan"}, plan))
	s, err := w.r.Points.Snapshots(w.t.Context(), plan, q)
	if err != nil {
		return err.Error()
	}
	var names []string
	for _, o := range s.Objects {
		names = append(names, o.ID.Name)
	}
	slices.Sort(names)
	return fmt.Sprint(names, s.Hidden)
}

func TestSnapshotBeforeEachDeletion(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		w := newStoring(t, nil)
		w.existing(earlier)
		w.engine.loss = withScratch()
		name := w.report(w.succeeds(w.start("run", operation, nil))).Loss.Snapshot
		for q, want := range map[point.SnapshotQuery]string{
			{Name: name}:                                "[key scratch] 0",
			{Name: "run", All: true}:                    "[key one scratch] 0",
			{Name: "last", OnlyPublic: true}:            "[scratch] 1",
			{Name: "last", OnlyPublic: true, All: true}: "[scratch] 2",
			{Name: "other"}:                             "plan plan has no snapshot other",
		} {
			if got := w.snapshot(q); !strings.HasPrefix(got, want) {
				t.Errorf("after a %s, %+v selects %s, want %s", operation, q, got, want)
			}
		}
	}
}

func TestLastSnapshotIsOfAClusterThatCameUp(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.engine.loss = withScratch()
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	w.clock.Step(time.Hour)
	w.engine.loss = &loss.Preview{Census: loss.Census{}, At: w.clock.Now()}
	w.pushCrash()
	w.succeeds(w.repeated(w.start("wake", v1beta1.OperationRebuild, nil)))
	if got := w.snapshot(point.SnapshotQuery{Name: "last"}); got != "[key scratch] 0" {
		t.Errorf("the last snapshot has %s", got)
	}
}

func TestSnapshotWithoutSecrets(t *testing.T) {
	w := newStoring(t, func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Snapshot = v1beta1.SnapshotWithoutSecrets })
	w.existing(earlier)
	w.engine.loss = withScratch()
	notes := w.report(w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))).Loss.Notes
	if !strings.Contains(fmt.Sprint(notes), "the snapshot has no Secrets") {
		t.Errorf("the report has the notes %q", notes)
	}
	if got := w.snapshot(point.SnapshotQuery{Name: "night", All: true}); got != "[one scratch] 0" {
		t.Errorf("the snapshot has %s", got)
	}
}

// fullStore has no room for snapshots, or for anything.
type fullStore struct {
	point.Files
	prefix string
}

func (s fullStore) Put(ctx context.Context, name string, file []byte) error {
	if strings.HasPrefix(name, s.prefix) {
		return errors.New("no space left on device")
	}
	return s.Files.Put(ctx, name, file)
}

func (w *storing) fillStore(prefix string) {
	key, err := point.ReadKey(w.key)
	w.must(err)
	files, err := store.Open(w.dir)
	w.must(err)
	configure := w.configure
	w.configure = func(o *Options) {
		configure(o)
		o.Points = point.New(fullStore{files, prefix}, key)
	}
	w.replace()
}

func TestNoDeletionWithoutASnapshot(t *testing.T) {
	w := newStoring(t, func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Disposable = v1beta1.DisposableObjectsAndVolumes })
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.fillStore("snapshot-")
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		run := w.start("refused-"+strings.ToLower(string(operation)), operation, nil)
		w.failsWith(run, v1beta1.ReasonUnrecoverable, "its snapshot was not stored", "no space left")
	}
	if len(w.deletes) > 0 {
		t.Fatal("the cluster was deleted")
	}
	override := func(s *v1beta1.RecoveryRunSpec) { s.Overrides = []v1beta1.Override{v1beta1.OverrideLoss} }
	lost := w.report(w.succeeds(w.start("anyway", v1beta1.OperationTeardown, override))).Loss
	if !w.engine.asksFor.Rules.MayBePartial {
		t.Error("with the override, one broken API would cost the whole snapshot")
	}
	if lost.Snapshot != "" || !strings.Contains(fmt.Sprint(lost.Notes), "no snapshot has the objects of Cluster dev") {
		t.Errorf("the report does not say that there is no snapshot: %+v", lost)
	}
}

func TestObjectsInAFailedClusterNeedTheSnapshot(t *testing.T) {
	w := newStoring(t, nil)
	w.pushCrash()
	w.failsWith(w.start("morning", v1beta1.OperationRebuild, nil), v1beta1.ReasonNotApplied)
	w.fillStore("snapshot-")
	w.engine.loss = &loss.Preview{Groups: []loss.Group{{Class: loss.Lost, Count: 1}}} // the plan excuses it
	w.failsWith(w.start("night", v1beta1.OperationTeardown, nil), v1beta1.ReasonUnrecoverable, "its snapshot was not stored")
	w.engine.loss = nil
	w.succeeds(w.start("unused", v1beta1.OperationTeardown, nil))
}

func TestDeadClusterIsReplacedWithoutASnapshot(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.fillStore("snapshot-")
	w.store.Workload(w.uid("dev")).Stop()
	run := w.succeeds(w.start("again", v1beta1.OperationRebuild, asDead))
	w.wantAsBefore(run, metav1.ConditionUnknown, "there is no snapshot")
}

func TestClusterDiesDuringTheSnapshot(t *testing.T) {
	w := newStoring(t, func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Disposable = v1beta1.DisposableObjects })
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	old := w.store.Workload(w.uid("dev"))
	w.engine.onLook = func() {
		old.SetDown(true)
		w.engine.lossErr = errors.New("unexpected EOF")
	}
	night := w.driveToEnd(w.start("night", v1beta1.OperationTeardown, w.scheduled), func(int) {})
	if f := night.Status.Failure; f == nil || f.Reason != v1beta1.ReasonLossUnknown || len(w.deletes) > 0 {
		t.Fatalf("the cluster may only be cut off, and the teardown has the failure %+v", f)
	}
	w.engine.onLook, w.engine.lossErr = nil, nil
	var said strings.Builder
	w.must(w.report(w.succeeds(w.start("again", v1beta1.OperationRebuild, asDead))).WriteText(&said))
	if !strings.Contains(said.String(), "there is no snapshot") || !strings.Contains(said.String(), "does not answer") {
		t.Errorf("the report says:\n%s", &said)
	}
}

func (w *world) wantAsBefore(run *v1beta1.RecoveryRun, status metav1.ConditionStatus, says string) {
	w.t.Helper()
	c := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionRunsAsBefore)
	if c == nil || c.Status != status || !strings.HasSuffix(c.Message, says) && !strings.HasPrefix(c.Message, says) {
		w.t.Errorf("run %s: %+v, want %s with %q", run.Name, c, status, says)
	}
	if got := w.report(run).AsBefore; got == nil || got.Status != status {
		w.t.Errorf("the report of run %s has %+v", run.Name, got)
	}
}

// running returns a cluster in which one thing runs, because of the ConfigMap that newStoring commits.
func running() *loss.Preview {
	one := manifests.ID{Kind: "ConfigMap", Namespace: "default", Name: "one"}
	return &loss.Preview{Census: loss.Census{"the pods of DaemonSet.apps shop/agent": {Sources: []manifests.ID{one}}}}
}

func TestMorningIsComparedWithTheEvening(t *testing.T) {
	const lacks = "no commit explains it: the pods of DaemonSet.apps shop/agent"
	replace := func(w *storing) {
		w.repo.Commit(map[string]string{"state/all.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: two, namespace: default}\n"})
	}
	for name, test := range map[string]struct {
		night  func(*storing)
		status metav1.ConditionStatus
		says   string
	}{
		"it runs again":           {func(w *storing) { w.engine.loss = running() }, metav1.ConditionTrue, "all that runs in snapshot"},
		"it is gone":              {func(*storing) {}, metav1.ConditionFalse, lacks},
		"a commit has removed it": {replace, metav1.ConditionTrue, "all that runs in snapshot"},
		"the cluster is not read": {func(w *storing) { w.engine.lossErr = errors.New("too many requests") }, metav1.ConditionUnknown, "too many requests"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newStoring(t, nil)
			w.wantAsBefore(w.succeeds(w.start("first", v1beta1.OperationRebuild, nil)), metav1.ConditionUnknown, "there is no snapshot")
			w.engine.loss = running()
			w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
			w.engine.loss = nil
			test.night(w)
			w.wantAsBefore(w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil)), test.status, test.says)
		})
	}
}

// TestHalfBuiltClusterIsNoMeasure checks that the run after a failed one compares with the cluster that last came up.
func TestHalfBuiltClusterIsNoMeasure(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.engine.loss = running()
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	w.engine.loss = &loss.Preview{Census: loss.Census{}}
	w.pushCrash()
	w.failsWith(w.start("morning", v1beta1.OperationRebuild, nil), v1beta1.ReasonNotApplied)
	w.engine.applyErr = nil
	w.wantAsBefore(w.succeeds(w.start("again", v1beta1.OperationRebuild, nil)), metav1.ConditionFalse, "DaemonSet.apps shop/agent")
}

func TestDrillIsComparedWithTheLivingCluster(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	looks := w.engine.looks
	w.engine.onLook = func() { // the drill reads the living cluster first
		if w.engine.loss = nil; w.engine.looks == looks {
			w.engine.loss = running()
		}
	}
	run := w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
	w.wantAsBefore(run, metav1.ConditionFalse, "Cluster dev has what this cluster lacks")
}

// TestDrillComparesWithItsPinnedCommit checks that the comparison does not read the branch again.
func TestDrillComparesWithItsPinnedCommit(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.engine.loss = running()
	name := w.start("drill", v1beta1.OperationDrill, nil)
	w.until(name, "the commit is pinned", func(run *v1beta1.RecoveryRun) bool { return recovery.ScopeOf(run).Checked })
	w.repo.Commit(map[string]string{"state/all.yaml": "kind: ["})
	w.wantAsBefore(w.succeeds(name), metav1.ConditionTrue, "all that runs in Cluster dev")
}

func TestFailoverComparesAfterTheSwitch(t *testing.T) {
	w := newStoring(t, nil)
	w.standby()
	w.existing(earlier)
	w.engine.loss = running()
	name := w.start("over", v1beta1.OperationFailover, func(s *v1beta1.RecoveryRunSpec) {
		s.Failover, s.Expect.State = takesOver(s.Operation), v1beta1.ExpectAlive
	})
	w.engine.onLook = func() {
		run := w.run(name)
		if run.Status.RecoveredAt == nil {
			return
		}
		w.engine.loss = nil
		if phase := recovery.Current(run); phase != nil {
			t.Errorf("users wait for the comparison in phase %s", phase.Name)
		}
	}
	w.wantAsBefore(w.succeeds(name), metav1.ConditionFalse, "DaemonSet.apps shop/agent")
}

func TestCheckShowsAFullStore(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	warns := func() bool {
		return strings.Contains(fmt.Sprint(w.checked("plan").Findings), "the store takes no snapshot")
	}
	if warns() {
		t.Error("the check warns about a store that has room")
	}
	w.fillStore("")
	w.clock.Step(24 * time.Hour)
	if !warns() {
		t.Error("the check does not warn about a full store")
	}
}

func TestForget(t *testing.T) {
	w := keptAndDown(t)
	points, plan := w.r.Points.Points, client.ObjectKey{Namespace: namespace, Name: "plan"}
	refused := func(says string) {
		t.Helper()
		if _, err := request.Abandoned(t.Context(), w.store.Store, points, plan); !strings.Contains(fmt.Sprint(err), says) {
			t.Fatalf("got %v, want %q", err, says)
		}
	}
	refused("plan plan still exists")
	w.must(w.store.Store.Delete(t.Context(), &v1beta1.RecoveryPlan{Namespace: namespace, Name: "plan"}))
	refused("kubectl delete clusterrecord dev")
	w.deleteRecords()
	old, err := request.Abandoned(t.Context(), w.store.Store, points, plan)
	w.must(err)
	w.must(point.Forget(t.Context(), points, old.ID))
	refused("the store has no recovery point")
}

// imported creates a cluster as another tool would have, and hands it over to the plan.
func (w *storing) imported() {
	w.existing(earlier)
	w.edit("dev", func(c *clusterv1.Cluster) {
		c.Annotations = map[string]string{keys.AnnotationAdopt: string(c.UID), keys.AnnotationPlan: "plan"}
	})
	w.engine.loss = running()
}

func TestFirstDeletionNeedsADrill(t *testing.T) {
	const problem = "Refloat did not create Cluster dev, and no drill has compared a copy with it"
	refused := func(w *storing, name string, operation v1beta1.Operation) {
		w.t.Helper()
		if findings := w.checked("plan").Findings; !strings.Contains(fmt.Sprint(findings), problem) {
			w.t.Errorf("refloat check finds only %v", findings)
		}
		w.failsWith(w.start(name, operation, nil), v1beta1.ReasonUnrecoverable, problem)
	}
	t.Run("which lets the night pass", func(t *testing.T) {
		w := newStoring(t, nil)
		w.imported()
		refused(w, "teardown", v1beta1.OperationTeardown)
		refused(w, "rebuild", v1beta1.OperationRebuild)
		w.wantAsBefore(w.succeeds(w.start("drill", v1beta1.OperationDrill, nil)), metav1.ConditionTrue, "all that runs in Cluster dev")
		w.deleteFinishedRuns()
		if findings := w.checked("plan").Findings; strings.Contains(fmt.Sprint(findings), problem) {
			t.Errorf("refloat check still finds %v", findings)
		}
		w.succeeds(w.start("night", v1beta1.OperationTeardown, w.scheduled))
	})
	t.Run("of this very cluster", func(t *testing.T) {
		w := newStoring(t, nil)
		w.imported()
		w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
		w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
		w.succeeds(w.start("drill-at-night", v1beta1.OperationDrill, nil))
		w.imported()
		refused(w, "next-night", v1beta1.OperationTeardown)
	})
	t.Run("that could read it", func(t *testing.T) {
		w := newStoring(t, nil)
		w.imported()
		w.engine.lossErr = errors.New("too many requests")
		w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
		w.engine.lossErr = nil
		refused(w, "night", v1beta1.OperationTeardown)
	})
	t.Run("of the newest commit", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("early-drill", v1beta1.OperationDrill, nil))
		w.imported()
		w.succeeds(w.start("drill", v1beta1.OperationDrill, lastVerified))
		refused(w, "night", v1beta1.OperationTeardown)
	})
	t.Run("also in a graceful failover", func(t *testing.T) {
		w := newStoring(t, nil)
		w.standby()
		w.imported()
		w.failsWith(w.start("over", v1beta1.OperationFailover, func(s *v1beta1.RecoveryRunSpec) {
			s.Failover, s.Expect.State = takesOver(s.Operation), v1beta1.ExpectAlive
		}), v1beta1.ReasonUnrecoverable, problem)
	})
	t.Run("or the override", func(t *testing.T) {
		w := newStoring(t, nil)
		w.imported()
		w.succeeds(w.start("night", v1beta1.OperationTeardown, despiteBlockers))
	})
	t.Run("unless the cluster is dead", func(t *testing.T) {
		w := newStoring(t, ignoresLoss)
		w.imported()
		_, name := w.outage(v1beta1.FailoverPolicySpec{Mode: v1beta1.FailoverAutomatic})
		w.succeeds(name)
	})
}
