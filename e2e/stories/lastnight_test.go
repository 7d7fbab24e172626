//go:build e2e

package stories

import (
	"context"
	"regexp"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// onFastDisks is healthy without a node for its DaemonSet, which then has no pods.
const onFastDisks = `apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: cache, namespace: shop}
spec:
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      nodeSelector: {example.com/disk: ssd}
      containers: [{name: main, image: images.example.com/cache:1.0}]
`

// TestLastNight changes a development cluster by day, and finds the changes again in the morning.
func TestLastNight(t *testing.T) {
	parallel(t)
	s := newStory(t, "scratch", map[string]string{"state/a.yaml": onFastDisks}, "")
	s.stepWithoutDeletion(t, "the check tells what stops the night", func(t *testing.T, s *story) {
		workByDay(t, s)
		box.run(t, "check", s.name, "--now").says(t, 0, "ConfigMap shop/debug-flags", "that stops a teardown", "example.com/disk (DaemonSet.apps shop/cache)")
		s.tryTeardown(t).says(t, 1, "5 objects, 1 changed object would be lost")
	})
	s.step(t, "a disposable cluster goes down", func(t *testing.T, s *story) {
		patchSpec(t, s.name, `{"teardown":{"disposable":"Objects"}}`)
		s.teardown(t)
		box.run(t, "loss", s.name, "--snapshots").says(t, 0, s.name+"-teardown")
	})
	s.step(t, "the morning says what no longer runs", func(t *testing.T, s *story) {
		box.run(t, "rebuild", s.name, "--confirm", s.name).says(t, 0, "no commit explains it: the pods of DaemonSet.apps shop/cache")
	})
	s.step(t, "the scratch objects come back", scratchComesBack)
}

// largestValue fills a ConfigMap to its limit of 1 MiB, and hardly shrinks when it is compressed.
var largestValue = rand.String(1<<20 - len("x"))

// experiment can only be applied in this order, and its token belongs to one cluster.
const experiment = `items:
- {apiVersion: v1, kind: Namespace, metadata: {name: experiment}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot, namespace: experiment}}
- apiVersion: v1
  kind: Secret
  metadata: {name: robot, namespace: experiment, annotations: {kubernetes.io/service-account.name: robot}}
  type: kubernetes.io/service-account-token
`

func parseList(t *testing.T, text string) []*unstructured.Unstructured {
	var list struct{ Items []*unstructured.Unstructured }
	check(t, yaml.Unmarshal([]byte(text), &list))
	return list.Items
}

// workByDay creates objects and labels a node, as a developer does.
func workByDay(t *testing.T, s *story) {
	kube, byHand := kubernetes.NewForConfigOrDie(workload(t, s.name)), metav1.CreateOptions{FieldManager: "kubectl-create"}
	flags := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "debug-flags"}, Data: map[string]string{"x": largestValue}}
	_, err := kube.CoreV1().ConfigMaps("shop").Create(t.Context(), flags, byHand)
	check(t, err)
	key := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "payment"}, StringData: map[string]string{"key": secretCanary}}
	_, err = kube.CoreV1().Secrets("shop").Create(t.Context(), key, byHand)
	check(t, err)
	check(t, testenv.Apply(t.Context(), workload(t, s.name), parseList(t, experiment)))
	nodes, err := kube.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	check(t, err)
	_, err = kube.CoreV1().Nodes().Patch(t.Context(), nodes.Items[0].Name, types.MergePatchType,
		[]byte(`{"metadata":{"labels":{"example.com/disk":"ssd"}}}`), metav1.PatchOptions{FieldManager: "kubectl-label"})
	check(t, err)
	eventually(t, "a pod of the DaemonSet", func(ctx context.Context) (bool, error) {
		cache, err := kube.AppsV1().DaemonSets("shop").Get(ctx, "cache", metav1.GetOptions{})
		return err == nil && cache.Status.NumberReady == 1, err
	})
}

func scratchComesBack(t *testing.T, s *story) {
	printed := box.must(t, "loss", s.name, "--snapshot", "last", "-o", "yaml").stdout
	if regexp.MustCompile(`resourceVersion|DaemonSet|kind: Node|service-account.uid| token:`).MatchString(printed) {
		t.Errorf("the output has more than a user would commit:\n%.2000s", printed)
	}
	scratch := parseList(t, printed)
	config := workload(t, s.name)
	check(t, testenv.Apply(t.Context(), config, scratch))
	kube := kubernetes.NewForConfigOrDie(config).CoreV1()
	flags, err := kube.ConfigMaps("shop").Get(t.Context(), "debug-flags", metav1.GetOptions{})
	check(t, err)
	key, err := kube.Secrets("shop").Get(t.Context(), "payment", metav1.GetOptions{})
	check(t, err)
	if len(scratch) != 5 || flags.Data["x"] != largestValue || string(key.Data["key"]) != secretCanary {
		t.Errorf("%d objects came back, the ConfigMap with %d bytes", len(scratch), len(flags.Data["x"]))
	}
}
