//go:build e2e

package stories

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

var clusters = schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters"}

func clusterUID(t *testing.T, name string) string {
	t.Helper()
	c, err := dynamic.NewForConfig(box.management(t))
	if err != nil {
		t.Fatal(err)
	}
	u, err := c.Resource(clusters).Namespace("default").Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return string(u.GetUID())
}

func awaitAvailable(t *testing.T, name string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	events, err := managementClient(t).Watch(ctx, &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": clusterAPI, "kind": "ClusterList"}},
		client.InNamespace("default"), client.MatchingFields{"metadata.name": name})
	if err != nil {
		t.Fatal(err)
	}
	defer events.Stop()
	for e := range events.ResultChan() {
		if u, ok := e.Object.(*unstructured.Unstructured); ok && strings.Contains(fieldOf(u, "status.conditions"), "status:True type:Available") {
			return
		}
	}
	t.Fatalf("Cluster %s is not available: %s", name, fieldOf(managed(t, clusterAPI, "Cluster", name), "status.conditions"))
}

// workload returns a client configuration for a workload cluster.
func workload(t *testing.T, name string) *rest.Config {
	t.Helper()
	config, err := clientcmd.RESTConfigFromKubeConfig(workloadKubeconfig(t, name))
	if err != nil {
		t.Fatal(err)
	}
	return config
}

func workloadKubeconfig(t *testing.T, name string) []byte {
	t.Helper()
	kube := kubernetes.NewForConfigOrDie(box.management(t))
	s, err := kube.CoreV1().Secrets("default").Get(context.Background(), name+"-kubeconfig", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return s.Data["value"]
}

// assertGone checks that no objects, Secrets and processes of a cluster are left.
func assertGone(t *testing.T, name string) {
	t.Helper()
	config := box.management(t)
	c, err := dynamic.NewForConfig(config)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Resource(clusters).Namespace("default").Get(t.Context(), name, metav1.GetOptions{}); !apierrors.IsNotFound(err) {
		t.Errorf("Cluster %s: want not found, got %v", name, err)
	}
	kube := kubernetes.NewForConfigOrDie(config)
	secrets, err := kube.CoreV1().Secrets("default").List(t.Context(), metav1.ListOptions{LabelSelector: "cluster.x-k8s.io/cluster-name=" + name})
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range secrets.Items {
		t.Errorf("Secret %s is left", s.Name)
	}
	if left, err := filepath.Glob(box.clusterFiles(name) + "*"); err != nil || len(left) > 0 {
		t.Errorf("files are left: %v, %v", left, err)
	}
	if left := testenv.ProcessesOf(box.clusterFiles(name)); len(left) > 0 {
		t.Errorf("processes are left: %v", left)
	}
}

// assertNoClusters checks that no Cluster with this prefix was left behind.
func assertNoClusters(t *testing.T, prefix string) {
	t.Helper()
	c, err := dynamic.NewForConfig(box.management(t))
	if err != nil {
		t.Fatal(err)
	}
	list, err := c.Resource(clusters).List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, item := range list.Items {
		if strings.HasPrefix(item.GetName(), prefix) {
			t.Errorf("Cluster %s was left", item.GetName())
		}
	}
}
