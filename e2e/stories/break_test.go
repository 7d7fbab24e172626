//go:build e2e

package stories

import (
	"context"
	"os"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	watchtools "k8s.io/client-go/tools/watch"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// sandboxBreak causes each fault in a cluster and ends it.
func sandboxBreak(t *testing.T, s *story) {
	name := s.name
	config := workload(t, name)
	nodes := kubernetes.NewForConfigOrDie(config).CoreV1().Nodes()
	config.Timeout = 2 * time.Second
	withTimeout := kubernetes.NewForConfigOrDie(config).Discovery()

	box.must(t, "sandbox", "break", name, "--fault", "node")
	list, err := nodes.List(t.Context(), metav1.ListOptions{})
	if err != nil || nodeReady(&list.Items[0]) || !nodeReady(&list.Items[1]) {
		t.Fatalf("want one lost node: %v, %v", list, err)
	}
	box.must(t, "sandbox", "break", name, "--fault", "network")
	if _, err := withTimeout.ServerVersion(); !os.IsTimeout(err) {
		t.Errorf("without a network: %v", err)
	}
	box.must(t, "sandbox", "break", name)
	if _, err := nodes.List(t.Context(), metav1.ListOptions{}); err == nil || os.IsTimeout(err) {
		t.Errorf("without an API server: %v", err)
	}

	box.must(t, "sandbox", "break", name, "--undo")
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	w, err := nodes.Watch(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + list.Items[0].Name})
	if err == nil {
		_, err = watchtools.UntilWithoutRetry(ctx, w, func(e watch.Event) (bool, error) {
			node, ok := e.Object.(*corev1.Node)
			return ok && nodeReady(node), nil
		})
	}
	if err != nil {
		t.Errorf("the node stays lost: %v", err)
	}
}

func nodeReady(node *corev1.Node) bool {
	return slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	})
}
