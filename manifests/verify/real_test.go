//go:build e2e

package verify_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/verify"
)

var (
	configMaps  = schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}
	secrets     = schema.GroupVersionResource{Version: "v1", Resource: "secrets"}
	deployments = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}
)

func client(t *testing.T) dynamic.Interface {
	t.Helper()
	c, err := dynamic.NewForConfig(plane.Config)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func applied(t *testing.T, objects []manifests.Object) {
	t.Helper()
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		t.Fatal(err)
	}
	o := apply.Options{Config: plane.Config, Simulated: true, Timeout: time.Minute}
	if _, err := apply.Run(t.Context(), g, o); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { remove(t, objects) })
}

// remove deletes the namespaces and definitions and waits until they no longer exist.
func remove(t *testing.T, objects []manifests.Object) {
	t.Helper()
	for _, o := range objects {
		switch o.GetKind() {
		case "Namespace":
			removeNamespace(t, o.GetName())
		case "CustomResourceDefinition":
			removeOne(t, schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}, o.GetName())
			unserved(t, o.GetName())
		}
	}
}

// removeNamespace does the work of the namespace controller, because that waits five seconds before it starts with a namespace,
// and again after it has deleted pods.
func removeNamespace(t *testing.T, name string) {
	t.Helper()
	ctx := context.Background() // the context of a test ends before its cleanup
	namespaces := kubernetes.NewForConfigOrDie(plane.Config).CoreV1().Namespaces()
	if err := namespaces.Delete(ctx, name, metav1.DeleteOptions{}); err != nil {
		t.Error(err)
		return
	}
	var last error
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
		if last = deleteContents(ctx, name); last != nil {
			return false, nil
		}
		namespace, err := namespaces.Get(ctx, name, metav1.GetOptions{})
		if err == nil {
			namespace.Spec.Finalizers = nil
			_, err = namespaces.Finalize(ctx, namespace, metav1.UpdateOptions{})
		}
		last = err
		return err == nil || apierrors.IsNotFound(err), nil
	})
	if err != nil {
		t.Errorf("namespace %s still exists: %v", name, last)
	}
}

// deleteContents deletes all objects in a namespace. It returns an error unless the namespace was empty.
func deleteContents(ctx context.Context, namespace string) error {
	lists, err := discovery.NewDiscoveryClientForConfigOrDie(plane.Config).ServerPreferredNamespacedResources()
	if err != nil {
		return err
	}
	deletable := discovery.FilteredBy(discovery.SupportsAllVerbs{Verbs: []string{"list", "deletecollection"}}, lists)
	resources, err := discovery.GroupVersionResources(deletable)
	if err != nil {
		return err
	}
	config := rest.CopyConfig(plane.Config)
	config.WarningHandler = rest.NoWarnings{} // Endpoints are deprecated
	objects := dynamic.NewForConfigOrDie(config)
	var left []error
	for resource := range resources {
		c := objects.Resource(resource).Namespace(namespace)
		list, err := c.List(ctx, metav1.ListOptions{Limit: 1})
		if err == nil && len(list.Items) > 0 {
			left = append(left, fmt.Errorf("it has %s", resource.Resource))
			err = c.DeleteCollection(ctx, *metav1.NewDeleteOptions(0), metav1.ListOptions{})
		}
		left = append(left, err)
	}
	return errors.Join(left...)
}

func removeOne(t *testing.T, gvr schema.GroupVersionResource, name string) {
	t.Helper()
	c, ctx := client(t).Resource(gvr), context.Background()
	w, err := c.Watch(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + name})
	if err != nil {
		t.Error(err)
		return
	}
	defer w.Stop()
	if err := c.Delete(ctx, name, metav1.DeleteOptions{}); err != nil {
		t.Error(err)
		return
	}
	for e := range w.ResultChan() {
		if e.Type == watch.Deleted {
			return
		}
	}
}

// unserved waits until the API server no longer serves a kind. This is shortly after its
// definition is deleted. The next test lists all kinds.
func unserved(t *testing.T, definition string) {
	t.Helper()
	resource, group, _ := strings.Cut(definition, ".")
	served := discovery.NewDiscoveryClientForConfigOrDie(plane.Config)
	err := wait.PollUntilContextTimeout(context.Background(), 50*time.Millisecond, testenv.Timeout, true, func(context.Context) (bool, error) {
		lists, err := served.ServerPreferredResources()
		if err != nil {
			return false, nil //nolint:nilerr // it is between the two
		}
		return !slices.ContainsFunc(lists, func(l *metav1.APIResourceList) bool {
			return strings.HasPrefix(l.GroupVersion, group+"/") && slices.ContainsFunc(l.APIResources, func(r metav1.APIResource) bool { return r.Name == resource })
		}), nil
	})
	if err != nil {
		t.Errorf("%s is still served: %v", definition, err)
	}
}

func verified(t *testing.T, objects []manifests.Object, o verify.Options) *verify.Report {
	t.Helper()
	o.Config, o.Simulated = plane.Config, true
	started := time.Now()
	r, err := verify.Verify(t.Context(), objects, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("verified %d objects in %s", r.Rendered, time.Since(started))
	return r
}

func only(t *testing.T, what string, found []verify.Finding, id, detail string) {
	t.Helper()
	if id == "" {
		if len(found) != 0 {
			t.Errorf("%s: %+v, want none", what, found)
		}
		return
	}
	if len(found) != 1 || found[0].ID.String() != id || !strings.Contains(found[0].Detail, detail) {
		t.Errorf("%s: %+v, want only %s with %q", what, found, id, detail)
	}
}

func TestFreshlyAppliedObjectsMatch(t *testing.T) {
	objects := testenv.Mixed(150, "fresh")
	objects = append(objects, testenv.Deployment("fresh-0", "web", 2))
	applied(t, objects)
	r := verified(t, objects, verify.Options{})
	if !r.Clean() || r.Healthy != len(objects) || len(r.Weak) != 0 {
		t.Errorf("report %+v", r)
	}
	only(t, "extra", r.Extra, "", "")
}

func TestDriftIsFound(t *testing.T) {
	objects := testenv.Mixed(30, "drift")
	objects = append(objects, testenv.Namespace("drift-x"), testenv.ConfigMap("drift-x", "kept", "one"),
		testenv.ConfigMap("drift-x", "lost", "two"), testenv.Deployment("drift-x", "web", 1),
		testenv.Object(map[string]any{"apiVersion": "v1", "kind": "Secret",
			"metadata":   map[string]any{"namespace": "drift-x", "name": "key"},
			"stringData": map[string]any{"password": "correct horse"}}))
	applied(t, objects)
	c := client(t)
	ctx := t.Context()
	patch := func(gvr schema.GroupVersionResource, name, body, manager string) func(t *testing.T) {
		return func(t *testing.T) {
			t.Helper()
			_, err := c.Resource(gvr).Namespace("drift-x").Patch(ctx, name, types.MergePatchType, []byte(body), metav1.PatchOptions{FieldManager: manager})
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	cases := map[string]struct {
		change, undo                    func(t *testing.T)
		missing, changed, extra, detail string
	}{
		"a changed value": {
			change:  patch(configMaps, "kept", `{"data":{"value":"other"}}`, "other-client"),
			undo:    patch(configMaps, "kept", `{"data":{"value":"one"}}`, manifests.FieldManager),
			changed: "ConfigMap drift-x/kept", detail: `data.value: rendered "one", live "other"`,
		},
		"a removed label": {
			change:  patch(configMaps, "kept", `{"metadata":{"labels":null}}`, "other-client"),
			undo:    patch(configMaps, "kept", `{"metadata":{"labels":{"app.kubernetes.io/name":"kept"}}}`, "other-client"),
			changed: "ConfigMap drift-x/kept", detail: "metadata.labels",
		},
		"an image": {
			change:  patch(deployments, "web", `{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"evil"}]}}}}`, "other-client"),
			undo:    nil,
			changed: "Deployment.apps drift-x/web", detail: "spec.template.spec.containers[0]",
		},
		"an annotation added by a user": {
			change:  patch(configMaps, "kept", `{"metadata":{"annotations":{"note":"mine"}}}`, "kubectl-edit"),
			undo:    patch(configMaps, "kept", `{"metadata":{"annotations":null}}`, "kubectl-edit"),
			changed: "ConfigMap drift-x/kept", detail: "set by kubectl-edit",
		},
		"a secret value is not shown": {
			change:  patch(secrets, "key", `{"stringData":{"password":"battery staple"}}`, "other-client"),
			undo:    nil,
			changed: "Secret drift-x/key", detail: "data.password differs (value not shown)",
		},
		"a deleted object": {
			change: func(t *testing.T) {
				if err := c.Resource(configMaps).Namespace("drift-x").Delete(ctx, "lost", metav1.DeleteOptions{}); err != nil {
					t.Fatal(err)
				}
			},
			missing: "ConfigMap drift-x/lost", detail: "does not exist",
		},
		"an extra object": {
			change: func(t *testing.T) {
				extra := testenv.ConfigMap("default", "mine", "x")
				if _, err := c.Resource(configMaps).Namespace("default").Create(ctx, extra.Unstructured, metav1.CreateOptions{FieldManager: "other-client"}); err != nil {
					t.Fatal(err)
				}
			},
			undo: func(t *testing.T) {
				if err := c.Resource(configMaps).Namespace("default").Delete(ctx, "mine", metav1.DeleteOptions{}); err != nil {
					t.Fatal(err)
				}
			},
			extra: "ConfigMap default/mine", detail: "other-client",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			tc.change(t)
			r := verified(t, objects, verify.Options{})
			only(t, "missing", r.Missing, tc.missing, tc.detail)
			only(t, "changed", r.Changed, tc.changed, tc.detail)
			only(t, "extra", r.Extra, tc.extra, tc.detail)
			if r.Matched+len(r.Missing)+len(r.Changed) != len(objects) {
				t.Errorf("the counts do not add up: %+v", r)
			}
			if tc.undo != nil {
				tc.undo(t)
				return
			}
			// A run does not write existing objects again, so the object must be recreated.
			for _, id := range []string{tc.missing, tc.changed} {
				remake(t, objects, id)
			}
		})
	}
}

// remake deletes an object, if it exists, and applies the set again.
func remake(t *testing.T, objects []manifests.Object, id string) {
	t.Helper()
	resources := map[string]schema.GroupVersionResource{"ConfigMap": configMaps, "Secret": secrets, "Deployment": deployments}
	for _, o := range objects {
		if o.ID().String() == id {
			foreground := metav1.DeletePropagationBackground
			_ = client(t).Resource(resources[o.GetKind()]).Namespace(o.GetNamespace()).Delete(t.Context(), o.GetName(),
				metav1.DeleteOptions{PropagationPolicy: &foreground})
		}
	}
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := apply.Run(t.Context(), g, apply.Options{Config: plane.Config, Simulated: true, Timeout: time.Minute}); err != nil {
		t.Fatal(err)
	}
}

func TestNothingToVerifyIsAnError(t *testing.T) {
	if _, err := verify.Verify(t.Context(), nil, verify.Options{Config: plane.Config}); !errors.Is(err, verify.ErrNothing) {
		t.Errorf("error %v, want %v", err, verify.ErrNothing)
	}
}

func TestUnreachableClusterIsAnError(t *testing.T) {
	config := *plane.Config
	config.Host = "https://127.0.0.1:1"
	if r, err := verify.Verify(t.Context(), testenv.Mixed(10, "none"), verify.Options{Config: &config}); err == nil || r != nil {
		t.Errorf("report %+v and error %v", r, err)
	}
}

func TestExpectedObjectsAreNotExtra(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("bootstrapped"), testenv.ConfigMap("bootstrapped", "a", "b")}
	applied(t, objects)
	expected := testenv.ConfigMap("bootstrapped", "bootstrap", "x")
	if _, err := client(t).Resource(configMaps).Namespace("bootstrapped").Create(t.Context(), expected.Unstructured, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	only(t, "extra", verified(t, objects, verify.Options{}).Extra, expected.ID().String(), "")
	only(t, "extra", verified(t, objects, verify.Options{Expected: []manifests.ID{expected.ID()}}).Extra, "", "")
}

func TestWaitEndsWithTheChangeThatMatches(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("awaited"), testenv.ConfigMap("awaited", "late", "a")}
	applied(t, objects[:1])
	if r := verified(t, objects, verify.Options{MatchTimeout: time.Nanosecond}); r.Clean() || len(r.Missing) != 1 {
		t.Errorf("after the limit: %+v", r)
	}
	create := func(verify.Wait) {
		if _, err := client(t).Resource(configMaps).Namespace("awaited").Create(t.Context(), objects[1].Unstructured, metav1.CreateOptions{}); err != nil {
			t.Error(err)
		}
	}
	if r := verified(t, objects, verify.Options{MatchTimeout: testenv.Timeout, Tell: create}); !r.Clean() {
		t.Errorf("after the change: %+v", r)
	}
}
