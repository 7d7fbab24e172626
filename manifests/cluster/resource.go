package cluster

import (
	"errors"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Resource describes how the API server serves one version of a kind.
type Resource struct {
	schema.GroupVersionResource
	Kind string
	// Namespaced is false for cluster-scoped kinds.
	Namespaced bool
	// StatusSubresource is true if status is written separately.
	StatusSubresource bool
	// Listable and Watchable are true if the server supports these verbs.
	Listable, Watchable bool
	// Categories are the categories in the server's discovery, such as "all" or "managed".
	Categories []string
}

// GroupVersionKind returns the group, version and kind of the resource.
func (r Resource) GroupVersionKind() schema.GroupVersionKind {
	return r.GroupVersion().WithKind(r.Kind)
}

// String returns the form that messages use, for example "deployments.apps/v1".
func (r Resource) String() string {
	if r.Group == "" {
		return r.Resource + "/" + r.Version
	}
	return r.Resource + "." + r.Group + "/" + r.Version
}

// path returns the request path of an object, or of the collection if name is empty.
func (r Resource) path(namespace, name string) string {
	parts := []string{"", "apis", r.Group, r.Version}
	if r.Group == "" {
		parts = []string{"", "api", r.Version}
	}
	if r.Namespaced {
		parts = append(parts, "namespaces", namespace)
	}
	parts = append(parts, r.Resource)
	if name != "" {
		parts = append(parts, name)
	}
	return strings.Join(parts, "/")
}

// resumable returns the token that continues an expired list. The remaining pages are newer
// than the first ones.
func resumable(err error) string {
	if !apierrors.IsResourceExpired(err) && !apierrors.IsGone(err) {
		return ""
	}
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return ""
	}
	return status.Status().Continue
}

// Builtin returns the resource of a kind that package builtin knows. It does not tell which verbs and subresources exist.
func Builtin(gvk schema.GroupVersionKind) Resource {
	kind := builtin.Lookup(gvk.GroupKind())
	return Resource{GroupVersionResource: gvk.GroupVersion().WithResource(kind.Resource), Kind: gvk.Kind, Namespaced: kind.Namespaced}
}
