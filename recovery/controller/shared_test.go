package controller

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// classOf creates a ClusterClass that is deleted with a Cluster.
func (w *world) classOf(inc capi.Incarnation) {
	w.t.Helper()
	w.must(w.store.Store.Create(w.t.Context(), &apiextensionsv1.CustomResourceDefinition{Name: "clusterclasses." + clusterv1.GroupVersion.Group}))
	w.must(w.store.Store.Create(w.t.Context(), &clusterv1.ClusterClass{
		Namespace: inc.Namespace, Name: "std", Labels: map[string]string{keys.LabelCluster: inc.Name},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: inc.Name, UID: inc.UID}}}))
}

// neighbour creates another Cluster that uses the class.
func (w *world) neighbour() {
	w.t.Helper()
	sources := fake.Sources("b")
	spec, _ := sources[0].Object.Object["spec"].(map[string]any)
	spec["topology"] = map[string]any{"classRef": map[string]any{"name": "std"}, "version": "v1.36.3"}
	m, err := template.Parse(sources, "b", namespace)
	w.must(err)
	_, err = w.store.Clusters(w.store.Store).Create(w.t.Context(), m, capi.Stamp{Run: "run-of-b", Epoch: 1})
	w.must(err)
}

// TestSharedClassProtectsItsCluster checks that a run is refused if its ClusterClass is in use.
// Cluster API would not delete the class, and the run would wait for that until it fails, with the
// Cluster gone.
func TestSharedClassProtectsItsCluster(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationRebuild, v1beta1.OperationTeardown} {
		w := newWorld(t)
		w.plan(nil)
		w.classOf(w.existing(earlier))
		w.neighbour()
		w.requestRun("run", operation)
		f := w.finish("run").Status.Failure
		if f == nil || f.Reason != "ClassInUse" || f.Phase != v1beta1.PhasePreflight || len(w.deletes) > 0 {
			t.Errorf("%s: failure %+v, deletions %v", operation, f, w.deletes)
		}
	}
}

// TestLeftoverInUse checks that the message names what uses a leftover, if that began after the
// preflight.
func TestLeftoverInUse(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.classOf(w.existing(earlier))
	w.requestRun("run", v1beta1.OperationTeardown)
	w.until("run", "the deletion", func(*v1beta1.RecoveryRun) bool { return len(w.deletes) > 0 })
	w.neighbour()
	w.until("run", "the class", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "leftovers to be deleted: ClusterClass std: Cluster fleet/b uses it")
	})
}

// TestSecretOfAPlanProtectsItsCluster checks that a run is refused if a plan needs a Secret that the Cluster owns.
func TestSecretOfAPlanProtectsItsCluster(t *testing.T) {
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		other     func(*world)
		standby   bool
	}{
		"teardown":                               {v1beta1.OperationTeardown, (*world).other, false},
		"rebuild":                                {v1beta1.OperationRebuild, (*world).other, false},
		"failover":                               {v1beta1.OperationFailover, (*world).other, false},
		"failover to a standby":                  {v1beta1.OperationFailover, (*world).other, true},
		"failover to another management cluster": {v1beta1.OperationFailover, (*world).otherElsewhere, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			test.other(w)
			inc := w.existing(earlier)
			if test.standby {
				w.requestFor("other", "standby", v1beta1.OperationRebuild)
				w.succeeds("standby")
			}
			w.tieAgeTo(inc)
			w.requestRun("run", test.operation)
			if w.failsWith("run", v1beta1.ReasonObjectInUse, "Secret fleet/age would be deleted with Cluster dev, but plan plan uses it"); len(w.deletes) > 0 {
				t.Errorf("deletions %v", w.deletes)
			}
		})
	}
}

// tieAgeTo lets the Secret age, which the plan names, be deleted with a cluster.
func (w *world) tieAgeTo(inc capi.Incarnation) {
	secret := &corev1.Secret{}
	w.must(w.store.Store.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: "age"}, secret))
	secret.Labels = map[string]string{keys.LabelCluster: inc.Name}
	secret.OwnerReferences = []metav1.OwnerReference{{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: inc.Name, UID: inc.UID}}
	w.must(w.store.Store.Update(w.t.Context(), secret))
}

// TestSecretOfAPlanIsCheckedAtTheDeletion ties the Secret to the cluster while an ungraceful failover waits for
// approval. Such a run does not repeat its preflight.
func TestSecretOfAPlanIsCheckedAtTheDeletion(t *testing.T) {
	w := newWorld(t)
	w.plan(needsApproval)
	w.other()
	inc := w.existing(earlier)
	w.requestBy("ada", "run", v1beta1.OperationFailover)
	w.stopIn("run", v1beta1.PhaseApproval)
	w.tieAgeTo(inc)
	w.approver = "grace"
	if w.failsWith("run", v1beta1.ReasonObjectInUse, "but plan plan uses it"); len(w.deletes) > 0 {
		t.Errorf("deletions %v", w.deletes)
	}
}
