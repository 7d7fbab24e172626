//go:build real

package software

import (
	"slices"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"

	"github.com/refloat-dev/refloat/recovery/report"
)

const metricsAPI = "APIService.apiregistration.k8s.io v1beta1.metrics.k8s.io"

// TestMetricsServer has an aggregated API. Until it is up, discovery can fail for its group, and the
// run must still find the kind of the Greeter.
func TestMetricsServer(t *testing.T) {
	w := start(t, "metrics-server", "greeter")
	w.vendor("metrics-server", "sigs.k8s.io/metrics-server", "manifests/base")
	rendered := w.render("metrics")
	w.apply(rendered)

	apis := schema.GroupVersionResource{Group: "apiregistration.k8s.io", Version: "v1", Resource: "apiservices"}
	api, err := w.objects.Resource(apis).Get(t.Context(), "v1beta1.metrics.k8s.io", metav1.GetOptions{})
	must(t, err)
	if available := condition(api, "Available"); available["status"] != "True" {
		t.Fatalf("the run ended before the APIService was available: %v", available)
	}
	w.awaitNodeMetrics()
	w.assertMatch(rendered)

	// Verify must name the broken API instead of failing.
	_, err = w.kube.CoreV1().Services("kube-system").Patch(t.Context(), "metrics-server", types.MergePatchType,
		[]byte(`{"spec":{"selector":{"k8s-app":"none"}}}`), metav1.PatchOptions{})
	must(t, err)
	must(t, w.await(apis, "", "v1beta1.metrics.k8s.io", func(u *unstructured.Unstructured) bool { return condition(u, "Available")["status"] == "False" }))
	v := w.verify(rendered, false)
	if v.Changed != 1 || !slices.ContainsFunc(v.Details.Unhealthy, func(f report.Finding) bool { return f.ID == metricsAPI }) {
		t.Errorf("got %+v; want a changed Service and an unhealthy APIService", v.Details)
	}
}

// awaitNodeMetrics asks until the API server no longer answers 503. Its proxy learns of the condition Available by a
// watch of its own (kube-aggregator 0.36, handler_proxy.go), so it can refuse a client that has seen the condition first.
func (w *world) awaitNodeMetrics() {
	w.t.Helper()
	metrics := w.objects.Resource(schema.GroupVersionResource{Group: "metrics.k8s.io", Version: "v1beta1", Resource: "nodes"})
	var nodes *unstructured.UnstructuredList
	backoff := wait.Backoff{Duration: 100 * time.Millisecond, Factor: 2, Steps: 9}
	must(w.t, retry.OnError(backoff, apierrors.IsServiceUnavailable, func() (err error) {
		nodes, err = metrics.List(w.t.Context(), metav1.ListOptions{})
		return err
	}))
	if len(nodes.Items) != 1 {
		w.t.Fatalf("the run ended before the metrics of the node were served: %v", nodes)
	}
}

// condition returns the condition of a type, or nil.
func condition(u *unstructured.Unstructured, name string) map[string]any {
	conditions, _, _ := unstructured.NestedSlice(u.Object, "status", "conditions")
	for _, entry := range conditions {
		if c, ok := entry.(map[string]any); ok && c["type"] == name {
			return c
		}
	}
	return nil
}
