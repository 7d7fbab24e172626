//go:build e2e

package capi_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
)

// TestCatchingUpEqualsAList changes objects on a real API server, and compares each answer with a list.
func TestCatchingUpEqualsAList(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{Bare: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { succeed(t, plane.Stop(context.Background())) })
	definitions, err := clusterapi.Core.Definitions(clusterapi.Webhook{})
	for _, d := range definitions {
		d.Spec.Conversion = nil
	}
	succeed(t, err, testenv.InstallCRDs(t.Context(), plane.Config, definitions))
	direct, err := client.NewWithWatch(plane.Config, client.Options{})
	succeed(t, err)
	t.Run("proof", func(t *testing.T) {
		t.Parallel()
		proveTwice(t, direct)
	})
	for name, manifest := range map[string]string{
		"metadata": "{apiVersion: v1, kind: Secret, metadata: {namespace: %s, name: o%d}}",
		"specs":    "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {namespace: %s, name: o%d}, spec: {paused: true}}",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			compareWithLists(t, direct, name == "specs", func(namespace string, i int) *unstructured.Unstructured {
				return fake.Decode(t, fmt.Sprintf(manifest, namespace, i))[0].Object
			})
		})
	}
}

// catchingUp returns an access that reads changes, and the number of its complete lists of a kind.
func catchingUp(direct client.WithWatch, kind string) (*capi.Clusters, *atomic.Int32) {
	lists := &atomic.Int32{}
	c := capi.AnyVersion(interceptor.NewClient(direct, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if (&client.ListOptions{}).ApplyOptions(options).Limit > 1 && list.GetObjectKind().GroupVersionKind().Kind == kind+"List" {
				lists.Add(1)
			}
			return c.List(ctx, list, options...)
		},
	}))
	return &capi.Clusters{Client: c, Reader: c, Shared: capi.NewSharedReads(), LowPriority: true, Clock: clock.RealClock{}}, lists
}

// attempts is how often a test repeats a change. On a busy machine, a watch may end before its bookmark.
const attempts = 10

// proveTwice lets one of many add-ons refer to a Secret of a cluster, between two proofs.
func proveTwice(t *testing.T, direct client.WithWatch) {
	const namespace, addOn = "kube-system", `{apiVersion: addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSet, metadata: {namespace: kube-system, name: a%d},
  spec: {clusterSelector: {matchLabels: {a: b}}, resources: [{kind: Secret, name: %s}]}}`
	ctx := t.Context()
	create := func(format string, args ...any) *unstructured.Unstructured {
		u := fake.Decode(t, fmt.Sprintf(format, args...))[0].Object
		succeed(t, direct.Create(ctx, u))
		return u
	}
	cluster := create("{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {namespace: %s, name: dev}, spec: {paused: true}}", namespace)
	create("{apiVersion: v1, kind: Secret, metadata: {namespace: %s, name: dev-cloud, ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: dev, uid: %s}]}}", namespace, cluster.GetUID())
	var last *unstructured.Unstructured
	for i := range 60 {
		last = create(addOn, i, "other")
	}
	clusters, lists := catchingUp(direct, last.GetKind())
	proveWith := func(secret string) error {
		succeed(t, direct.Patch(ctx, last, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"resources":[{"kind":"Secret","name":"`+secret+`"}]}}`))))
		lists.Store(0)
		_, err := clusters.Catalog().Prove(ctx, capi.Observation{Incarnation: capi.Incarnation{Namespace: namespace, Name: "dev"}}, nil)
		return err
	}
	for range attempts {
		succeed(t, proveWith("other"))
		if err := proveWith("dev-cloud"); !strings.Contains(fmt.Sprint(err), "a59 uses it") {
			t.Fatalf("the second proof returned %v", err)
		}
		if lists.Load() == 0 {
			return
		}
	}
	t.Error("each proof listed all objects")
}

func compareWithLists(t *testing.T, direct client.WithWatch, specs bool, object func(namespace string, i int) *unstructured.Unstructured) {
	const objects = 60
	ctx := t.Context()
	own := func(i int) *unstructured.Unstructured { return object("default", i) }
	for i := range objects {
		succeed(t, direct.Create(ctx, own(i)))
	}
	kind := own(0).GroupVersionKind()
	shared, lists := catchingUp(direct, kind.Kind)
	patch := func(i int, body string) error {
		return direct.Patch(ctx, own(i), client.RawPatch(types.MergePatchType, []byte(body)))
	}
	otherKind := func(int) error { // only a bookmark shows that nothing is missing
		return direct.Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", GenerateName: "a"}})
	}
	steps := map[string]func(i int) error{
		"a change": func(i int) error { return patch(i, `{"metadata":{"labels":{"a":"b"}},"spec":{"paused":false}}`) },
		"another name": func(i int) error {
			return errors.Join(direct.Delete(ctx, own(10+i)), direct.Create(ctx, own(objects+i)))
		},
		"a namesake": func(i int) error { return errors.Join(direct.Delete(ctx, own(20+i)), direct.Create(ctx, own(20+i))) },
		"a finalizer": func(i int) error {
			return errors.Join(patch(30+i, `{"metadata":{"finalizers":["example.com/a"]}}`), direct.Delete(ctx, own(30+i)))
		},
		"another kind": otherKind,
		// Kubernetes 1.36 sends no bookmark at the version of an event that it has filtered out, so another write
		// follows. See findings/watch-has-no-bookmark-after-a-filtered-event.sh.
		"another namespace": func(i int) error { return errors.Join(direct.Create(ctx, object("kube-public", i)), otherKind(i)) },
	}
	for name, step := range steps {
		for i, listed := 0, true; listed; i++ {
			if i == attempts {
				t.Fatalf("after %s, each read listed all objects", name)
			}
			succeed(t, step(i))
			got, err := shared.Catalog().Listed(ctx, kind, "default", specs)
			want, other := (&capi.Clusters{Reader: direct}).Catalog().Listed(ctx, kind, "default", specs)
			if succeed(t, err, other); len(want) != objects || !slices.Equal(got, want) {
				t.Fatalf("after %s, got\n%v\nwant\n%v", name, got, want)
			}
			listed = lists.Swap(0) > 0
		}
	}
}

func succeed(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}
