//go:build e2e

package stories

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// applyByHand applies manifests for a cluster to the management cluster, as a user or another tool does.
func applyByHand(t *testing.T, manager, manifests, name string) {
	t.Helper()
	c := managementClient(t)
	for _, src := range sourcesOf(t, manifests, name) {
		src.Object.SetNamespace(cmp.Or(src.Object.GetNamespace(), "default"))
		eventually(t, src.Object.GetKind()+" to be served", func(ctx context.Context) (bool, error) {
			err := c.Apply(ctx, client.ApplyConfigurationFromUnstructured(src.Object), client.FieldOwner(manager), client.ForceOwnership)
			if meta.IsNoMatchError(err) {
				return false, nil
			}
			return true, err
		})
	}
}

// applyPlan stores the plan of a file, as kubectl does, and returns the file.
func applyPlan(t *testing.T, file string) string {
	t.Helper()
	plan, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	applyByHand(t, "kubectl", string(plan), "")
	return file
}

const clusterAPI = "cluster.x-k8s.io/v1beta2"

// managed reads an object of the management cluster in the namespace default. It has no UID if it
// does not exist.
func managed(t *testing.T, apiVersion, kind, name string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": apiVersion, "kind": kind}}
	if err := managementClient(t).Get(t.Context(), client.ObjectKey{Namespace: "default", Name: name}, u); client.IgnoreNotFound(err) != nil {
		t.Fatal(err)
	}
	return u
}

// fieldOf prints a field, given with dots; "<nil>" if it is unset.
func fieldOf(u *unstructured.Unstructured, path string) string {
	value, _, _ := unstructured.NestedFieldNoCopy(u.Object, strings.Split(path, ".")...)
	return fmt.Sprint(value)
}

func patchByHand(t *testing.T, u *unstructured.Unstructured, patch string) {
	t.Helper()
	if err := managementClient(t).Patch(t.Context(), u, client.RawPatch(types.MergePatchType, []byte(patch))); err != nil {
		t.Fatal(err)
	}
}

func awaitAvailable(t *testing.T, name string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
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

// says fails the test unless a command ended with this code and printed all texts.
func (r result) says(t *testing.T, code int, texts ...string) {
	t.Helper()
	if r.code != code || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(r.stdout+r.stderr, text) }) {
		t.Fatalf("exit code %d, want %d and %q:\n%s%s", r.code, code, texts, r.stdout, r.stderr)
	}
}

// openKind returns the definition of a kind that accepts all fields. Its objects have a fixed status,
// so that they need no controller.
func openKind(group, version, kind, status string) string {
	return fmt.Sprintf(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %[4]ss.%[1]s, labels: {cluster.x-k8s.io/v1beta2: %[2]s}},
  spec: {group: %[1]s, scope: Namespaced, names: {kind: %[3]s, plural: %[4]ss}, versions: [{name: %[2]s, served: true, storage: true, schema: {openAPIV3Schema:
    {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {status: {type: object, x-kubernetes-preserve-unknown-fields: true, default: %[5]s}}}}}]}}`,
		group, version, kind, strings.ToLower(kind), status)
}

const oneConfigMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: default}, data: {a: b}}"
