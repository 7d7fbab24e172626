//go:build e2e

package apply_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
)

var deployments = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}

func inherited() apply.Options {
	o := options()
	o.Inherited = true
	return o
}

// A run applies only the objects that have changed since the last run. A restarted process does
// not apply them again.
func TestAnotherRunAppliesChangedObjects(t *testing.T) {
	const ns = "mended"
	account := bareAccount(ns, "bare")
	state := func(web manifests.Object, data map[string]any) []manifests.Object {
		changed := testenv.ConfigMap(ns, "changed", "x")
		changed.Object["data"] = data
		return []manifests.Object{testenv.Namespace(ns), account, testenv.ConfigMap(ns, "same", "x"), changed, web}
	}
	stuck := givenUpOn(unschedulable(t, testenv.Deployment(ns, "web", 1)))
	if _, err := apply.Run(t.Context(), build(t, state(stuck, map[string]any{"a": "1", "b": "2"})), options()); err == nil {
		t.Fatal("pods without a node ran")
	}
	mended := state(testenv.Deployment(ns, "web", 1), map[string]any{"b": "3"})
	for round, again := range []map[string]bool{{"web": true, "changed": true}, {}} {
		r, err := apply.Run(t.Context(), build(t, mended), inherited())
		if err != nil {
			t.Fatal(err)
		}
		for name, got := range resultsByName(r) {
			if want := again[name]; got.Adopted == want || (got.Attempts == 1) != want {
				t.Errorf("round %d: %s: adopted %t after %d attempts", round, name, got.Adopted, got.Attempts)
			}
		}
	}
	live, err := client(t).Resource(deployments).Namespace(ns).Get(t.Context(), "web", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if selector, found, _ := unstructured.NestedMap(live.Object, "spec", "template", "spec", "nodeSelector"); found {
		t.Errorf("the pods still want a node with %v", selector)
	}
	changed, err := client(t).Resource(configMaps).Namespace(ns).Get(t.Context(), "changed", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if data, _, _ := unstructured.NestedMap(changed.Object, "data"); len(data) != 1 || data["b"] != "3" {
		t.Errorf("data %v", data)
	}
}

// A run resets fields that were changed manually.
func TestAnotherRunResetsManualChanges(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("handled"), testenv.ConfigMap("handled", "a", "x")}
	if _, err := apply.Run(t.Context(), build(t, objects), options()); err != nil {
		t.Fatal(err)
	}
	maps := client(t).Resource(configMaps).Namespace("handled")
	live, err := maps.Get(t.Context(), "a", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	want, _, _ := unstructured.NestedMap(live.Object, "data")
	for key := range want {
		if err := unstructured.SetNestedField(live.Object, "by hand", "data", key); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := maps.Update(t.Context(), live, metav1.UpdateOptions{FieldManager: "kubectl-edit"}); err != nil {
		t.Fatal(err)
	}
	if _, err := apply.Run(t.Context(), build(t, objects), inherited()); err != nil {
		t.Fatal(err)
	}
	live, err = maps.Get(t.Context(), "a", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for key, value := range want {
		if got, _, _ := unstructured.NestedString(live.Object, "data", key); got != value {
			t.Errorf("data.%s is %q, not %q", key, got, value)
		}
	}
}

// If a field cannot be changed, the run fails with a message that explains what to do.
func TestAnotherRunAndImmutableFields(t *testing.T) {
	job := func(image string) manifests.Object {
		return testenv.Object(map[string]any{"apiVersion": "batch/v1", "kind": "Job",
			"metadata": map[string]any{"namespace": "fixed", "name": "migrate"},
			"spec": map[string]any{"template": map[string]any{"spec": map[string]any{"restartPolicy": "Never",
				"containers": []any{map[string]any{"name": "a", "image": image}}}}}})
	}
	created := func(second string) manifests.Object {
		web := testenv.Deployment("fixed", "web", 1)
		web.Object["spec"].(map[string]any)["minReadySeconds"] = int64(590) // it stays unavailable, which the rule ignores
		containers, _, _ := unstructured.NestedSlice(web.Object, "spec", "template", "spec", "containers")
		containers[0].(map[string]any)["env"] = []any{map[string]any{"name": "A", "value": "1"}, map[string]any{"name": "A", "value": second}}
		if err := unstructured.SetNestedSlice(web.Object, containers, "spec", "template", "spec", "containers"); err != nil {
			t.Fatal(err)
		}
		return web
	}
	unminded := func(o manifests.Object) manifests.Object { return ruled(o, manifests.Rules{HealthIgnored: true}) }
	for name, test := range map[string]struct {
		first, second manifests.Object
		says          string // empty if the run succeeds
	}{
		"the same job":                        {job("a"), job("a"), ""},
		"another job":                         {job("a"), job("b"), "Delete it, or set the value that it has"},
		"created without an apply, unchanged": {created("2"), created("2"), ""},
		"created without an apply, changed":   {created("2"), created("3"), "an earlier run created it with other content"},
	} {
		t.Run(name, func(t *testing.T) {
			ns := testenv.Namespace("fixed-" + strings.NewReplacer(" ", "-", ",", "").Replace(name))
			for _, o := range []manifests.Object{test.first, test.second} {
				o.SetNamespace(ns.GetName())
				o.SetName("one")
			}
			if _, err := apply.Run(t.Context(), build(t, []manifests.Object{ns, unminded(test.first)}), options()); err != nil {
				t.Fatal(err)
			}
			_, err := apply.Run(t.Context(), build(t, []manifests.Object{ns, unminded(test.second)}), inherited())
			if (err == nil) != (test.says == "") || err != nil && !strings.Contains(err.Error(), test.says) {
				t.Errorf("error %v, want %q", err, test.says)
			}
		})
	}
}
