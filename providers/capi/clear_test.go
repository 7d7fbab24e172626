package capi_test

import (
	"context"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// TestClear checks that Clear deletes what other runs left without a Cluster, but not what this run
// or others than Refloat created, and nothing that belongs to an existing Cluster.
func TestClear(t *testing.T) {
	stop := errors.New("killed")
	killed := true
	w := newWorld(t, interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
		if gvk := o.GetObjectKind().GroupVersionKind(); killed && gvk.Kind == "Cluster" && gvk.Group == clusterv1.GroupVersion.Group {
			return stop
		}
		return c.Create(ctx, o, opts...)
	}})
	m, err := template.Parse(fake.Sources("dev"), "dev", "fleet")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Create(t.Context(), m, stamp); !errors.Is(err, stop) {
		t.Fatal(err)
	}
	foreignSecret := &corev1.Secret{Namespace: "fleet", Name: "theirs", Labels: map[string]string{clusterv1.ClusterNameLabel: "dev"}}
	if err := w.Store.Create(t.Context(), foreignSecret); err != nil {
		t.Fatal(err)
	}
	there := func(name string) bool {
		err := w.Store.Get(t.Context(), types.NamespacedName{Namespace: "fleet", Name: name}, &corev1.Secret{})
		if client.IgnoreNotFound(err) != nil {
			t.Fatal(err)
		}
		return !apierrors.IsNotFound(err)
	}
	inc := capi.Incarnation{Namespace: "fleet", Name: "dev"}
	cleared := func(run types.UID, stays bool) {
		t.Helper()
		if err := w.Clear(t.Context(), inc, run); err != nil {
			t.Fatal(err)
		}
		if there("dev-cloud") != stays || !there("theirs") {
			t.Errorf("cleared for run %s: objects of Refloat exist: %t, want %t; others exist: %t", run, there("dev-cloud"), stays, there("theirs"))
		}
	}
	cleared(stamp.Run, true)
	cleared("another", false)
	killed = false
	if _, err := w.Create(t.Context(), m, capi.Stamp{Run: "another", Epoch: 1}); err != nil {
		t.Fatal(err)
	}
	cleared(stamp.Run, true)
}
