package capi_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// classy returns the manifests of a cluster of ClusterClass std, with or without the class.
func classy(t *testing.T, name string, withClass bool) *template.Manifests {
	t.Helper()
	sources := fake.Sources(name)
	sources[0].Object.Object["spec"] = map[string]any{"topology": map[string]any{"classRef": map[string]any{"name": "std"}, "version": "v1.36.3"}}
	if withClass {
		class := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{}}}
		class.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("ClusterClass"))
		class.SetName("std")
		sources = append(sources, template.Source{From: "class.yaml:1", Object: class})
	}
	m, err := template.Parse(sources, name, "fleet")
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func using(namespace, name string, class clusterv1.ClusterClassRef) *clusterv1.Cluster {
	return &clusterv1.Cluster{Namespace: namespace, Name: name,
		Spec: clusterv1.ClusterSpec{Topology: clusterv1.Topology{ClassRef: class, Version: "v1.36.3"}}}
}

// TestSharedClass creates a Cluster with its ClusterClass, and others that may use it. While they
// do, neither the class nor the Cluster can be deleted.
func TestSharedClass(t *testing.T) {
	std := clusterv1.ClusterClassRef{Name: "std"}
	for name, test := range map[string]struct {
		other  *clusterv1.Cluster
		change func(t *testing.T, w *world, inc capi.Incarnation, class *clusterv1.ClusterClass)
		narrow bool // no right to list Clusters everywhere
		moved  bool // the class is no longer in the cluster path
		user   string
	}{
		"no other Cluster": {},
		"a neighbour":      {other: using("fleet", "b", std), user: "Cluster fleet/b"},
		"a neighbour, where others cannot be read": {other: using("fleet", "b", std), narrow: true, user: "Cluster fleet/b"},
		"in another namespace":                     {other: using("shop", "b", clusterv1.ClusterClassRef{Name: "std", Namespace: "fleet"}), user: "Cluster shop/b"},
		"its namesake elsewhere":                   {other: using("shop", "dev", clusterv1.ClusterClassRef{Name: "std", Namespace: "fleet"}), user: "Cluster shop/dev"},
		"another class":                            {other: using("fleet", "b", clusterv1.ClusterClassRef{Name: "big"})},
		"a class of that name elsewhere":           {other: using("shop", "b", std)},
		"moved out of the path, but it still goes": {other: using("fleet", "b", std), moved: true, user: "Cluster fleet/b"},
		"left by a Cluster that is gone": {other: using("fleet", "b", std), user: "Cluster fleet/b", change: func(t *testing.T, w *world, inc capi.Incarnation, _ *clusterv1.ClusterClass) {
			if err := w.Delete(t.Context(), inc, stamp, nil); err != nil {
				t.Fatal(err)
			}
		}},
		"moved out of the path and freed, as documented": {other: using("fleet", "b", std), moved: true, change: func(t *testing.T, w *world, _ capi.Incarnation, class *clusterv1.ClusterClass) {
			free := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"ownerReferences":null,"labels":{"refloat.dev/cluster":null}}}`))
			if err := w.Store.Patch(t.Context(), class, free); err != nil {
				t.Fatal(err)
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
				if _, ok := list.(*clusterv1.ClusterList); ok && test.narrow && (&client.ListOptions{}).ApplyOptions(opts).Namespace == "" {
					return apierrors.NewForbidden(schema.GroupResource{Resource: "clusters"}, "", errors.New("not everywhere"))
				}
				return c.List(ctx, list, opts...)
			}})
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			must(w.Store.Create(t.Context(), &apiextensionsv1.CustomResourceDefinition{Name: "clusterclasses." + clusterv1.GroupVersion.Group}))
			inc, err := w.Create(t.Context(), classy(t, "dev", true), stamp)
			must(err)
			if test.other != nil {
				test.other.Finalizers = []string{clusterv1.ClusterFinalizer}
				must(w.Store.Create(t.Context(), test.other))
			}
			class := &clusterv1.ClusterClass{}
			must(w.Store.Get(t.Context(), types.NamespacedName{Namespace: "fleet", Name: "std"}, class))
			if test.change != nil {
				test.change(t, w, inc, class)
			}
			err = w.Checks().Obstacles(t.Context(), classy(t, "dev", !test.moved))
			var refused *capi.RefusedError
			if test.user == "" && err != nil || test.user != "" && (!errors.As(err, &refused) || refused.Reason != "ClassInUse" || !strings.Contains(err.Error(), test.user)) {
				t.Errorf("obstacles: %v, want %q", err, test.user)
			}
		})
	}
}

// TestClusterWithoutItsClass checks that a Cluster is not deleted if its class is missing. A Cluster
// that does not exist has no such check.
func TestClusterWithoutItsClass(t *testing.T) {
	w, m := newWorld(t, interceptor.Funcs{}), classy(t, "dev", false)
	if err := w.Checks().Obstacles(t.Context(), m); err != nil {
		t.Errorf("without a Cluster: %v", err)
	}
	if _, err := w.Create(t.Context(), parsed(t, "dev"), stamp); err != nil {
		t.Fatal(err)
	}
	if err := w.Checks().Obstacles(t.Context(), m); !strings.Contains(fmt.Sprint(err), "ClusterClass fleet/std, which does not exist") {
		t.Errorf("with a Cluster: %v", err)
	}
}

func parsed(t *testing.T, name string) *template.Manifests {
	t.Helper()
	m, err := template.Parse(fake.Sources(name), name, "fleet")
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestClassOfAnotherPlanIsNotChanged checks that neither a plan that only names a class nor a drill
// changes it.
func TestClassOfAnotherPlanIsNotChanged(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	if _, err := w.Create(t.Context(), classy(t, "dev", true), stamp); err != nil {
		t.Fatal(err)
	}
	class := &clusterv1.ClusterClass{}
	key := types.NamespacedName{Namespace: "fleet", Name: "std"}
	if err := w.Store.Get(t.Context(), key, class); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		m    *template.Manifests
		uses string
	}{
		"a plan that names it":            {classy(t, "b", false), "std"},
		"a drill":                         {classy(t, "dev", true).Rename("dev-drill"), "std-"},
		"a drill of a plan that names it": {classy(t, "b", false).Rename("b-drill"), "std"},
	} {
		if err := w.Checks().Obstacles(t.Context(), test.m); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		inc, err := w.Create(t.Context(), test.m, capi.Stamp{Run: "run-2", Epoch: 1})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		cluster, now := &clusterv1.Cluster{}, &clusterv1.ClusterClass{}
		if err := errors.Join(w.Store.Get(t.Context(), types.NamespacedName{Namespace: inc.Namespace, Name: inc.Name}, cluster), w.Store.Get(t.Context(), key, now)); err != nil {
			t.Fatal(err)
		}
		if now.ResourceVersion != class.ResourceVersion {
			t.Errorf("%s changed the class: %v", name, now.ObjectMeta)
		}
		if uses := cluster.Spec.Topology.ClassRef.Name; uses != test.uses && (uses == "std" || !strings.HasPrefix(uses, test.uses)) {
			t.Errorf("%s uses class %s", name, uses)
		}
	}
}
