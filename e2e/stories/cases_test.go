//go:build e2e

package stories

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// report has the fields of a run's report that the tests need.
type report struct {
	Result              string  `json:"result"`
	Commit              string  `json:"commit"`
	RecoveryTimeSeconds float64 `json:"recoveryTimeSeconds"`
	Phases              []struct {
		Name    string  `json:"name"`
		Seconds float64 `json:"seconds"`
	} `json:"phases"`
	Waves []struct {
		Objects []struct {
			ID      string `json:"id"`
			Status  string `json:"status"`
			Adopted bool   `json:"adopted"`
		} `json:"objects"`
	} `json:"waves"`
	Verification struct {
		Rendered, Matched, Skipped, Missing, Changed, Extra, Healthy, NotProvable int
	} `json:"verification"`
}

func parseReport(t *testing.T, data string) report {
	t.Helper()
	var r report
	if err := json.Unmarshal([]byte(data), &r); err != nil {
		t.Fatalf("report: %v\n%s", err, data)
	}
	return r
}

// assertVerified checks that the report has a complete match with consistent numbers.
func assertVerified(t *testing.T, r report) {
	t.Helper()
	v := r.Verification
	if r.Result != "Succeeded" || r.Commit == "" || r.RecoveryTimeSeconds <= 0 {
		t.Errorf("result %q, commit %q, recovery time %v: want a success with both", r.Result, r.Commit, r.RecoveryTimeSeconds)
	}
	objects := 0
	for _, w := range r.Waves {
		objects += len(w.Objects)
	}
	if v.Matched == 0 || v.Matched+v.Skipped != v.Rendered || objects != v.Rendered {
		t.Errorf("%d rendered, %d matched or need not exist, %d in waves: want all the same and more than none", v.Rendered, v.Matched+v.Skipped, objects)
	}
	if v.Missing+v.Changed+v.Extra != 0 {
		t.Errorf("%d missing, %d changed, %d extra on a fresh cluster: want none", v.Missing, v.Changed, v.Extra)
	}
	if v.Healthy+v.NotProvable < v.Matched {
		t.Errorf("%d healthy and %d not provable of %d: want all", v.Healthy, v.NotProvable, v.Matched)
	}
}

// definition returns a definition without a schema.
func definition(group, version, kind string) string {
	plural := strings.TrimSuffix(strings.ToLower(kind), "y") + "s"
	if strings.HasSuffix(kind, "y") {
		plural = strings.TrimSuffix(plural, "s") + "ies"
	}
	return fmt.Sprintf(`---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[1]s.%[2]s, annotations: {api-approved.kubernetes.io: "unapproved, a stand-in"}}
spec:
  group: %[2]s
  scope: Namespaced
  names: {kind: %[3]s, listKind: %[3]sList, plural: %[1]s, singular: %[4]s}
  versions:
    - name: %[5]s
      served: true
      storage: true
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`, plural, group, kind, strings.ToLower(kind), version)
}

func TestRebuildRepository(t *testing.T) {
	parallel(t)
	rebuildAndDelete(t, "shop", newRepository(t, filesOf(t, "../testdata/shop", "state/")))
}

// rebuildAndDelete rebuilds, verifies, deletes and rebuilds a cluster from the path state of a repository.
func rebuildAndDelete(t *testing.T, name string, repo *repository) {
	plan := repo.plan(t, name, "", "state")
	first := parseReport(t, box.must(t, "rebuild", "-f", plan, "--confirm", name, "-o", "json").stdout)
	assertVerified(t, first)
	uid := clusterUID(t, name)

	second := parseReport(t, box.must(t, "rebuild", name, "-n", "default", "--confirm", name, "--again", "-o", "json").stdout)
	assertVerified(t, second)
	if again := clusterUID(t, name); again == uid {
		t.Errorf("the cluster still has UID %s: it was not recreated", uid)
	}
	box.must(t, "verify", name, "-n", "default")

	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
	assertGone(t, name)

	third := parseReport(t, box.must(t, "rebuild", name, "-n", "default", "--confirm", name, "-o", "json").stdout)
	assertVerified(t, third)
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
	assertGone(t, name)
}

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
