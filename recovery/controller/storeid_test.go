package controller

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/point"
)

func (w *world) storeID(cluster string) point.ID {
	spec := v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: cluster}}
	id, err := point.Keeper{Access: &access.Access{Reader: w.store.Store}}.StoreID(w.t.Context(), client.ObjectKey{Namespace: namespace}, spec)
	w.must(err)
	return id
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
	plan := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: w.planned().Spec}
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
		if v := w.checked("plan"); len(v.Blocking()) > 0 || !strings.Contains(fmt.Sprint(v.Blockers), "refloat cluster restore plan") {
			t.Errorf("refloat check says %v", v.Blockers)
		}
		if hasKey {
			points := w.r.renderer.Points
			clusters, err := points.Clusters(t.Context(), point.Query{Plan: client.ObjectKeyFromObject(w.planned())})
			w.must(err)
			p, _, err := points.Choose(t.Context(), point.Query{ID: clusters[0].ID})
			w.must(err)
			w.must(request.Restore(t.Context(), w.store.Store, p, func(string) {}))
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
		t.Errorf("refloat check says %v", v.Blockers)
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
	if entries, err := w.r.renderer.Points.List(t.Context(), w.storeID("dev")); err != nil || len(entries) != 1 {
		t.Errorf("the points are %+v: %v", entries, err)
	}
}

func TestDeletedRecordStopsADeletion(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	old, _, err := w.r.renderer.Points.Choose(t.Context(), point.Query{ID: w.storeID("dev")})
	w.must(err)
	w.must(w.store.Store.Delete(t.Context(), recordOf("dev")))
	w.refusedBoth("plan", v1beta1.OperationTeardown, v1beta1.ReasonPointUnusable, "otherwise refloat drill plan")
	w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	if err := request.Restore(t.Context(), w.store.Store, old, func(string) {}); !strings.Contains(fmt.Sprint(err), "other recovery points") {
		t.Errorf("a restore replaced the new identity: %v", err)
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

// TestRestoredPlanNamesItsAuthor checks the annotation without which the API server refuses a plan that needs approvals.
func TestRestoredPlanNamesItsAuthor(t *testing.T) {
	w := newWorld(t)
	p := &point.Point{ID: "fleet/dev/1", Plan: requestFor("plan").NamespacedName}
	p.Spec.Cluster.Name = "dev"
	asRoot := interceptor.NewClient(w.store.Store, interceptor.Funcs{Create: answerUser})
	w.must(request.Restore(t.Context(), asRoot, p, func(string) {}))
	if author := w.planned().Annotations[keys.AnnotationChangedBy]; author != "root" {
		t.Errorf("the author is %q", author)
	}
}
