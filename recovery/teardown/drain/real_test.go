//go:build e2e

package drain_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// definitions are the kinds as in the CRDs of their projects, but without schemas: kind, group,
// plural, categories.
var definitions = [][4]string{
	{"NodePool", "karpenter.sh", "nodepools", "karpenter"}, {"NodeClaim", "karpenter.sh", "nodeclaims", "karpenter"},
	{"Instance", "rds.aws.upbound.io", "instances", "managed"}, {"XShop", "example.org", "xshops", "composite"},
	{"Bucket", "s3.services.k8s.aws", "buckets", ""}, {"SQLInstance", "sql.cnrm.cloud.google.com", "sqlinstances", "gcp"},
	{"Cluster", "cluster.x-k8s.io", "clusters", "cluster-api"},
}

// cloud simulates the controllers of all kinds. When an object is deleted, it deletes the external
// resource, unless a policy keeps it, and then removes the finalizer.
type cloud struct {
	client dynamic.Interface
	mu     sync.Mutex
	ended  []string
}

func resource(d [4]string) schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: d[1], Version: "v1", Resource: d[2]}
}

func (c *cloud) run(ctx context.Context, d [4]string) error {
	objects := c.client.Resource(resource(d))
	list, err := objects.List(ctx, metav1.ListOptions{})
	if err != nil {
		return err
	}
	w, err := objects.Watch(ctx, metav1.ListOptions{ResourceVersion: list.GetResourceVersion()})
	if err != nil {
		return err
	}
	go func() {
		defer w.Stop()
		for event := range w.ResultChan() {
			if o, ok := event.Object.(*unstructured.Unstructured); ok && o.GetDeletionTimestamp() != nil && len(o.GetFinalizers()) > 0 {
				c.end(ctx, o, d)
			}
		}
	}()
	return nil
}

func (c *cloud) end(ctx context.Context, o *unstructured.Unstructured, d [4]string) {
	if o.GetName() == "stuck" {
		return
	}
	if policy, _, _ := unstructured.NestedString(o.Object, "spec", "deletionPolicy"); policy != "Orphan" {
		c.mu.Lock()
		if what := o.GetKind() + " " + o.GetName(); !slices.Contains(c.ended, what) {
			c.ended = append(c.ended, what)
		}
		c.mu.Unlock()
	}
	_, _ = c.client.Resource(resource(d)).Patch(ctx, o.GetName(), types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`), metav1.PatchOptions{})
}

func start(t *testing.T) (*testenv.Plane, *cloud, drain.Client) {
	t.Helper()
	plane, err := testenv.Start(t.Context(), testenv.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	for _, d := range definitions {
		apply(t, plane, fmt.Sprintf(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %[3]s.%[2]s, annotations: {api-approved.kubernetes.io: unapproved}},
spec: {group: %[2]s, scope: Cluster, names: {kind: %[1]s, plural: %[3]s, singular: %[5]s, categories: [%[4]s]}, versions: [{name: v1, served: true, storage: true,
schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`, d[0], d[1], d[2], d[3], strings.ToLower(d[0])))
	}
	if err := testenv.AwaitKinds(t.Context(), plane.Config); err != nil {
		t.Fatal(err)
	}
	objects, c := dynamic.NewForConfigOrDie(plane.Config), kubernetes.NewForConfigOrDie(plane.Config)
	played := &cloud{client: objects}
	for _, d := range definitions {
		testenv.Eventually(t, "the resource "+d[2], func() error { return played.run(t.Context(), d) })
	}
	served := func(context.Context) ([]*metav1.APIResourceList, error) {
		return c.Discovery().ServerPreferredResources()
	}
	return plane, played, drain.Client{Kubernetes: c, Dynamic: objects, Served: served}
}

func apply(t *testing.T, plane *testenv.Plane, text string) *unstructured.Unstructured {
	t.Helper()
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &o.Object); err != nil {
		t.Fatal(err)
	}
	if err := testenv.Apply(t.Context(), plane.Config, []*unstructured.Unstructured{o}); err != nil {
		t.Fatal(err)
	}
	gvk := o.GroupVersionKind()
	live, err := dynamic.NewForConfigOrDie(plane.Config).Resource(gvk.GroupVersion().WithResource(strings.ToLower(gvk.Kind)+"s")).Get(t.Context(), o.GetName(), metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return live
}

// TestMachinesAndDatabases drains custom objects on a real API server while their controllers run.
// Machines are deleted last, resources with a keep policy remain, and resources that are not
// deleted in time are reported.
func TestMachinesAndDatabases(t *testing.T) {
	plane, played, c := start(t)
	const finalizers = "finalizers: [example.com/controller]"
	owned := func(o *unstructured.Unstructured) string {
		return fmt.Sprintf("%s, ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true}]", finalizers, o.GetAPIVersion(), o.GetKind(), o.GetName(), o.GetUID())
	}
	pool := apply(t, plane, "{apiVersion: karpenter.sh/v1, kind: NodePool, metadata: {name: general}}")
	apply(t, plane, "{apiVersion: karpenter.sh/v1, kind: NodeClaim, metadata: {name: general-x7k2p, "+owned(pool)+"}, status: {providerID: 'aws:///a/i-1'}}")
	shop := apply(t, plane, "{apiVersion: example.org/v1, kind: XShop, metadata: {name: shop, "+finalizers+"}}")
	apply(t, plane, "{apiVersion: rds.aws.upbound.io/v1, kind: Instance, metadata: {name: orders, "+owned(shop)+"}}")
	apply(t, plane, "{apiVersion: rds.aws.upbound.io/v1, kind: Instance, metadata: {name: accounts, annotations: {crossplane.io/external-name: db-1}, "+owned(shop)+"}, spec: {deletionPolicy: Orphan}}")
	apply(t, plane, "{apiVersion: s3.services.k8s.aws/v1, kind: Bucket, metadata: {name: pictures, annotations: {services.k8s.aws/deletion-policy: retain}, "+finalizers+"}}")
	apply(t, plane, "{apiVersion: sql.cnrm.cloud.google.com/v1, kind: SQLInstance, metadata: {name: unnamed, "+finalizers+"}}")
	apply(t, plane, "{apiVersion: cluster.x-k8s.io/v1, kind: Cluster, metadata: {name: edge, "+finalizers+"}}")

	mandate := drain.Mandate{MayLose: func(id manifests.ID) bool { return id.Kind != "SQLInstance" }}
	found, err := c.Survey(t.Context(), mandate)
	if err != nil || !found.Needed || len(found.Ledger) != 6 {
		t.Fatalf("%+v, %v", found, err)
	}
	kept := slices.DeleteFunc(slices.Clone(found.Ledger), func(e drain.Entry) bool { return !e.Kept })
	o := drain.Options{Newest: found.Newest, Mandate: mandate, Kept: kept, Limit: testenv.Timeout, Guard: func(context.Context) error { return nil }, Progress: func(_, s string) { t.Log("waits for " + s) }}
	ctx, cancel := context.WithTimeout(t.Context(), o.Limit)
	defer cancel()
	out, err := c.Drain(ctx, o)
	if err != nil || !out.Complete || len(out.Refused) > 0 {
		t.Fatalf("%+v, %v", out, err)
	}
	var left []string
	for _, e := range out.Left {
		left = append(left, e.ID)
	}
	if slices.Sort(left); !slices.Equal(left, []string{"Bucket.s3.services.k8s.aws pictures", "SQLInstance.sql.cnrm.cloud.google.com unnamed", "db-1"}) {
		t.Errorf("left %+v", out.Left)
	}
	played.mu.Lock()
	ended := slices.Clone(played.ended)
	played.mu.Unlock()
	if len(ended) != 4 || ended[3] != "NodeClaim general-x7k2p" || !slices.Contains(ended, "Instance orders") || !slices.Contains(ended, "Cluster edge") {
		t.Errorf("ended %v", ended)
	}

	apply(t, plane, "{apiVersion: karpenter.sh/v1, kind: NodeClaim, metadata: {name: stuck, "+finalizers+"}}")
	// On a busy machine, a short limit can end before the first look at the cluster.
	for limit := time.Second; limit < time.Minute; limit *= 2 {
		late, stop := context.WithTimeout(t.Context(), limit)
		out, err = c.Drain(late, o)
		stop()
		if err != nil || !out.Unreadable {
			break
		}
	}
	if err != nil || out.Complete || !strings.Contains(out.Waiting, "NodeClaim.karpenter.sh stuck") || !slices.ContainsFunc(out.Left, func(e drain.Entry) bool { return e.Kind == "Machine" }) {
		t.Errorf("a machine without a controller: %+v, %v", out, err)
	}
}

// TestNothingComesBack drains a cluster in which an operator creates its load balancer again, as kro 0.9.3 does within 0.3 s.
func TestNothingComesBack(t *testing.T) {
	_, _, c := start(t)
	services, claims := c.Kubernetes.CoreV1().Services("default"), c.Kubernetes.CoreV1().PersistentVolumeClaims("default")
	create := func(name string, kind corev1.ServiceType, dryRun ...string) error {
		s := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: corev1.ServiceSpec{Type: kind, Ports: []corev1.ServicePort{{Port: 80}}}}
		_, err := services.Create(t.Context(), s, metav1.CreateOptions{DryRun: dryRun})
		return err
	}
	if err := create("web", corev1.ServiceTypeLoadBalancer); err != nil {
		t.Fatal(err)
	}
	found, err := c.Survey(t.Context(), drain.Mandate{})
	if err != nil {
		t.Fatal(err)
	}
	o := drain.Options{Newest: found.Newest, Guard: func(context.Context) error { return nil }, Progress: func(_, _ string) {}}
	if out, err := c.Drain(t.Context(), o); err != nil || !out.Complete || len(out.Left)+len(out.Refused) > 0 {
		t.Fatalf("%+v, %v", out, err)
	}
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "data"}}
	claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: quantity.MustParse("1Gi")}
	_, errClaim := claims.Create(t.Context(), claim, metav1.CreateOptions{})
	if err := errors.Join(create("inside", corev1.ServiceTypeClusterIP), create("web", corev1.ServiceTypeLoadBalancer, metav1.DryRunAll)); err != nil {
		t.Errorf("the guard refuses too much: %v", err)
	}
	_, errChange := services.Patch(t.Context(), "inside", types.MergePatchType, []byte(`{"spec":{"type":"LoadBalancer"}}`), metav1.PatchOptions{})
	for what, err := range map[string]error{"claim": errClaim, "change": errChange, "load balancer": create("web", corev1.ServiceTypeLoadBalancer)} {
		if !strings.Contains(fmt.Sprint(err), "admits no new volume or load balancer") {
			t.Errorf("a %s during the drain: %v", what, err)
		}
	}
	if err := c.Resume(t.Context()); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, "a load balancer after the drain", func() error { return create("web", corev1.ServiceTypeLoadBalancer) })
}
