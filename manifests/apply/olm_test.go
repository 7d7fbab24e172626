//go:build e2e

package apply_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/verify"
)

const olmGroup, olmNamespace, olmCSV = "operators.coreos.com", "olm-test", "gizmo.v1"

func olmDefinition(group, kind string, subresources map[string]any) manifests.Object {
	plural := strings.ToLower(kind) + "s"
	return testenv.Object(map[string]any{
		"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": map[string]any{"name": plural + "." + group},
		"spec": map[string]any{"group": group, "scope": "Namespaced", "names": map[string]any{"kind": kind, "plural": plural},
			"versions": []any{map[string]any{"name": "v1alpha1", "served": true, "storage": true, "subresources": subresources,
				"schema": map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}}},
	})
}

func olmObject(group, kind, name string) manifests.Object {
	return testenv.Object(map[string]any{"apiVersion": group + "/v1alpha1", "kind": kind,
		"metadata": map[string]any{"name": name, "namespace": olmNamespace}, "spec": map[string]any{"name": "gizmo-operator"}})
}

// TestOLM plays the part of OLM. It creates the CRD and the ClusterServiceVersion late, and takes
// each step only when the run reports that it waits for that step.
func TestOLM(t *testing.T) {
	ctx, client := t.Context(), dynamic.NewForConfigOrDie(plane.Config)
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Error(err)
		}
	}
	in := func(group, resource string) dynamic.ResourceInterface {
		return client.Resource(schema.GroupVersionResource{Group: group, Version: "v1alpha1", Resource: resource}).Namespace(olmNamespace)
	}
	report := func(resource, name, status string) {
		must(in(olmGroup, resource).Patch(ctx, name, types.MergePatchType, []byte(`{"status":`+status+`}`), metav1.PatchOptions{FieldManager: "olm"}, "status"))
	}
	withStatus := map[string]any{"status": map[string]any{}}
	must(apply.Run(ctx, build(t, []manifests.Object{olmDefinition(olmGroup, "Subscription", withStatus), olmDefinition(olmGroup, "ClusterServiceVersion", withStatus)}), options()))

	objects := []manifests.Object{testenv.Namespace(olmNamespace), olmObject(olmGroup, "Subscription", "gizmo"), olmObject("gizmo.example.com", "Gizmo", "a")}
	graph, err := order.Build(objects, order.Options{KnownKind: func(gvk schema.GroupVersionKind) (bool, bool) { return true, gvk.Group == olmGroup }})
	if err != nil {
		t.Fatal(err)
	}
	steps := []struct {
		waits string
		do    func()
	}{
		{"OLM has not installed", func() { report("subscriptions", "gizmo", `{"installedCSV":"`+olmCSV+`"}`) }},
		{"does not exist yet", func() {
			crds := schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
			must(client.Resource(crds).Create(ctx, olmDefinition("gizmo.example.com", "Gizmo", map[string]any{}).Unstructured, metav1.CreateOptions{FieldManager: "catalog"}))
			csv := olmObject(olmGroup, "ClusterServiceVersion", olmCSV).Unstructured
			csv.SetLabels(map[string]string{olmGroup + "/gizmo-operator." + olmNamespace: ""})
			must(in(olmGroup, "clusterserviceversions").Create(ctx, csv, metav1.CreateOptions{FieldManager: "catalog"}))
			report("clusterserviceversions", olmCSV, `{"phase":"Installing"}`)
		}},
		{"Installing", func() {
			if early, err := in("gizmo.example.com", "gizmos").List(ctx, metav1.ListOptions{}); err == nil && len(early.Items) > 0 {
				t.Error("the Gizmo was applied before its operator ran")
			}
			report("clusterserviceversions", olmCSV, `{"phase":"Succeeded"}`)
		}},
	}
	o := options()
	o.Simulated = false
	o.Progress = func(p apply.Progress) {
		if len(steps) > 0 && strings.Contains(fmt.Sprintf("%+v", p), steps[0].waits) {
			steps[0].do()
			steps = steps[1:]
		}
	}
	if _, err := apply.Run(ctx, graph, o); err != nil || len(steps) > 0 {
		t.Fatalf("%v, with %d steps of OLM left", err, len(steps))
	}
	o.Progress = nil
	must(apply.Run(ctx, graph, o)) // as after a restart of the controller

	for phase, unhealthy := range map[string]int{"Succeeded": 0, "Failed": 1} {
		report("clusterserviceversions", olmCSV, `{"phase":"`+phase+`"}`)
		r, err := verify.Verify(ctx, objects, verify.Options{Config: plane.Config})
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Unhealthy) != unhealthy || slices.ContainsFunc(r.Extra, func(f verify.Finding) bool { return f.ID.Name == olmCSV }) {
			t.Errorf("%s: unhealthy %v, extra %v", phase, r.Unhealthy, r.Extra)
		}
	}
	noticesFailingOperator(t, objects[1:2], func(phase string) { report("clusterserviceversions", olmCSV, `{"phase":"`+phase+`"}`) })
}

// The Subscription does not change when its operator fails, so only a watch of the
// ClusterServiceVersion can notice it.
func noticesFailingOperator(t *testing.T, objects []manifests.Object, setPhase func(string)) {
	setPhase("Succeeded")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	told, noticed := 0, false
	_, err := verify.Verify(ctx, objects, verify.Options{Config: plane.Config, StableFor: time.Minute, Tell: func(w verify.Wait) {
		// One message precedes the watches. Then each of the two reports one object and the end of its list.
		if told++; told == 5 {
			setPhase("Failed")
		}
		if strings.Contains(w.For, `ClusterServiceVersion `+olmCSV+`: its phase is "Failed"`) {
			noticed = true
			cancel()
		}
	}})
	if !noticed {
		t.Errorf("the verification did not notice the failure: %v", err)
	}
}

func TestOnlyPoolsExtendTheTimeoutOfAMachineConfig(t *testing.T) {
	const group = "machineconfiguration.openshift.io"
	definition := func(kind string) manifests.Object {
		o := olmDefinition(group, kind, map[string]any{})
		nested.Map(o.Object, "spec")["scope"] = "Cluster"
		nested.Maps(o.Object, "spec", "versions")[0]["name"] = "v1"
		return o
	}
	config := testenv.Object(map[string]any{"apiVersion": group + "/v1", "kind": "MachineConfig",
		"metadata": map[string]any{"name": "a", "labels": map[string]any{"role": "worker"}}})
	pool := testenv.Object(map[string]any{"apiVersion": group + "/v1", "kind": "MachineConfigPool", "metadata": map[string]any{"name": "worker"},
		"spec": map[string]any{"machineConfigSelector": map[string]any{"matchLabels": map[string]any{"role": "worker"}}}})
	created := false
	runUntil(t, plane.Config, []manifests.Object{definition("MachineConfig"), definition("MachineConfigPool"), config}, func(p apply.Progress) bool {
		long := p.Until.Sub(p.Since) >= time.Hour
		if !created && strings.Contains(p.Waiting, "no MachineConfigPool exists") {
			if created = true; long {
				t.Errorf("without pools, the timeout is %s", p.Until.Sub(p.Since))
			}
			if _, err := apply.Run(t.Context(), build(t, []manifests.Object{definition("MachineConfigPool"), pool}), options()); err != nil {
				t.Error(err)
			}
		}
		return long && strings.Contains(p.Waiting, "has not rolled it out")
	})
	pools := schema.GroupVersionResource{Group: group, Version: "v1", Resource: "machineconfigpools"}
	if err := dynamic.NewForConfigOrDie(plane.Config).Resource(pools).Delete(t.Context(), "worker", metav1.DeleteOptions{}); err != nil {
		t.Error(err)
	}
}
