package controller

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
)

func (w *world) storeID(cluster string) point.ID {
	spec := v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: cluster}}
	record, err := point.Keeper{Access: &access.Access{Reader: w.store.Store}}.RecordOf(w.t.Context(), client.ObjectKey{Namespace: namespace}, spec)
	w.must(err)
	return point.ID(record.StoreID)
}

// keptAndDown returns a world whose cluster is deleted, after a kept Secret and a recovery point were stored.
func keptAndDown(t *testing.T) *storing {
	w := keeping(t, http.StatusOK)
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	return w
}

func (w *world) gotKeptSecret() bool { return len(w.engine.secrets) == 2 }

// secondPlan creates a plan with the spec of the first one.
func (w *world) secondPlan(name string, change func(*v1beta1.RecoveryPlanSpec)) func(*v1beta1.RecoveryRunSpec) {
	plan := &v1beta1.RecoveryPlan{Namespace: namespace, Name: name, Spec: w.planned().Spec}
	change(&plan.Spec)
	w.must(w.store.Store.Create(w.t.Context(), plan))
	return func(s *v1beta1.RecoveryRunSpec) { s.PlanRef.Name = name }
}

func TestPointsOutliveTheNameOfThePlanAndTheRepository(t *testing.T) {
	w := keptAndDown(t)
	ofRenamed := w.secondPlan("renamed", func(s *v1beta1.RecoveryPlanSpec) { s.Source.URL = w.git.URL("moved.git") })
	w.must(w.store.Store.Delete(t.Context(), w.planned()))
	w.stopGit()
	w.succeeds(w.start("morning", v1beta1.OperationRebuild, func(s *v1beta1.RecoveryRunSpec) { ofRenamed(s); lastVerified(s) }))
	if !w.gotKeptSecret() {
		t.Errorf("the cluster got %+v", w.engine.secrets)
	}
}

func TestNextUserOfANamespaceGetsNothing(t *testing.T) {
	for _, hasKey := range []bool{false, true} {
		w := keptAndDown(t)
		w.must(w.store.Store.Delete(t.Context(), recordOf("dev"))) // it goes with its namespace
		w.failsWith(w.start("old", v1beta1.OperationRebuild, lastVerified), v1beta1.ReasonPointUnusable)
		w.failsWith(w.start("morning", v1beta1.OperationRebuild, w.scheduled), v1beta1.ReasonPointUnusable, "cluster restore")
		if v := w.checked("plan"); len(v.Blocking()) > 0 || !strings.Contains(fmt.Sprint(v.Findings), "refloat cluster restore plan") {
			t.Errorf("refloat check says %v", v.Findings)
		}
		if hasKey {
			w.must(w.restore(w.newestPoint()))
		}
		w.succeeds(w.start("new", v1beta1.OperationRebuild, nil))
		if w.gotKeptSecret() != hasKey {
			t.Errorf("with the key: %t; the cluster got %+v", hasKey, w.engine.secrets)
		}
	}
}

func TestLostCopyOfASecretIsABlocker(t *testing.T) {
	w := keptAndDown(t)
	w.must(errors.Join(os.RemoveAll(w.dir), os.Mkdir(w.dir, 0o700)))
	const says = "has lost its copy of Secret shop/state"
	if v := w.checked("plan"); !strings.Contains(fmt.Sprint(v.Blocking()), says) {
		t.Errorf("refloat check says %v", v.Findings)
	}
	w.failsWith(w.start("morning", v1beta1.OperationRebuild, nil), v1beta1.ReasonSecretsNotKept, says)
	if got := w.clusters(); len(got) > 0 {
		t.Errorf("it created %v", got)
	}
}

func TestRecordCannotNameAnotherNamespace(t *testing.T) {
	w := newStoring(t, nil)
	record := recordOf("dev")
	record.Spec.StoreID = string(point.NewID("other", "dev", "uid"))
	w.must(w.store.Store.Create(t.Context(), record))
	w.failsWith(w.start("run", v1beta1.OperationRebuild, lastVerified), v1beta1.ReasonPointUnusable, "remove the field")
}

func TestDrillOfACopiedPlanStoresNoPoint(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.succeeds(w.start("drill", v1beta1.OperationDrill, w.secondPlan("copy", func(*v1beta1.RecoveryPlanSpec) {})))
	if entries, err := w.r.Renderer.Points.List(t.Context(), w.storeID("dev")); err != nil || len(entries) != 1 {
		t.Errorf("the points are %+v: %v", entries, err)
	}
}

func TestDeletedRecordStopsADeletion(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	old, _, err := w.r.Renderer.Points.Choose(t.Context(), point.Query{ID: w.storeID("dev")})
	w.must(err)
	w.must(w.store.Store.Delete(t.Context(), recordOf("dev")))
	w.refusedBoth("plan", v1beta1.OperationTeardown, v1beta1.ReasonPointUnusable, "otherwise refloat drill plan")
	w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	if err := w.restore(old); !strings.Contains(fmt.Sprint(err), "other recovery points") {
		t.Errorf("a restore replaced the new identity: %v", err)
	}
}

func TestDeletedRecordStopsOtherDeletions(t *testing.T) {
	for name, start := range map[string]func(*storing){
		"during an approval": func(w *storing) {
			w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Teardown.Policy = v1beta1.TeardownNeedsApproval })
			w.requestBy("ada", "run", v1beta1.OperationTeardown)
			w.stopIn("run", v1beta1.PhaseApproval)
			w.clock.Step(10 * time.Minute)
			w.approver = "grace"
		},
		"a graceful failover": func(w *storing) {
			w.secondPlan("other", func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name = "spare" })
			w.start("run", v1beta1.OperationFailover, func(s *v1beta1.RecoveryRunSpec) {
				s.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "other"}}
				s.Expect.State = v1beta1.ExpectAlive
			})
		},
		"a cluster with another name than in Git": func(w *storing) {
			w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
			w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name, s.Cluster.NameInGit = "next", "dev" })
			w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil))
			w.start("run", v1beta1.OperationTeardown, nil)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newStoring(t, nil)
			w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
			start(w)
			clear(w.deletes)
			w.deleteRecords()
			if w.failsWith("run", v1beta1.ReasonPointUnusable, "refloat cluster restore plan"); len(w.deletes) > 0 {
				t.Errorf("it deleted %v", w.deletes)
			}
		})
	}
}

func TestCopyOfAnotherClusterHasLostNothing(t *testing.T) {
	w := keptAndDown(t)
	w.secondPlan("copy", func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name, s.Cluster.NameInGit = "copy", "dev" })
	if v := w.checked("copy"); strings.Contains(fmt.Sprint(v.Findings), "cluster restore") {
		t.Errorf("refloat check says %v", v.Findings)
	}
}

func TestRestoreAfterADrillThatStoredNothing(t *testing.T) {
	w := keptAndDown(t)
	w.deleteRecords()
	w.stopIn(w.start("drill", v1beta1.OperationDrill, nil), v1beta1.PhaseProvision)
	if err := w.restore(w.newestPoint()); !strings.Contains(fmt.Sprint(err), "run drill is working") {
		t.Errorf("during the drill: %v", err)
	}
	w.revise("drill", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "a mistake"} })
	w.failsWith("drill", v1beta1.ReasonCancelled)
	w.must(w.restore(w.newestPoint()))
	if w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil)); !w.gotKeptSecret() {
		t.Errorf("the cluster got %+v", w.engine.secrets)
	}
}

func TestRestoredPlanKnowsItsLastProof(t *testing.T) {
	w := newStoring(t, nil)
	want := w.succeeds(w.start("first", v1beta1.OperationRebuild, nil)).Name
	w.loseManagement()
	w.must(w.restore(w.newestPoint()))
	w.clock.Step(time.Minute)
	w.evaluate()
	if proof := consent.OfPlans(w.planNow(), w.planNow(), v1beta1.OperationRebuild, true).Proof; proof == nil || proof.Name != want {
		t.Errorf("the proof is %+v, want run %s", proof, want)
	}
}

func TestClusterWithAnotherNameKeepsItsSecrets(t *testing.T) {
	w := keptAndDown(t)
	w.assumeRole = nil
	w.replace()
	plan := w.planned()
	plan.Spec.Cluster.Name, plan.Spec.Cluster.NameInGit = "next", "dev"
	w.must(w.store.Store.Update(t.Context(), plan))
	if w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil)); !w.gotKeptSecret() {
		t.Errorf("the cluster got %+v", w.engine.secrets)
	}
}

func TestClusterWithAnotherNameMissesItsSecrets(t *testing.T) {
	w := keptAndDown(t)
	w.assumeRole = nil
	w.replace()
	w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name, s.Cluster.NameInGit = "next", "dev" })
	w.must(errors.Join(os.RemoveAll(w.dir), os.Mkdir(w.dir, 0o700)))
	const says = "has lost its copy of Secret shop/state"
	if v := w.checked("plan"); !strings.Contains(fmt.Sprint(v.Blocking()), says) {
		t.Errorf("refloat check says %v", v.Findings)
	}
	w.failsWith(w.start("morning", v1beta1.OperationRebuild, nil), v1beta1.ReasonSecretsNotKept, says)
}

// TestRestoreOfARenamedPlan follows the advice for a lost record when all points still have the old name of the plan.
func TestRestoreOfARenamedPlan(t *testing.T) {
	for _, name := range []string{"renamed", "plan"} {
		w := keptAndDown(t)
		ofRenamed := w.secondPlan("renamed", func(*v1beta1.RecoveryPlanSpec) {})
		w.loseManagement()
		w.must(w.restore(w.newestPointOf(name)))
		plans := &v1beta1.RecoveryPlanList{}
		w.must(w.store.Store.List(t.Context(), plans))
		if len(plans.Items) != 1 {
			t.Fatalf("refloat cluster restore %s: the cluster has %d plans", name, len(plans.Items))
		}
		w.succeeds(w.start("morning", v1beta1.OperationRebuild, ofRenamed))
		if !w.gotKeptSecret() {
			t.Errorf("refloat cluster restore %s: the cluster got %+v", name, w.engine.secrets)
		}
	}
}

// TestRestoreGoesByThePresentNameOfACluster has a cluster whose identity still has the name that another plan uses now.
func TestRestoreGoesByThePresentNameOfACluster(t *testing.T) {
	w := keptAndDown(t)
	w.assumeRole = nil
	w.replace()
	w.changePlan(func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name, s.Cluster.NameInGit = "next", "dev" })
	w.clock.Step(time.Hour)
	w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil))
	w.secondPlan("renamed", func(*v1beta1.RecoveryPlanSpec) {})
	w.secondPlan("other", func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name, s.Cluster.NameInGit = "dev", "" })
	if p := w.newestPointOf("renamed"); p.Run != "morning" {
		t.Errorf("the renamed plan gets the point of run %s", p.Run)
	}
	q := point.Query{Plan: requestFor("other").NamespacedName}
	if found, err := request.StoredClusters(t.Context(), w.asRoot(), w.r.Points.Points, q); err == nil {
		t.Errorf("the new plan of the name dev gets %+v", found)
	}
}

// asRoot returns the client of a user who may write neither records nor Secrets. The controller answers its requests at once.
func (w *world) asRoot() client.WithWatch {
	answering := &requests{Access: w.r.Access, engine: w.r.Engine, points: w.r.Points.Points}
	create := func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
		switch o := o.(type) {
		case *v1beta1.ClusterRecord, *corev1.Secret:
			return errors.New("forbidden")
		case *v1beta1.PlanRequest:
			answer, err := answering.answer(ctx, o)
			if err != nil {
				answer.Error = err.Error()
			}
			o.Status.AnsweredAt = &metav1.Time{}
			o.Status.Answer, err = planrequest.Seal(answer, o.Spec.Recipient)
			return err
		}
		return answerUser(ctx, c, o, options...)
	}
	return interceptor.NewClient(w.store.Store, interceptor.Funcs{Create: create})
}

// newestPoint returns the point that refloat cluster restore chooses.
func (w *world) newestPoint() *point.Point { return w.newestPointOf("plan") }

func (w *world) newestPointOf(plan string) *point.Point {
	q := point.Query{Plan: requestFor(plan).NamespacedName, Newest: true}
	clusters, err := request.StoredClusters(w.t.Context(), w.asRoot(), w.r.Points.Points, q)
	w.must(err)
	q.ID = clusters[0].ID
	p, _, err := w.r.Points.Points.Choose(w.t.Context(), q)
	w.must(err)
	return p
}

func (w *world) restore(p *point.Point) error {
	_, err := request.Restore(w.t.Context(), w.asRoot(), w.r.Points.Points, p, p.Plan.Name, func(string) {})
	return err
}

// loseManagement deletes the plan and all records.
func (w *world) loseManagement() {
	w.must(w.store.Store.Delete(w.t.Context(), w.planNow()))
	w.deleteRecords()
}

func (w *world) deleteRecords() {
	w.must(w.store.Store.DeleteAllOf(w.t.Context(), &v1beta1.ClusterRecord{}, client.InNamespace(namespace)))
}

// TestRestoredPlanNamesItsAuthor checks the annotation without which the API server refuses a plan that needs approvals.
func TestRestoredPlanNamesItsAuthor(t *testing.T) {
	w := keptAndDown(t)
	w.loseManagement()
	w.must(w.store.Store.Delete(t.Context(), w.secret("git")))
	w.must(w.restore(w.newestPoint()))
	if author := w.planned().Annotations[keys.AnnotationChangedBy]; author != "root" || len(w.secret("git").Data) == 0 {
		t.Errorf("the author is %q, or the Secret of the plan is empty", author)
	}
}

func TestRestoreNeedsTheKeyOfTheStore(t *testing.T) {
	w := keptAndDown(t)
	w.loseManagement()
	p, points := w.newestPoint(), w.r.Points.Points
	w.newKey()
	key, err := point.ReadKey(w.key)
	w.must(err)
	for name, ticket := range map[string]point.Ticket{
		"no proof":             {ID: p.ID, Point: p.Name},
		"another key":          point.New(nil, key).Ticket(p, "mallory"),
		"that of another user": points.Ticket(p, "root"),
	} {
		if _, err := w.r.Points.Restore(t.Context(), ticket, namespace, "mallory"); !strings.Contains(fmt.Sprint(err), "does not prove") {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := w.r.Points.Restore(t.Context(), points.Ticket(p, "root"), "other", "root"); err == nil {
		t.Error("a ticket works in another namespace")
	}
	if record, err := w.r.ClusterRecord(t.Context(), namespace, "dev"); err != nil || record.StoreID != "" {
		t.Errorf("the record is %+v: %v", record, err)
	}
}

func TestRestoredRecordListsTheCopies(t *testing.T) {
	w := keptAndDown(t)
	w.loseManagement()
	w.must(w.restore(w.newestPoint()))
	w.must(errors.Join(os.RemoveAll(w.dir), os.Mkdir(w.dir, 0o700)))
	w.failsWith(w.start("morning", v1beta1.OperationRebuild, nil), v1beta1.ReasonSecretsNotKept, "has lost its copy of Secret shop/state")
}

// TestFailedWriteOfTheRecordIsNoBlocker fails the write that gives a cluster its identity for its first point.
func TestFailedWriteOfTheRecordIsNoBlocker(t *testing.T) {
	w := newStoring(t, nil)
	w.existing(earlier)
	var failed atomic.Bool
	failOnce := func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
		if record, ok := o.(*v1beta1.ClusterRecord); ok && record.Spec.StoreID != "" && !failed.Swap(true) {
			return io.ErrUnexpectedEOF
		}
		return c.Update(ctx, o, opts...)
	}
	w.store.Store = interceptor.NewClient(w.store.Store, interceptor.Funcs{Update: failOnce})
	w.replace()
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	if !failed.Load() {
		t.Error("no write failed")
	}
}

// TestOlderRecordStopsADeletion restores the record from before a drill that failed.
func TestOlderRecordStopsADeletion(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	records := &access.Access{Reader: w.store.Store, Client: w.store.Store}
	backup, err := records.ClusterRecord(t.Context(), namespace, "dev")
	w.must(err)
	w.engine.verdict = &report.Verification{Rendered: w.engine.objects, Matched: w.engine.objects - 1, Missing: 1}
	w.failsWith(w.start("failed", v1beta1.OperationDrill, nil), v1beta1.ReasonNotMatching)
	w.engine.verdict = nil
	w.must(records.ChangeClusterRecord(t.Context(), namespace, "dev", func(spec *v1beta1.ClusterRecordSpec) error {
		*spec = backup
		return nil
	}))
	for range 2 { // a refused run must not end the refusal
		w.refusedBoth("plan", v1beta1.OperationTeardown, v1beta1.ReasonUnrecoverable, "ClusterRecord dev lacks run failed")
	}
	w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
}

// TestRecordOfAnActiveStandby checks that only the standby's own record can show that it is as new as the failover.
func TestRecordOfAnActiveStandby(t *testing.T) {
	afterFailover := func(t *testing.T) *world {
		w := newWorld(t)
		w.plan(nil)
		w.other()
		w.existing(earlier)
		w.requestRun("over", v1beta1.OperationFailover)
		w.succeeds("over")
		return w
	}
	failBack := func(w *world, name string) {
		w.requestRun(name, v1beta1.OperationFailback)
		w.revise(name, func(s *v1beta1.RecoveryRunSpec) { s.Expect.State = v1beta1.ExpectAlive })
	}
	t.Run("deleted", func(t *testing.T) {
		w := afterFailover(t)
		w.must(w.store.Store.Delete(t.Context(), recordOf("spare")))
		w.refusedBoth("other", v1beta1.OperationRebuild, v1beta1.ReasonUnrecoverable, "ClusterRecord spare lacks run over")
		w.requestFor("other", "drill", v1beta1.OperationDrill)
		w.succeeds("drill")
		w.requestFor("other", "again", v1beta1.OperationRebuild)
		w.succeeds("again")
	})
	t.Run("deleted before a failback", func(t *testing.T) {
		w := afterFailover(t)
		w.must(w.store.Store.Delete(t.Context(), recordOf("spare")))
		clear(w.deletes)
		failBack(w, "back")
		refused := w.turnedDown("back", v1beta1.ReasonUnrecoverable, "ClusterRecord spare lacks run over")
		if remedy := fmt.Sprint(refused.Status.Failure.Remedy); !strings.Contains(remedy, "refloat drill other") {
			t.Errorf("the remedy is %s", remedy)
		}
		w.requestFor("other", "drill", v1beta1.OperationDrill)
		w.succeeds("drill")
		failBack(w, "again")
		w.succeeds("again")
	})
	t.Run("deleted before a failback with an override", func(t *testing.T) {
		w := afterFailover(t)
		w.must(w.store.Store.Delete(t.Context(), recordOf("spare")))
		failBack(w, "back")
		w.revise("back", func(s *v1beta1.RecoveryRunSpec) { s.Overrides = []v1beta1.Override{v1beta1.OverrideUnrecoverable} })
		w.succeeds("back")
	})
	t.Run("deleted after a failback", func(t *testing.T) {
		w := afterFailover(t)
		failBack(w, "back")
		w.succeeds("back")
		w.must(w.store.Store.Delete(t.Context(), recordOf("spare")))
		if v := w.checked("other"); len(v.Blocking()) > 0 || !strings.Contains(fmt.Sprint(v.Findings), "lacks run over") {
			t.Errorf("refloat check found %v, want a warning about the record", v.Findings)
		}
		clear(w.deletes)
		w.requestRun("graceful", v1beta1.OperationFailover)
		w.revise("graceful", func(s *v1beta1.RecoveryRunSpec) { s.Expect.State = v1beta1.ExpectAlive })
		w.turnedDown("graceful", v1beta1.ReasonUnrecoverable, "ClusterRecord spare lacks run over")
		w.requestRun("outage", v1beta1.OperationFailover)
		w.succeeds("outage")
	})
	t.Run("intact after a failed rebuild", func(t *testing.T) {
		w := afterFailover(t)
		w.engine.verdict = &report.Verification{Rendered: w.engine.objects, Matched: w.engine.objects - 1, Missing: 1}
		w.requestFor("other", "failed", v1beta1.OperationRebuild)
		w.failsWith("failed", v1beta1.ReasonNotMatching)
		for _, cluster := range []string{"spare", "renamed"} {
			plan, err := w.r.PlanNamed(t.Context(), namespace, "other")
			w.must(err)
			plan.Spec.Cluster.Name = cluster
			w.must(w.store.Store.Update(t.Context(), plan))
			if found := fmt.Sprint(w.checked("other").Findings); strings.Contains(found, "lacks run") {
				t.Errorf("refloat check blames the record of %s: %s", cluster, found)
			}
		}
	})
}
