package software

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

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

	nodes, err := w.objects.Resource(schema.GroupVersionResource{Group: "metrics.k8s.io", Version: "v1beta1", Resource: "nodes"}).List(t.Context(), metav1.ListOptions{})
	if err != nil || len(nodes.Items) != 1 {
		t.Fatalf("the run ended before the metrics of the node were served: %v, %v", nodes, err)
	}
	w.assertMatch(rendered)

	// Verify must name the broken API instead of failing.
	_, err = w.kube.CoreV1().Services("kube-system").Patch(t.Context(), "metrics-server", types.MergePatchType,
		[]byte(`{"spec":{"selector":{"k8s-app":"none"}}}`), metav1.PatchOptions{})
	must(t, err)
	apis := schema.GroupVersionResource{Group: "apiregistration.k8s.io", Version: "v1", Resource: "apiservices"}
	must(t, w.await(apis, "", "v1beta1.metrics.k8s.io", func(u *unstructured.Unstructured) bool { return condition(u, "Available")["status"] == "False" }))
	v := w.verify(rendered, false)
	if v.Changed != 1 || !slices.ContainsFunc(v.Details.Unhealthy, func(f report.Finding) bool { return f.ID == metricsAPI }) {
		t.Errorf("got %+v; want a changed Service and an unhealthy APIService", v.Details)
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
