package order_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/order"
)

func TestFaults(t *testing.T) {
	tests := map[string]struct{ objects, fault string }{
		"a kind without a CRD": {
			objects: docs(meta("example.com/v1", "Widget", "a"), meta("example.com/v1", "Widget", "b")),
			fault: "CRD for Widget.example.com not found in the repository. Add it, or pass " +
				"--known-kind example.com/Widget (in a plan: spec.knownKinds). Needed by Widget.example.com default/a (f.yaml:1) and 1 more object",
		},
		"two kinds without a CRD": {
			objects: docs(meta("example.com/v1", "Widget", "a"), meta("example.com/v1", "Gadget", "b")),
			fault: "2 CRDs are missing:\n" +
				"- CRD for Gadget.example.com not found in the repository. Add it, or pass --known-kind example.com/Gadget (in a plan: spec.knownKinds). " +
				"Needed by Gadget.example.com default/b (f.yaml:2)\n" +
				"- CRD for Widget.example.com not found in the repository. Add it, or pass --known-kind example.com/Widget (in a plan: spec.knownKinds). " +
				"Needed by Widget.example.com default/a (f.yaml:1)",
		},
		"a kind in the wrong group": {
			objects: meta("v1", "Deployment", "a"),
			fault:   "Kubernetes has no kind Deployment. Fix the apiVersion or kind of Deployment default/a (f.yaml:1)",
		},
		"a cluster-scoped kind without a CRD": {
			objects: cluster("example.com/v1", "Policy", "a"),
			fault: "CRD for Policy.example.com not found in the repository. Add it, or pass " +
				"--known-kind example.com/Policy:cluster (in a plan: spec.knownKinds). Needed by Policy.example.com a (f.yaml:1)",
		},
		"a version that the definition does not serve": {
			objects: docs(widgets, meta("example.com/v1alpha1", "Widget", "a")),
			fault: "version v1alpha1 of Widget.example.com is not served: CustomResourceDefinition.apiextensions.k8s.io widgets.example.com (f.yaml:1) " +
				"has v1, v1beta1. Change the apiVersion of Widget.example.com default/a (f.yaml:2)",
		},
		"a version that Kubernetes no longer serves": {
			objects: meta("policy/v1beta1", "PodDisruptionBudget", "a"),
			fault: "version v1beta1 of PodDisruptionBudget.policy is not served: Kubernetes has v1. " +
				"Change the apiVersion of PodDisruptionBudget.policy default/a (f.yaml:1)",
		},
		"no namespace": {
			objects: cluster("v1", "Secret", "a"),
			fault:   "Secret a (f.yaml:1) has no metadata.namespace. Set it in the file or the kustomization, for the path in a RecoveryPlan (spec.state), or with --default-namespace",
		},
		"no namespace for several": {
			objects: docs(cluster("v1", "Secret", "a"), cluster("v1", "Secret", "b"), cluster("v1", "Secret", "c")),
			fault:   "Secret a (f.yaml:1) and 2 more objects have no metadata.namespace. Set it in the file or the kustomization, for the path in a RecoveryPlan (spec.state), or with --default-namespace",
		},
		"no namespace for a custom kind": {
			objects: docs(widgets, cluster("example.com/v1", "Widget", "a")),
			fault:   "Widget.example.com a (f.yaml:2) has no metadata.namespace. Set it in the file or the kustomization, for the path in a RecoveryPlan (spec.state), or with --default-namespace",
		},
		"a namespace in a cluster-scoped object": {
			objects: meta("v1", "Namespace", "a"),
			fault:   "Namespace default/a (f.yaml:1) is cluster-scoped and cannot have a metadata.namespace. Remove the namespace",
		},
		"a missing namespace": {
			objects: docs("apiVersion: v1\nkind: Secret\nmetadata: {name: a, namespace: shop}", "apiVersion: v1\nkind: Secret\nmetadata: {name: b, namespace: shop}",
				"apiVersion: v1\nkind: Secret\nmetadata: {name: c, namespace: shop}"),
			fault: "namespace shop not found in the repository. Add a Namespace. Needed by Secret shop/a (f.yaml:1) and 2 more objects",
		},
		"no name": {
			objects: "apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: x-, namespace: default}",
			fault:   "Job.batch default/x-* (f.yaml:1) has no kind or no metadata.name. Only hooks can have a generateName instead",
		},
		"an annotation that is not a string": {
			objects: "apiVersion: v1\nkind: Secret\nmetadata: {name: a, namespace: default, annotations: {\"" + wave + "\": 1}}",
			fault:   "Secret default/a (f.yaml:1) has a value in metadata.annotations that is not a string. Quote it",
		},
		"a label that is not a string": {
			objects: "apiVersion: v1\nkind: Secret\nmetadata: {name: a, namespace: default, labels: {on: true}}",
			fault:   "Secret default/a (f.yaml:1) has a value in metadata.labels that is not a string. Quote it",
		},
		"two different objects with the same name": {
			objects: docs(meta("v1", "Secret", "a"), meta("v1", "Secret", "a")+"data: {k: dg==}"),
			fault:   "Secret default/a is defined twice with different content: in f.yaml:1 and f.yaml:2. Keep one of them",
		},
		"invalid depends-on": {
			objects: annotated("a", dependsOn, "Secret/default/b/c"),
			fault: `ConfigMap default/a (f.yaml:1): config.kubernetes.io/depends-on: invalid reference "Secret/default/b/c"; use group/kind/name or ` +
				"group/namespaces/namespace/kind/name, with an empty group for core kinds",
		},
		"depends-on a missing object": {
			objects: annotated("a", dependsOn, "/namespaces/default/Secret/b"),
			fault:   "ConfigMap default/a (f.yaml:1): config.kubernetes.io/depends-on: Secret default/b not found in the repository",
		},
		"depends-on itself": {
			objects: annotated("a", dependsOn, "/namespaces/default/ConfigMap/a"),
			fault:   "ConfigMap default/a (f.yaml:1): config.kubernetes.io/depends-on: an object cannot depend on itself",
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := order.Build(parse(t, tt.objects), order.Options{})
			if err == nil {
				t.Fatal("no error")
			}
			if diff := cmp.Diff(tt.fault, err.Error()); diff != "" {
				t.Errorf("error (-want +got):\n%s", diff)
			}
		})
	}
}

func TestKindsAndNamespacesOfTheTarget(t *testing.T) {
	g, err := order.Build(parse(t, "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a, namespace: shop}"), order.Options{
		KnownKind:         func(gvk schema.GroupVersionKind) (bool, bool) { return true, gvk.Kind == "Widget" },
		ExistingNamespace: func(name string) bool { return name == "shop" },
	})
	if err != nil || g.Len() != 1 {
		t.Fatalf("graph %v, error %v", g, err)
	}
}

func TestFaultsAreBounded(t *testing.T) {
	var all []string
	for i := range 30 {
		all = append(all, fmt.Sprintf("apiVersion: v1\nkind: Secret\nmetadata: {name: a, namespace: missing-%02d}", i))
	}
	_, err := order.Build(parse(t, docs(all...)), order.Options{})
	var faults manifests.Problems
	if !errors.As(err, &faults) || len(faults) != 30 {
		t.Fatalf("got %v", err)
	}
	if lines := strings.Split(err.Error(), "\n"); len(lines) != 22 || lines[21] != "- and 10 more" {
		t.Errorf("printed %d lines, the last %q", len(lines), lines[len(lines)-1])
	}
}

func TestCycles(t *testing.T) {
	in := func(kind, name, annotations string) string {
		return "apiVersion: v1\nkind: " + kind + "\nmetadata: {name: " + name + ", namespace: default, annotations: {" + annotations + "}}\n"
	}
	on := func(name string) string { return dependsOn + ": /namespaces/default/ConfigMap/" + name }
	id := func(name string) manifests.ID {
		return manifests.ID{Kind: "ConfigMap", Namespace: "default", Name: name}
	}
	at := func(line int) manifests.Origin { return manifests.Origin{File: "f.yaml", Line: line} }
	declared := func(name string, line int) order.CycleStep {
		return order.CycleStep{ID: id(name), Origin: at(line), Kind: order.Declared, Gate: order.Ready, Reason: "depends-on annotation"}
	}
	tests := map[string]struct {
		objects string
		cycles  [][]order.CycleStep
	}{
		"the shortest of several": {
			objects: docs(in("ConfigMap", "a", on("b")), in("ConfigMap", "b", on("c")), in("ConfigMap", "c", on("d")),
				in("ConfigMap", "d", dependsOn+": '/namespaces/default/ConfigMap/c,/namespaces/default/ConfigMap/a'")),
			cycles: [][]order.CycleStep{{declared("c", 3), declared("d", 4)}},
		},
		"each of two": {
			objects: docs(in("ConfigMap", "a", on("b")), in("ConfigMap", "b", on("a")), in("ConfigMap", "c", on("d")), in("ConfigMap", "d", on("c"))),
			cycles:  [][]order.CycleStep{{declared("a", 1), declared("b", 2)}, {declared("c", 3), declared("d", 4)}},
		},
		"a wave against depends-on": {
			objects: docs(in("ConfigMap", "a", on("b")), in("ConfigMap", "b", wave+": '1'")),
			cycles: [][]order.CycleStep{{
				declared("a", 1),
				{ID: id("b"), Origin: at(2), Kind: order.Declared, Gate: order.Ready, Reason: "sync-wave 1"},
				{Barrier: "1 object of sync-wave 0", Kind: order.Declared, Gate: order.Ready, Reason: "sync-wave 0"},
			}},
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := order.Build(parse(t, tt.objects), order.Options{})
			var faults manifests.Problems
			if !errors.As(err, &faults) {
				t.Fatalf("error %v is not Faults", err)
			}
			var got [][]order.CycleStep
			for _, f := range faults {
				var c *order.CycleError
				if !errors.As(f.Err, &c) {
					t.Fatalf("%v is not a cycle", f)
				}
				got = append(got, rotate(c.Steps))
			}
			if diff := cmp.Diff(tt.cycles, got); diff != "" {
				t.Errorf("cycles (-want +got):\n%s", diff)
			}
		})
	}
}

// rotate changes the start of a cycle to the smallest name, because any start is valid.
func rotate(steps []order.CycleStep) []order.CycleStep {
	first := 0
	for i, s := range steps {
		if s.Barrier == "" && (steps[first].Barrier != "" || s.ID.Compare(steps[first].ID) < 0) {
			first = i
		}
	}
	return append(append([]order.CycleStep{}, steps[first:]...), steps[:first]...)
}

func TestCyclePrints(t *testing.T) {
	_, err := order.Build(parse(t, docs(
		annotated("a", dependsOn, "/namespaces/default/ConfigMap/b"), annotated("b", dependsOn, "/namespaces/default/ConfigMap/a"))), order.Options{})
	want := `dependency cycle:
  ConfigMap default/a (f.yaml:1)
    after ConfigMap default/b: depends-on annotation (declared)
  ConfigMap default/b (f.yaml:2)
    after ConfigMap default/a: depends-on annotation (declared)
  remove one of the declared dependencies`
	if diff := cmp.Diff(want, fmt.Sprint(err)); diff != "" {
		t.Errorf("error (-want +got):\n%s", diff)
	}
}
