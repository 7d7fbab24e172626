//go:build e2e

package engine

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
)

const anyKind = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[3]s.%[1]s}
spec:
  group: %[1]s
  scope: Namespaced
  names: {kind: %[2]s, plural: %[3]s}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
{apiVersion: %[1]s/v1, kind: %[2]s, metadata: {name: fleet, namespace: default}, spec: {interval: 1m}}
`

// TestResumeWaitsForTheSources plays source-controller on a cluster that has fetched a bad commit.
func TestResumeWaitsForTheSources(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	plane, err := testenv.Start(t.Context(), testenv.Options{Bare: true})
	check(err)
	t.Cleanup(func() { check(plane.Stop(context.Background())) })
	var objects []*unstructured.Unstructured
	source := fmt.Sprintf(anyKind, fluxSourceGroup, "GitRepository", "gitrepositories")
	consumer := fmt.Sprintf(anyKind, "kustomize.toolkit.fluxcd.io", "Kustomization", "kustomizations")
	for document := range strings.SplitSeq(source+"---\n"+consumer, "---\n") {
		u := &unstructured.Unstructured{}
		check(yaml.Unmarshal([]byte(document), u))
		objects = append(objects, u)
	}
	check(testenv.Apply(t.Context(), plane.Config, []*unstructured.Unstructured{objects[0], objects[2]}))
	check(testenv.AwaitKinds(t.Context(), plane.Config))
	check(testenv.Apply(t.Context(), plane.Config, objects))
	resource := schema.GroupVersionResource{Group: fluxSourceGroup, Version: "v1", Resource: "gitrepositories"}
	sources := dynamic.NewForConfigOrDie(plane.Config).Resource(resource).Namespace("default")
	fetch := func(generation int) error {
		const status = `{"status": {"observedGeneration": %d, "artifact": {}, "conditions": [{"type": "Ready", "status": "True"}]}}`
		_, err := sources.Patch(t.Context(), "fleet", types.MergePatchType, fmt.Appendf(nil, status, generation), metav1.PatchOptions{}, "status")
		return err
	}
	check(fetch(1))
	e, target := New(Options{}), Target{Config: plane.Config, Guard: func(context.Context) error { return nil }}
	check(e.Suspend(t.Context(), target))

	var resumed []string
	cancelable, cancel := context.WithCancel(t.Context())
	defer cancel()
	err = e.Resume(cancelable, target, func(id manifests.ID) {
		resumed = append(resumed, id.Kind)
		time.AfterFunc(time.Second, cancel)
	})
	if err == nil || !slices.Equal(resumed, []string{"GitRepository"}) {
		t.Fatalf("before the source has fetched, Resume resumed %v and returned %v", resumed, err)
	}

	time.AfterFunc(time.Second, func() { _ = fetch(3) }) // suspending and resuming were two generations
	check(e.Resume(t.Context(), target, func(id manifests.ID) { resumed = append(resumed, id.Kind) }))
	if !slices.Equal(resumed, []string{"GitRepository", "Kustomization"}) {
		t.Errorf("resumed %v", resumed)
	}
}
