// Package template reads the Cluster API manifests of one cluster. It checks them, renames them for a drill, and finds
// what a drill would share with the live cluster. It needs no client.
package template

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/internal/nested"
)

// MaxObjects is the maximum number of objects for one cluster.
const MaxObjects = 500

// Source is one object and its position in the repository.
type Source struct {
	Object *unstructured.Unstructured
	// From is the position as file:line, for messages.
	From string
}

// Manifests are the checked Cluster API objects of one cluster.
type Manifests struct {
	// Name and Namespace of the Cluster.
	Name, Namespace string
	// Notes are sentences for users about objects that Refloat skips or changes.
	Notes []string

	// Cluster is the Cluster itself.
	Cluster Source
	// Others are the other objects that belong to the cluster, in the order of their creation.
	Others []Source
	// Shared are objects that the cluster uses, but that do not belong to it. See IsShared.
	Shared []Source
	// Manager is the field manager of new objects; empty for Refloat's own.
	Manager string

	// live are the manifests of the live cluster, after Rename.
	live []Source
	// groups are the Azure resource groups of the live cluster that Rename renamed.
	groups []string
}

// ReadLive returns the objects of Cluster API that exist for manifests. One that does not exist has only its kind.
type ReadLive func(manifests []Source) ([]Source, error)

// Sources returns all objects that belong to the cluster, the Cluster last. Do not change them.
func (m *Manifests) Sources() []Source { return append(slices.Clone(m.Others), m.Cluster) }

// Live returns the objects of the live cluster, for manifests that Rename returned.
func (m *Manifests) Live() []Source { return m.live }

// Annotated returns the manifests with an annotation on the Cluster.
func (m *Manifests) Annotated(key, value string) *Manifests {
	annotated := *m
	annotated.Cluster.Object = m.Cluster.Object.DeepCopy()
	annotated.Cluster.Object.SetAnnotations(labels.Merge(m.Cluster.Object.GetAnnotations(), labels.Set{key: value}))
	return &annotated
}

// Parse checks that the objects describe exactly one cluster with the given name and namespace.
// Objects without a namespace get this one. Fields that the API server sets are removed. Parse does
// not change its input.
//
// Errors are InputError and NameError.
func Parse(objects []Source, clusterName, namespace string) (*Manifests, error) {
	if errProviders != nil {
		return nil, errProviders
	}
	if len(objects) == 0 {
		return nil, &InputError{Problem: "no Cluster API manifests; the cluster path must contain exactly one Cluster"}
	}
	if len(objects) > MaxObjects {
		return nil, &InputError{Problem: fmt.Sprintf("%d Cluster API objects; at most %d are allowed", len(objects), MaxObjects)}
	}
	m := &Manifests{Name: clusterName, Namespace: namespace}
	var clusters []Source
	seen := map[Key]string{}
	first := objects[0].From
	objects, err := m.takeShared(objects)
	if err != nil {
		return nil, err
	}
	for _, in := range objects {
		src := Source{Object: in.Object.DeepCopy(), From: in.From}
		if err := accept(src, namespace); err != nil {
			return nil, err
		}
		m.Notes = slices.Concat(m.Notes, convertReferences(src), escapedVariables(src))
		key := KeyOf(src.Object)
		if at, dup := seen[key]; dup {
			return nil, src.Errorf("is defined twice; the first is at %s", at)
		}
		seen[key] = src.From
		if isCluster(src.Object) {
			clusters = append(clusters, src)
		} else {
			m.Others = append(m.Others, src)
		}
	}
	switch len(clusters) {
	case 0:
		return nil, &InputError{
			From: first,
			Problem: fmt.Sprintf("no Cluster of %s among the %d objects in the cluster path",
				clusterv1.GroupVersion.Group, len(objects)+len(m.Shared)),
		}
	case 1:
		m.Cluster = clusters[0]
	default:
		return nil, clusters[1].Errorf("is the second Cluster (the first is %s at %s); a plan has exactly one",
			clusters[0].Object.GetName(), clusters[0].From)
	}
	if err := m.check(); err != nil {
		return nil, err
	}
	slices.SortStableFunc(m.Others, byRank)
	return m, nil
}

// check returns an error if the objects would not become the plan's cluster.
func (m *Manifests) check() error {
	if got := m.Cluster.Object.GetName(); got != m.Name {
		return &NameError{From: m.Cluster.From, Want: m.Name, Got: got}
	}
	on := nested.Bool(m.Cluster.Object.Object, "spec", "paused")
	if on || hasAnnotation(m.Cluster.Object, clusterv1.PausedAnnotation) {
		return m.Cluster.Errorf("is paused, so Cluster API would not create the cluster; remove spec.paused or the annotation %s",
			clusterv1.PausedAnnotation)
	}
	for _, src := range m.Sources() {
		if err := cmp.Or(m.ours(src), m.hasParts(src), m.sameGroups(src)); err != nil {
			return err
		}
	}
	return nil
}

func byRank(a, b Source) int { return cmp.Compare(rank(a.Object), rank(b.Object)) }

// accept checks and normalizes one object.
func accept(src Source, namespace string) error {
	u := src.Object
	gvk := u.GroupVersionKind()
	switch {
	case gvk.Kind == "" || gvk.Version == "":
		return src.Errorf("has no apiVersion or kind")
	case gvk.Group == "" && (gvk.Kind == "Secret" || gvk.Kind == "ConfigMap"):
	case !InClusterAPI(gvk.Group):
		return src.Errorf("does not belong in the cluster path, which allows only kinds of *.cluster.x-k8s.io, Secrets and ConfigMaps. "+
			"If it is for the workload cluster, move it to a path in spec.state; otherwise %s", ShareAdvice)
	}
	if u.GetName() == "" {
		return src.Errorf("has no metadata.name; generateName is not supported")
	}
	if faults := validation.IsDNS1123Subdomain(u.GetName()); len(faults) > 0 {
		return src.Errorf("metadata.name: %s", strings.Join(faults, "; "))
	}
	if ns := u.GetNamespace(); ns != "" && ns != namespace {
		return src.Errorf("metadata.namespace is %s; all objects of a cluster must be in the plan's namespace %s", ns, namespace)
	}
	if len(u.GetOwnerReferences()) > 0 || len(u.GetFinalizers()) > 0 {
		return src.Errorf("metadata.ownerReferences and metadata.finalizers belong to a live object; remove them")
	}
	if err := trusted(src); err != nil {
		return err
	}
	u.SetNamespace(namespace)
	for _, field := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "selfLink", "generateName"} {
		unstructured.RemoveNestedField(u.Object, "metadata", field)
	}
	unstructured.RemoveNestedField(u.Object, "status")
	return nil
}

// Errorf returns an InputError about the object.
func (src Source) Errorf(format string, args ...any) error {
	return &InputError{From: src.From, Object: src.Object.GetKind() + " " + src.Object.GetName(), Problem: fmt.Sprintf(format, args...)}
}

func isCluster(u *unstructured.Unstructured) bool {
	return u.GroupVersionKind().GroupKind() == ClusterKind
}

// rank returns the position in the order of creation. Referenced objects come first, so that
// controllers do not wait for missing objects.
func rank(u *unstructured.Unstructured) int {
	gvk := u.GroupVersionKind()
	switch {
	case gvk.Group == "":
		return 0
	case strings.HasSuffix(gvk.Kind, "Template"):
		return 1
	case gvk.Kind == "ClusterClass":
		return 2
	case gvk.Group == clusterv1.GroupVersion.Group:
		return 4
	}
	return 3
}

// Key identifies an object in its namespace, independent of the version.
type Key struct {
	schema.GroupKind
	Name string
}

// KeyOf returns the key of an object.
func KeyOf(u *unstructured.Unstructured) Key {
	return Key{u.GroupVersionKind().GroupKind(), u.GetName()}
}

func hasAnnotation(u *unstructured.Unstructured, key string) bool {
	_, found := u.GetAnnotations()[key]
	return found
}

// IndexOf returns the position of an object among those that belong to the cluster, or -1.
func (m *Manifests) IndexOf(kind, name string) int {
	return indexOf(m.Others, kind, name)
}

func indexOf(sources []Source, kind, name string) int {
	return slices.IndexFunc(sources, func(s Source) bool { return s.Object.GetKind() == kind && s.Object.GetName() == name })
}

// InClusterAPI reports whether a group belongs to Cluster API or one of its providers.
func InClusterAPI(group string) bool {
	return group == clusterv1.GroupVersion.Group || strings.HasSuffix(group, "."+clusterv1.GroupVersion.Group)
}

// ClassKind is the kind of ClusterClasses.
var ClassKind = clusterv1.GroupVersion.WithKind("ClusterClass")

// Holds reports whether the manifests have an object besides the Cluster.
func (m *Manifests) Holds(kind, name string) bool {
	return indexOf(slices.Concat(m.Others, m.Shared), kind, name) >= 0
}

// ClusterKind is the kind of Clusters in any version.
var ClusterKind = clusterv1.GroupVersion.WithKind(clusterv1.ClusterKind).GroupKind()
