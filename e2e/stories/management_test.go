//go:build e2e

package stories

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery/controller"
)

func managementClient(t *testing.T) client.WithWatch {
	t.Helper()
	return newClient(t, box.management(t))
}

// as returns a client for another user of the management cluster.
func as(t *testing.T, user string) client.Client {
	t.Helper()
	config := box.management(t)
	config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: []string{"system:masters"}}
	return newClient(t, config)
}

// newClient returns a client that knows the kinds of Kubernetes, Cluster API and Refloat.
func newClient(t *testing.T, config *rest.Config) client.WithWatch {
	t.Helper()
	scheme := runtime.NewScheme()
	check(t, controller.AddToScheme(scheme))
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme})
	check(t, err)
	return c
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

// sourcesOf returns the example's objects with another name.
func sourcesOf(t *testing.T, manifests, name string) []template.Source {
	t.Helper()
	text := strings.NewReplacer("${CLUSTER_NAME}", name, "${NAMESPACE}", "default").Replace(manifests)
	var sources []template.Source
	for i, document := range strings.Split(text, "\n---\n") {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), &u.Object); err != nil {
			t.Fatal(err)
		}
		sources = append(sources, template.Source{Object: u, From: fmt.Sprintf("cluster.yaml, document %d", i+1)})
	}
	return sources
}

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

func patchByHand(t *testing.T, u *unstructured.Unstructured, patch string) {
	t.Helper()
	if err := managementClient(t).Patch(t.Context(), u, client.RawPatch(types.MergePatchType, []byte(patch))); err != nil {
		t.Fatal(err)
	}
}

// deleteByHand deletes an object of the management cluster in the namespace default.
func deleteByHand(t *testing.T, apiVersion, kind, name string) {
	t.Helper()
	check(t, managementClient(t).Delete(t.Context(), managed(t, apiVersion, kind, name)))
}

const planAPI = "refloat.dev/v1beta1"

// patchPlan merges JSON into a stored plan.
func patchPlan(t *testing.T, name, patch string) {
	t.Helper()
	patchByHand(t, managed(t, planAPI, "RecoveryPlan", name), patch)
}

// patchSpec merges JSON into the spec of a stored plan.
func patchSpec(t *testing.T, name, spec string) {
	t.Helper()
	patchPlan(t, name, `{"spec":`+spec+`}`)
}

// likewise creates a copy of a plan for another cluster.
func likewise(t *testing.T, c client.Client, plan, name string) {
	t.Helper()
	like := &v1beta1.RecoveryPlan{}
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: plan}, like); err != nil {
		t.Fatal(err)
	}
	other := &v1beta1.RecoveryPlan{Spec: like.Spec}
	other.Namespace, other.Name, other.Spec.Cluster.Name, other.Spec.Failover = "default", name, name, nil
	if err := c.Create(t.Context(), other); err != nil {
		t.Fatal(err)
	}
}

func served(t *testing.T, c client.Reader, plan string) v1beta1.ActiveStatus {
	t.Helper()
	p := &v1beta1.RecoveryPlan{}
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: plan}, p); err != nil {
		t.Fatal(err)
	}
	if p.Status.Active == nil {
		t.Fatalf("the status of plan %s has no active plan", plan)
	}
	return *p.Status.Active
}
