package capi_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/providers/capi"
)

// TestProofInALargeNamespace changes other templates between two proofs. The second must see each change, and read
// no more specs than it needs.
func TestProofInALargeNamespace(t *testing.T) {
	const (
		kind     = "FakeMachineTemplate"
		template = "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: " + kind + ", metadata: {namespace: fleet, name: t%d, uid: %s%[1]d, labels: {%[3]s}}, spec: {secretName: %s}}"
		harmless = "dev-kubeconfig" // unless its user is part of another cluster
	)
	for name, test := range map[string]struct {
		changed             int
		generation          int64
		uid, labels, secret string
		getErr              error
		gets, lists         int32
		want                string
	}{
		"nothing":            {},
		"a spec":             {changed: 1, generation: 2, uid: "a", secret: "dev-cloud", gets: 1, want: "t0 uses it"},
		"a new namesake":     {changed: 1, generation: 1, uid: "b", secret: "dev-cloud", gets: 1, want: "t0 uses it"},
		"a label":            {changed: 1, generation: 1, uid: "a", secret: harmless, labels: "cluster.x-k8s.io/cluster-name: prod", want: "t0 uses it"},
		"many specs":         {changed: 40, generation: 2, uid: "a", secret: "dev-cloud", lists: 1, want: "uses it"},
		"no right to get":    {changed: 1, generation: 2, uid: "a", secret: "dev-cloud", gets: 1, lists: 1, want: "t0 uses it", getErr: apierrors.NewForbidden(schema.GroupResource{}, "t0", errors.New("no"))},
		"a get that fails":   {changed: 1, generation: 2, uid: "a", secret: "dev-cloud", gets: 1, want: "broken", getErr: errors.New("broken")},
		"gone after listing": {changed: 1, generation: 2, uid: "a", secret: "dev-cloud", gets: 1, getErr: apierrors.NewNotFound(schema.GroupResource{}, "t0")},
	} {
		t.Run(name, func(t *testing.T) {
			var gets, lists atomic.Int32
			w := newWorld(t, interceptor.Funcs{
				Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
					if key.Name == "t0" {
						if gets.Add(1); test.getErr != nil {
							return test.getErr
						}
					}
					return c.Get(ctx, key, o, opts...)
				},
				List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
					if u, ok := list.(*unstructured.UnstructuredList); ok && u.GetKind() == kind+"List" {
						lists.Add(1)
					}
					return c.List(ctx, list, opts...)
				},
			})
			w.made(t)
			w.Shared = capi.NewSharedReads()
			put := func(count int, generation int64, uid, labels, secret string) {
				for i := range count {
					u := decode(t, fmt.Sprintf(template, i, uid, labels, secret))[0].Object
					err := errors.Join(client.IgnoreNotFound(w.Store.Delete(t.Context(), u.DeepCopy())), w.Store.Create(t.Context(), u))
					u.SetGeneration(generation) // the fake does not count
					if err = errors.Join(err, w.Store.Update(t.Context(), u)); err != nil {
						t.Fatal(err)
					}
				}
			}
			put(60, 1, "a", "", harmless)
			if _, err := w.prove(t, nil); err != nil {
				t.Fatal(err)
			}
			put(test.changed, test.generation, test.uid, test.labels, test.secret)
			lists.Store(0)
			_, err := w.prove(t, nil)
			if (err == nil) != (test.want == "") || !strings.Contains(fmt.Sprint(err), test.want) {
				t.Errorf("got %v, want %q", err, test.want)
			}
			if gets.Load() != test.gets || lists.Load() != test.lists {
				t.Errorf("got %d requests for the template and %d lists with specs, want %d and %d", gets.Load(), lists.Load(), test.gets, test.lists)
			}
		})
	}
}
