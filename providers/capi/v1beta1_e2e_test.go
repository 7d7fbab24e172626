//go:build e2e

package capi_test

import (
	"context"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
)

// TestOnlyV1beta1IsServed follows a Cluster on a real API server that serves the same as with Cluster API 1.10.
func TestOnlyV1beta1IsServed(t *testing.T) {
	must := func(errs ...error) {
		t.Helper()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	plane, err := testenv.Start(t.Context(), testenv.Options{Bare: true})
	must(err)
	t.Cleanup(func() { must(plane.Stop(context.Background())) })
	definitions, err := clusterapi.Core.Definitions(clusterapi.Webhook{})
	for _, d := range definitions {
		d.Spec.Versions, d.Spec.Conversion = d.Spec.Versions[:1], nil
		d.Spec.Versions[0].Storage = true
	}
	scheme := runtime.NewScheme()
	must(err, testenv.InstallCRDs(t.Context(), plane.Config, definitions), clientgoscheme.AddToScheme(scheme), clusterv1.AddToScheme(scheme))
	direct, err := client.New(plane.Config, client.Options{Scheme: scheme})
	must(err)
	c := capi.AnyVersion(direct)
	clusters := &capi.Clusters{Client: c, Reader: c, Destroyer: c, Clock: clock.RealClock{}}
	sources := fake.Decode(t, "{apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, metadata: {name: old, namespace: default}}", "{apiVersion: v1, kind: ConfigMap, metadata: {name: old}}")
	m, err := template.Parse(sources, "old", "default")
	must(err)
	must(clusters.Checks().Entitled(t.Context(), "default", m), clusters.Checks().Preflight(t.Context(), m), clusters.Checks().Obstacles(t.Context(), m))
	inc, err := clusters.Create(t.Context(), m, stamp)
	must(err, direct.Status().Patch(t.Context(), sources[0].Object, client.RawPatch(types.MergePatchType, []byte(`{"status":{"infrastructureReady":true,"controlPlaneReady":true,
		"v1beta2":{"conditions":[{"type":"Available","status":"True","reason":"Available","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}}`))))
	must(clusters.MarkApplied(t.Context(), inc, metav1.Condition{Type: v1beta1.ConditionGitStateApplied, Status: metav1.ConditionTrue, Reason: "Verified"}))
	obs, err := clusters.Observe(t.Context(), "default", "old")
	if must(err); !obs.Initialized || obs.Paused || obs.Foreign != nil || len(obs.Conditions) != 2 {
		t.Errorf("observed %+v", obs)
	}
	owned := &corev1.ConfigMap{}
	if must(direct.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "old"}, owned)); owned.OwnerReferences[0].APIVersion != "cluster.x-k8s.io/v1beta1" {
		t.Errorf("the garbage collector cannot find the owner %+v", owned.OwnerReferences)
	}
	must(clusters.Checks().Obstacles(t.Context(), m), clusters.Delete(t.Context(), inc, capi.Stamp{Run: "run-2", Epoch: 1}, nil))
	if obs, err = clusters.Observe(t.Context(), "default", "old"); err != nil || obs.Exists {
		t.Errorf("after the deletion: %+v, %v", obs, err)
	}
}
