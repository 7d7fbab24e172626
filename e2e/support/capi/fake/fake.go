// Package fake is an in-memory management cluster with a fake Cluster API, for tests of code that
// uses providers/capi. Its API server supports UIDs, optimistic locking, preconditions of
// deletions, finalizers and garbage collection. Nothing changes by itself: call Settle to run the
// controllers.
package fake

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Kinds of the fake provider.
var (
	InfraClusterKind    = schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "FakeCluster"}
	MachineTemplateKind = schema.GroupVersionKind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "FakeMachineTemplate"}
	ControlPlaneKind    = schema.GroupVersionKind{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Kind: "FakeControlPlane"}
)

var providerKinds = []schema.GroupVersionKind{InfraClusterKind, MachineTemplateKind, ControlPlaneKind}

// otherKinds are served, but a test that wants Refloat to find them has to create their definitions.
var otherKinds = []schema.GroupVersionKind{
	{Group: "addons.cluster.x-k8s.io", Version: "v1beta2", Kind: "ClusterResourceSet"},
	{Group: "addons.cluster.x-k8s.io", Version: "v1alpha1", Kind: "HelmReleaseProxy"},
	{Group: "ipam.metal3.io", Version: "v1alpha1", Kind: "IPPool"},
	{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Kind: "HetznerCluster"},
}

// SystemUID is the default UID of the kube-system namespace.
const SystemUID types.UID = "management-kube-system"

// Options configure a fake management cluster.
type Options struct {
	Clock clock.PassiveClock
	// StatusOf lists additional kinds with a status subresource.
	StatusOf []client.Object
	// Indexes are the field indexes of additional kinds, for lists with field selectors.
	Indexes map[client.Object]map[string]client.IndexerFunc
	// System is the UID of the kube-system namespace. The default is SystemUID. Other UIDs start
	// with it, so that UIDs of two management clusters differ.
	System types.UID
}

// Management is the fake management cluster.
type Management struct {
	// Store is the API server. Wrap it in an interceptor to inject faults.
	Store client.WithWatch
	Clock clock.PassiveClock

	// UIDFormat makes a UID from a number.
	UIDFormat string

	uids   atomic.Int64
	prefix types.UID

	mu        sync.Mutex
	held      map[string]string
	stuck     map[string]bool
	workloads map[types.UID]*Workload
	// addresses has the URL of each workload cluster that has ever existed.
	addresses map[string]bool
	t         testing.TB
	// containers is true if new clusters are not labeled as simulated.
	containers bool
}

// New returns an empty management cluster. Its servers stop with the test.
func New(t testing.TB, o Options) *Management {
	t.Helper()
	m := &Management{
		Clock:     o.Clock,
		UIDFormat: "uid-%d",
		prefix:    o.System,
		held:      map[string]string{},
		stuck:     map[string]bool{},
		workloads: map[types.UID]*Workload{},
		addresses: map[string]bool{},
		t:         t,
	}
	o.StatusOf = append(o.StatusOf, &clusterv1.Cluster{})
	store := newStore(o)
	system := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: metav1.NamespaceSystem, UID: cmp.Or(o.System, SystemUID)}}
	initial := []client.Object{system}
	for _, gvk := range providerKinds {
		initial = append(initial, &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: resourceOf(gvk).String()}})
	}
	for _, object := range initial {
		if err := store.Create(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
	m.Store = interceptor.NewClient(store, interceptor.Funcs{Create: m.create})
	return m
}

// servedKinds returns the scheme and the mapper of every management cluster.
func servedKinds() (*runtime.Scheme, meta.RESTMapper) {
	scheme := runtime.NewScheme()
	builder := runtime.NewSchemeBuilder(clientgoscheme.AddToScheme, clusterv1.AddToScheme, apiextensionsv1.AddToScheme, v1beta1.AddToScheme)
	utilruntime.Must(builder.AddToScheme(scheme))
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{{Version: "v1"}})
	for gvk := range scheme.AllKnownTypes() {
		mapper.Add(gvk, scopeOf(gvk))
	}
	for _, gvk := range slices.Concat(providerKinds, otherKinds) {
		mapper.Add(gvk, meta.RESTScopeNamespace)
	}
	return scheme, mapper
}

// Clusters returns the access to this management cluster through c, which is usually a wrapped
// Store.
func (m *Management) Clusters(c client.Client) *capi.Clusters {
	return &capi.Clusters{Client: c, Reader: c, Destroyer: c, Clock: m.Clock, Endpoint: "https://management.invalid:6443"}
}

// create sets the fields that an API server sets.
func (m *Management) create(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
	if review, ok := obj.(*authorizationv1.SelfSubjectRulesReview); ok { // everything is allowed
		all := []string{"*"}
		review.Status.ResourceRules = []authorizationv1.ResourceRule{{Verbs: all, APIGroups: all, Resources: all}}
		return nil
	}
	if obj.GetUID() == "" {
		obj.SetUID(types.UID(fmt.Sprintf("%s"+m.UIDFormat, m.prefix, m.uids.Add(1))))
	}
	obj.SetCreationTimestamp(metav1.NewTime(m.Clock.Now()))
	obj.SetGeneration(1)
	return c.Create(ctx, obj, opts...)
}

func scopeOf(gvk schema.GroupVersionKind) meta.RESTScope {
	switch gvk.Kind {
	case "Namespace", "CustomResourceDefinition", "Node":
		return meta.RESTScopeRoot
	}
	return meta.RESTScopeNamespace
}

// Sources returns the manifests of a cluster of the fake provider.
func Sources(name string) []template.Source {
	ref := func(gvk schema.GroupVersionKind) map[string]any {
		return map[string]any{"apiGroup": gvk.Group, "kind": gvk.Kind, "name": name}
	}
	object := func(gvk schema.GroupVersionKind, name string, spec map[string]any) *unstructured.Unstructured {
		u := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
		u.SetGroupVersionKind(gvk)
		u.SetName(name)
		return u
	}
	secret := &unstructured.Unstructured{Object: map[string]any{"stringData": map[string]any{"token": "a"}}}
	secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	secret.SetName(name + "-cloud")
	return []template.Source{
		{From: "cluster.yaml:1", Object: object(clusterv1.GroupVersion.WithKind("Cluster"), name, map[string]any{
			"infrastructureRef": ref(InfraClusterKind), "controlPlaneRef": ref(ControlPlaneKind),
		})},
		{From: "cluster.yaml:12", Object: object(InfraClusterKind, name, map[string]any{})},
		{From: "cluster.yaml:20", Object: object(ControlPlaneKind, name, map[string]any{"replicas": int64(1)})},
		{From: "cluster.yaml:28", Object: object(MachineTemplateKind, name+"-workers", map[string]any{})},
		{From: "cluster.yaml:36", Object: secret},
	}
}

// HoldProvisioning prevents clusters of this name from becoming available. They report the reason.
func (m *Management) HoldProvisioning(name, reason string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.held[name] = reason
}

// HoldDeletion blocks the deletion of clusters of this name at their FakeCluster, until it is
// called with false.
func (m *Management) HoldDeletion(name string, hold bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.stuck[name] = hold
}

// RunContainers makes the next clusters pass for real ones.
func (m *Management) RunContainers() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.containers = true
}

// Workload returns the running workload cluster of a Cluster UID, or nil.
func (m *Management) Workload(uid types.UID) *Workload {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.workloads[uid]
}

// MoveWorkload gives a running workload cluster to another Cluster, as after a restore.
func (m *Management) MoveWorkload(from, to types.UID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if w := m.workloads[from]; w != nil {
		m.workloads[to] = w
		delete(m.workloads, from)
	}
}

// Decode returns YAML documents as manifests. The first is at f:1.
func Decode(t testing.TB, documents ...string) []template.Source {
	t.Helper()
	var out []template.Source
	for i, document := range documents {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), &u.Object); err != nil {
			t.Fatal(err)
		}
		out = append(out, template.Source{Object: u, From: fmt.Sprintf("f:%d", i+1)})
	}
	return out
}
