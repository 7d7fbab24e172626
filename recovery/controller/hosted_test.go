package controller

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// waitsFor reconciles until a run waits for something with this text.
func (w *world) waitsFor(name, text string) {
	w.t.Helper()
	w.until(name, text, func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, text)
	})
}

// withSlowLoadBalancer returns a world whose Cluster owns a Service that a cloud does not release.
func withSlowLoadBalancer(t *testing.T) (*world, *corev1.Service) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	cluster := w.existing(earlier)
	owner := metav1.OwnerReference{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: cluster.Name, UID: cluster.UID}
	service := &corev1.Service{
		Namespace: namespace, Name: "api-server", OwnerReferences: []metav1.OwnerReference{owner},
		Finalizers: []string{"service.kubernetes.io/load-balancer-cleanup"}}
	w.must(w.store.Store.Create(t.Context(), service))
	return w, service
}

const waitsForTheService = "leftovers to be deleted: Service api-server"

func TestDeletionWaitsForWhatTheClusterOwned(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationFailover} {
		t.Run(string(operation), func(t *testing.T) {
			w, service := withSlowLoadBalancer(t)
			w.requestRun("run", operation)
			w.waitsFor("run", waitsForTheService)

			w.must(w.store.Store.Get(t.Context(), client.ObjectKeyFromObject(service), service))
			service.Finalizers = nil
			w.must(w.store.Store.Update(t.Context(), service))
			w.must(client.IgnoreNotFound(w.store.Store.Delete(t.Context(), service)))
			w.succeeds("run")
		})
	}
}

func TestNextRunWaitsForWhatTheClusterOwned(t *testing.T) {
	w, _ := withSlowLoadBalancer(t)
	w.requestRun("night", v1beta1.OperationTeardown)
	w.waitsFor("night", waitsForTheService)
	w.clock.Step(12 * time.Hour)
	w.until("night", "its time limit", (*v1beta1.RecoveryRun).Finished)

	w.requestRun("morning", v1beta1.OperationRebuild)
	w.waitsFor("morning", waitsForTheService)
}

func TestUnlistedKindIsNamed(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	broken := metav1.ObjectMeta{Name: "planes.hosted.example.com"} // the fake API server cannot look it up
	w.must(w.store.Store.Create(t.Context(), &apiextensionsv1.CustomResourceDefinition{ObjectMeta: broken}))
	w.requestRun("run", v1beta1.OperationTeardown)
	w.succeeds("run")
	phases := w.run("run").Status.Phases
	if said := phases[len(phases)-1].Message; !strings.Contains(said, "objects that it owned may remain: look up "+broken.Name) {
		t.Errorf("the teardown says %q", said)
	}
}

// pendingAddOn creates the record of a chart that the Helm add-on provider has yet to install in a cluster.
func (w *world) pendingAddOn(cluster string) *unstructured.Unstructured {
	w.t.Helper()
	definition := metav1.ObjectMeta{Name: "helmreleaseproxies.addons.cluster.x-k8s.io"}
	w.must(w.store.Store.Create(w.t.Context(), &apiextensionsv1.CustomResourceDefinition{ObjectMeta: definition}))
	proxy := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "addons.cluster.x-k8s.io/v1alpha1", "kind": "HelmReleaseProxy"}}
	proxy.SetNamespace(namespace)
	proxy.SetName("network")
	proxy.SetLabels(map[string]string{clusterv1.ClusterNameLabel: cluster})
	w.must(w.store.Store.Create(w.t.Context(), proxy))
	return proxy
}

func TestRebuildWaitsForItsAddOns(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	proxy := w.pendingAddOn("dev")
	w.requestRun("up", v1beta1.OperationRebuild)
	w.waitsFor("up", "network is not installed yet")

	proxy.Object["status"] = map[string]any{"conditions": []any{map[string]any{"type": "Ready", "status": "True"}}}
	w.must(w.store.Store.Update(t.Context(), proxy))
	w.succeeds("up")
}

func TestFailoverDoesNotWaitForAddOns(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.existing(earlier)
	w.pendingAddOn("spare")
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
}
