package capi_test

import (
	"context"
	"strconv"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// TestContentsAreReadInPages returns one object per page. A list without a limit takes a second on
// an API server that was never asked for the kind.
func TestContentsAreReadInPages(t *testing.T) {
	unlimited, pages := 0, 0
	onePerPage := func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
		o := (&client.ListOptions{}).ApplyOptions(opts)
		about, ok := list.(*metav1.PartialObjectMetadataList)
		if !ok || o.Namespace == "" {
			return c.List(ctx, list, opts...)
		}
		if o.Limit == 0 {
			unlimited++
		}
		if err := c.List(ctx, list, client.InNamespace(o.Namespace)); err != nil {
			return err
		}
		at, _ := strconv.Atoi(o.Continue)
		if about.Continue = ""; at+1 < len(about.Items) {
			about.Continue = strconv.Itoa(at + 1)
			pages++
		}
		about.Items = about.Items[min(at, len(about.Items)):min(at+1, len(about.Items))]
		return nil
	}
	whole := newWorld(t, interceptor.Funcs{})
	paged := newWorld(t, interceptor.Funcs{List: onePerPage})
	names := func(w *world) (out []string) {
		items, err := w.Catalog().Contents(t.Context(), w.made(t))
		if err != nil {
			t.Fatal(err)
		}
		for _, item := range items {
			out = append(out, item.Kind+" "+item.Name)
		}
		return out
	}
	want, got := names(whole), names(paged)
	if len(want) < 4 || len(got) != len(want) {
		t.Errorf("read in pages: %q, in one answer: %q", got, want)
	}
	if pages == 0 {
		t.Error("no kind took more than one page: the test shows nothing")
	}
	if unlimited > 0 {
		t.Errorf("%d lists named no limit", unlimited)
	}
}

// TestForeignFinalizerOnTheCluster checks that Blocker names a finalizer of another controller on
// the Cluster when Cluster API is done.
func TestForeignFinalizerOnTheCluster(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	inc := w.made(t)
	cluster := &clusterv1.Cluster{}
	if err := w.Store.Get(t.Context(), types.NamespacedName{Namespace: inc.Namespace, Name: inc.Name}, cluster); err != nil {
		t.Fatal(err)
	}
	cluster.Finalizers = append(cluster.Finalizers, "example.com/stuck")
	if err := w.Store.Update(t.Context(), cluster); err != nil {
		t.Fatal(err)
	}
	if err := w.Delete(t.Context(), inc, stamp, nil); err != nil {
		t.Fatal(err)
	}
	if err := w.Settle(t.Context()); err != nil {
		t.Fatal(err)
	}
	blocker, err := w.Catalog().Blocker(t.Context(), inc)
	if err != nil || blocker == nil {
		t.Fatalf("blocker %v, %v", blocker, err)
	}
	if got, want := blocker.String(), "Cluster dev (finalizer example.com/stuck)"; got != want {
		t.Errorf("blocker %q, want %q", got, want)
	}
}
