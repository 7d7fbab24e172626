package capi_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/testenv"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
)

// TestCatchingUpEqualsAList changes objects on a real API server, and compares each answer with a list.
func TestCatchingUpEqualsAList(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { succeed(t, plane.Stop(context.Background())) })
	definitions, err := clusterapi.Core.Definitions(clusterapi.Webhook{})
	for _, d := range definitions {
		d.Spec.Conversion = nil
	}
	succeed(t, err, clusterapi.Install(t.Context(), plane.Config, definitions))
	direct, err := client.NewWithWatch(plane.Config, client.Options{})
	succeed(t, err)
	for name, manifest := range map[string]string{
		"metadata": "{apiVersion: v1, kind: Secret, metadata: {namespace: %s, name: o%d}}",
		"specs":    "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {namespace: %s, name: o%d}, spec: {paused: true}}",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			compareWithLists(t, direct, name == "specs", func(namespace string, i int) *unstructured.Unstructured {
				return decode(t, fmt.Sprintf(manifest, namespace, i))[0].Object
			})
		})
	}
}

func compareWithLists(t *testing.T, direct client.WithWatch, specs bool, object func(namespace string, i int) *unstructured.Unstructured) {
	const objects = 60
	ctx, lists := t.Context(), 0
	own := func(i int) *unstructured.Unstructured { return object("default", i) }
	for i := range objects {
		succeed(t, direct.Create(ctx, own(i)))
	}
	counted := interceptor.NewClient(direct, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
		if (&client.ListOptions{}).ApplyOptions(options).Limit > 1 {
			lists++
		}
		return c.List(ctx, list, options...)
	}})
	shared := &capi.Clusters{Reader: capi.AnyVersion(counted), Shared: capi.NewSharedReads(), Patient: true, Clock: clock.RealClock{}}
	patch := func(i int, body string) error {
		return direct.Patch(ctx, own(i), client.RawPatch(types.MergePatchType, []byte(body)))
	}
	steps := []func() error{
		func() error { return nil },
		func() error { return patch(7, `{"metadata":{"labels":{"a":"b"}},"spec":{"paused":false}}`) },
		func() error { return errors.Join(direct.Delete(ctx, own(0)), direct.Create(ctx, own(objects))) },
		func() error { return errors.Join(direct.Delete(ctx, own(9)), direct.Create(ctx, own(9))) },
		func() error { return direct.Create(ctx, object("kube-public", 1)) }, // only a bookmark shows that nothing has changed
		func() error {
			return errors.Join(patch(3, `{"metadata":{"finalizers":["example.com/a"]}}`), direct.Delete(ctx, own(3)))
		},
		func() error { return patch(3, `{"metadata":{"finalizers":null}}`) },
	}
	for i, step := range steps {
		succeed(t, step())
		got, err := shared.Listed(ctx, own(0).GroupVersionKind(), "default", specs)
		want, other := (&capi.Clusters{Reader: direct}).Listed(ctx, own(0).GroupVersionKind(), "default", specs)
		if succeed(t, err, other); len(want) < objects-1 || !slices.Equal(got, want) {
			t.Fatalf("after step %d, got\n%v\nwant\n%v", i, got, want)
		}
	}
	if lists > len(steps)/2 { // on a busy machine, a watch may end before its bookmark
		t.Errorf("%d of %d reads listed all objects", lists, len(steps))
	}
}

func succeed(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}
