package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Kinds maps kinds to resources by group, version and kind. It reads the server's discovery and
// CustomResourceDefinitions, which also describe kinds that the server does not serve yet. It
// is safe for concurrent use.
type Kinds struct {
	mu        sync.RWMutex
	served    map[schema.GroupVersionKind]Resource
	announced map[schema.GroupVersionKind]Resource
	preferred map[schema.GroupKind]string
}

// Lookup returns the resource of a kind. The second result is false if the kind is unknown.
func (k *Kinds) Lookup(gvk schema.GroupVersionKind) (Resource, bool) {
	k.mu.RLock()
	defer k.mu.RUnlock()
	if r, ok := k.served[gvk]; ok {
		return r, true
	}
	r, ok := k.announced[gvk]
	return r, ok
}

// HasStatus reports whether a kind is known to have a status subresource.
func (k *Kinds) HasStatus(gvk schema.GroupVersionKind) bool {
	r, _ := k.Lookup(gvk)
	return r.StatusSubresource
}

// LiveID returns the ID of the live object. A rendered object of a cluster-scoped kind can have a
// namespace, which the API server drops.
func (k *Kinds) LiveID(o manifests.Object) manifests.ID {
	id := o.ID()
	if kind := builtin.Lookup(id.GroupKind()); kind != nil && !kind.Namespaced {
		id.Namespace = ""
	} else if r, ok := k.Lookup(o.GroupVersionKind()); ok && !r.Namespaced {
		id.Namespace = ""
	}
	return id
}

// Served reports whether the last discovery contained the kind.
func (k *Kinds) Served(gvk schema.GroupVersionKind) bool {
	k.mu.RLock()
	defer k.mu.RUnlock()
	_, ok := k.served[gvk]
	return ok
}

// Preferred returns one resource for each served kind, in the server's preferred version,
// sorted.
func (k *Kinds) Preferred() []Resource {
	k.mu.RLock()
	defer k.mu.RUnlock()
	out := make([]Resource, 0, len(k.preferred))
	for gk, version := range k.preferred {
		out = append(out, k.served[gk.WithVersion(version)])
	}
	slices.SortFunc(out, func(a, b Resource) int { return strings.Compare(a.String(), b.String()) })
	return out
}

// Announce adds the kinds that a CustomResourceDefinition defines and returns them. It skips
// malformed versions, because the API server reports them.
func (k *Kinds) Announce(definition *unstructured.Unstructured) []Resource {
	found := definedBy(definition)
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.announced == nil {
		k.announced = map[schema.GroupVersionKind]Resource{}
	}
	for _, r := range found {
		k.announced[r.GroupVersionKind()] = r
	}
	return found
}

func definedBy(definition *unstructured.Unstructured) []Resource {
	crd := manifests.ReadCRD(definition.Object)
	var out []Resource
	for _, version := range crd.Served {
		_, status := nested.Map(crd.Versions[version], "subresources")["status"]
		out = append(out, Resource{
			Group: crd.Kind.Group, Version: version, Resource: crd.Plural,
			Kind:              crd.Kind.Kind,
			Namespaced:        crd.Namespaced,
			StatusSubresource: status,
			Listable:          true,
			Watchable:         true,
		})
	}
	return out
}

// Discover reads the served kinds in two requests and replaces the result of an earlier
// Discover. If an aggregated API server does not respond, Discover returns a *PartialError for
// its groups, and all other groups are available.
func (c *Client) Discover(ctx context.Context, k *Kinds) error {
	// The discovery client accepts no context. The timeouts of the connections apply.
	if err := ctx.Err(); err != nil {
		return err
	}
	d, err := discovery.NewDiscoveryClientForConfigAndClient(c.config, c.reads.client)
	if err != nil {
		return fmt.Errorf("create a client for discovery: %w", err)
	}
	groups, lists, err := d.ServerGroupsAndResources()
	failed := &discovery.ErrGroupDiscoveryFailed{}
	partial := errors.As(err, &failed)
	if err != nil && !partial {
		return fmt.Errorf("discover the kinds of the API server: %w", err)
	}
	k.replace(groups, lists)
	if partial {
		return &PartialError{Groups: failed.Groups}
	}
	return nil
}

// PartialError contains the API groups that could not be discovered.
type PartialError struct {
	Groups map[schema.GroupVersion]error
}

func (e *PartialError) Error() string {
	names := make([]string, 0, len(e.Groups))
	for gv := range e.Groups {
		names = append(names, gv.String())
	}
	slices.Sort(names)
	return "the API server does not answer for " + strings.Join(names, ", ")
}

func (k *Kinds) replace(groups []*metav1.APIGroup, lists []*metav1.APIResourceList) {
	served := map[schema.GroupVersionKind]Resource{}
	for _, list := range lists {
		gv, err := schema.ParseGroupVersion(list.GroupVersion)
		if err != nil {
			continue
		}
		for _, r := range resourcesOf(gv, list.APIResources) {
			served[r.GroupVersionKind()] = r
		}
	}
	preferred := map[schema.GroupKind]string{}
	for gvk := range served {
		preferred[gvk.GroupKind()] = better(groups, gvk, preferred[gvk.GroupKind()])
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.served, k.preferred = served, preferred
}

func resourcesOf(gv schema.GroupVersion, list []metav1.APIResource) []Resource {
	status := map[string]bool{}
	for _, r := range list {
		if name, found := strings.CutSuffix(r.Name, "/status"); found {
			status[name] = true
		}
	}
	var out []Resource
	for _, r := range list {
		if strings.Contains(r.Name, "/") {
			continue
		}
		out = append(out, Resource{
			GroupVersionResource: gv.WithResource(r.Name),
			Kind:                 r.Kind,
			Namespaced:           r.Namespaced,
			StatusSubresource:    status[r.Name],
			Listable:             slices.Contains(r.Verbs, "list"),
			Watchable:            slices.Contains(r.Verbs, "watch"),
			Categories:           r.Categories,
		})
	}
	return out
}

// better returns the version that the API group prefers, of gvk.Version and present.
func better(groups []*metav1.APIGroup, gvk schema.GroupVersionKind, present string) string {
	if present == "" {
		return gvk.Version
	}
	for _, g := range groups {
		if g.Name != gvk.Group {
			continue
		}
		if g.PreferredVersion.Version == gvk.Version || g.PreferredVersion.Version == present {
			return g.PreferredVersion.Version
		}
		for _, v := range g.Versions {
			if v.Version == gvk.Version || v.Version == present {
				return v.Version
			}
		}
	}
	return present
}
