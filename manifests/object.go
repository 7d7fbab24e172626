// Package manifests contains the types that its subpackages share: objects, their IDs and
// origins, the units of a repository, and the rules for single objects.
//
// The subpackages read a commit, render it, apply the objects in order and verify the cluster.
// They do not depend on Cluster API or on schedules. In the order of the data flow:
//
//	source      a commit, a chart or an artifact    -> a file tree
//	render      YAML, kustomizations, Helm charts   -> objects
//	gitops      Flux and Argo CD objects            -> units and their objects
//	drill       the objects, for a drill            -> objects that cannot affect production
//	order       objects and their dependencies      -> a graph
//	check       the objects and the graph           -> what would fail on a new cluster
//	apply       a graph and a cluster               -> applied objects
//	handover    the units and a cluster             -> a Flux or Argo CD that agrees
//	verify      the objects and a cluster           -> missing, changed and extra objects
//	loss        the objects and a cluster           -> what its deletion would lose
//
// They share three packages: kinds knows Kubernetes and the operators of other projects, index answers questions about
// the rendered objects, and health judges one live object. Other programs import package repository.
package manifests

import (
	"cmp"
	"fmt"
	"maps"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

// ID identifies an object on a cluster. It has no version, because all versions of a kind show
// the same object.
type ID struct {
	Group     string `json:"group,omitempty"`
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
}

// NewID returns the ID of an object of a kind.
func NewID(gk schema.GroupKind, namespace, name string) ID {
	return ID{Group: gk.Group, Kind: gk.Kind, Namespace: namespace, Name: name}
}

// GroupKind returns the group and kind of the object.
func (i ID) GroupKind() schema.GroupKind { return schema.GroupKind{Group: i.Group, Kind: i.Kind} }

// String returns the ID as it appears in messages, for example "Deployment.apps shop/cart".
func (i ID) String() string {
	kind := i.Kind
	if i.Group != "" {
		kind += "." + i.Group
	}
	if i.Namespace == "" {
		return kind + " " + i.Name
	}
	return kind + " " + i.Namespace + "/" + i.Name
}

// Compare orders IDs by namespace, group, kind and name.
func (i ID) Compare(other ID) int {
	return cmp.Or(
		strings.Compare(i.Namespace, other.Namespace),
		strings.Compare(i.Group, other.Group),
		strings.Compare(i.Kind, other.Kind),
		strings.Compare(i.Name, other.Name),
	)
}

// Origin is the place in the repository where an object is defined.
type Origin struct {
	// Unit is the name of the unit that rendered the object.
	Unit string `json:"unit,omitempty"`
	// File is the slash-separated path in the repository.
	File string `json:"file,omitempty"`
	// Line is the line of the document's first key, starting at 1. 0 means unknown.
	Line int `json:"line,omitempty"`
}

// String returns file:line, the form that editors accept.
func (o Origin) String() string {
	if o.Line == 0 {
		return o.File
	}
	return fmt.Sprintf("%s:%d", o.File, o.Line)
}

// Describe returns "name (file:line)", or only the name if the origin is unknown.
func (o Origin) Describe(name string) string {
	if at := o.String(); at != "" {
		return name + " (" + at + ")"
	}
	return name
}

// In returns the same place for another unit.
func (o Origin) In(unit string) Origin {
	o.Unit = unit
	return o
}

// ParseOrigin reverses Origin.String.
func ParseOrigin(text string) Origin {
	if file, number, found := strings.CutLast(text, ":"); found {
		if line, err := strconv.Atoi(number); err == nil {
			return Origin{File: file, Line: line}
		}
	}
	return Origin{File: text}
}

// Object is a rendered Kubernetes object with its origin.
type Object struct {
	*unstructured.Unstructured
	Origin Origin
	// Rules override how the object is applied and verified. Nil for most objects.
	Rules *Rules
	// Written is the output of a chart's template until the post-renderers have run. The result of
	// a patch depends on which values are quoted.
	Written string
}

// ID returns the ID of the object.
func (o Object) ID() ID { return IDOf(o.Unstructured) }

// GroupKind returns the group and kind of the object.
func (o Object) GroupKind() schema.GroupKind { return o.GroupVersionKind().GroupKind() }

// Manager returns the field manager that applies the object.
func (o Object) Manager() string {
	if o.Rules != nil && o.Rules.Manager != "" {
		return o.Rules.Manager
	}
	return FieldManager
}

// NeverWritten reports whether the object has the rule WriteNever.
func (o Object) NeverWritten() bool { return o.Rules != nil && o.Rules.Write == WriteNever }

// IsHook reports whether the rules of the object make it a hook.
func (o Object) IsHook() bool { return o.Rules != nil && o.Rules.Hook != nil }

// IDOf returns the ID of an object. If the object has only a generateName, the name is that
// prefix and a star, for example "Job.batch shop/migrate-*". No real name can contain a star.
func IDOf(u *unstructured.Unstructured) ID {
	gvk := u.GroupVersionKind()
	id := NewID(gvk.GroupKind(), u.GetNamespace(), u.GetName())
	if prefix := u.GetGenerateName(); id.Name == "" && prefix != "" {
		id.Name = prefix + "*"
	}
	return id
}

// WithAnnotation returns a shallow copy of an object with one more annotation.
func WithAnnotation(object map[string]any, key, value string) map[string]any {
	annotations := map[string]any{}
	maps.Copy(annotations, nested.Map(object, "metadata", "annotations"))
	annotations[key] = value
	metadata := map[string]any{}
	maps.Copy(metadata, nested.Map(object, "metadata"))
	metadata["annotations"] = annotations
	out := maps.Clone(object)
	out["metadata"] = metadata
	return out
}

// FieldManager is the default field manager for applied objects. If an object on a pinned
// cluster has an Apply entry of this manager, the run wrote it.
const FieldManager = "refloat"

// HookRecord returns the ID of the ConfigMap where a run records finished work that must not be
// repeated, such as deleted hooks. The record only applies to this cluster.
func HookRecord() ID { return ID{Kind: "ConfigMap", Namespace: "kube-system", Name: "refloat-hooks"} }

// UserAccountPrefix starts the name of the ServiceAccount of a user with spec.access, and of its bindings.
const UserAccountPrefix = "refloat-user-"

// DrainGuard is the name of the admission policy of a drain, and of its binding.
const DrainGuard = "refloat-drain"

// HubAccountPrefix starts the name of the ServiceAccount of a hub, and of its binding.
const HubAccountPrefix = "refloat-hub-"

// IDSet returns the IDs of objects as a set.
func IDSet(objects []Object) map[ID]bool {
	ids := make(map[ID]bool, len(objects))
	for _, o := range objects {
		ids[o.ID()] = true
	}
	return ids
}
