package lightapi

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	discoveryv2 "k8s.io/api/apidiscovery/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

var definitions = schema.GroupResource{Group: "apiextensions.k8s.io", Resource: "customresourcedefinitions"}

// Builtin is what a real API server says about itself.
type Builtin struct {
	version, core []byte
	groups        discoveryv2.APIGroupDiscoveryList
	kinds         map[schema.GroupResource]string
}

// Learn reads the version and the kinds of a real API server. Call it before that has a CustomResourceDefinition.
func Learn(ctx context.Context, config *rest.Config) (*Builtin, error) {
	real, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, err
	}
	b := &Builtin{kinds: map[schema.GroupResource]string{}}
	if b.version, err = real.RESTClient().Get().AbsPath("/version").DoRaw(ctx); err != nil {
		return nil, fmt.Errorf("read the version of the API server: %w", err)
	}
	for _, path := range []string{"/api", "/apis"} {
		raw, err := real.RESTClient().Get().AbsPath(path).SetHeader("Accept", discovery.AcceptV2).DoRaw(ctx)
		if b.groups = (discoveryv2.APIGroupDiscoveryList{}); err == nil {
			err = json.Unmarshal(raw, &b.groups)
		}
		if err != nil {
			return nil, fmt.Errorf("read %s of the API server: %w", path, err)
		}
		if path == "/api" {
			b.core = raw
		}
		for _, group := range b.groups.Items {
			for _, version := range group.Versions {
				for _, r := range version.Resources {
					b.kinds[schema.GroupResource{Group: group.Name, Resource: r.Resource}] = r.ResponseKind.Kind
				}
			}
		}
	}
	return b, nil
}

// definition has the fields of a CustomResourceDefinition that discovery needs.
type definition struct {
	Spec struct {
		Group    string
		Scope    discoveryv2.ResourceScope
		Names    struct{ Kind, Plural string }
		Versions []struct {
			Name   string
			Served bool
		}
	}
}

// kindOf returns the kind of a resource; empty if it is not served.
func (s *Server) kindOf(resource schema.GroupResource) string {
	if o := s.get(target{GroupResource: definitions, name: resource.String()}); o != nil {
		return o.defines.Spec.Names.Kind
	}
	return s.builtin.kinds[resource]
}

// groups returns the built-in groups and those of the definitions.
func (s *Server) groups() discoveryv2.APIGroupDiscoveryList {
	all, _ := s.list(definitions)
	custom := map[string]map[string][]discoveryv2.APIResourceDiscovery{}
	for _, o := range all {
		spec := o.defines.Spec
		if custom[spec.Group] == nil {
			custom[spec.Group] = map[string][]discoveryv2.APIResourceDiscovery{}
		}
		for _, v := range spec.Versions {
			if v.Served {
				custom[spec.Group][v.Name] = append(custom[spec.Group][v.Name], discoveryv2.APIResourceDiscovery{
					Resource: spec.Names.Plural, SingularResource: strings.ToLower(spec.Names.Kind), Scope: spec.Scope,
					ResponseKind: &metav1.GroupVersionKind{Kind: spec.Names.Kind},
					Verbs:        []string{"create", "delete", "get", "list", "patch", "update", "watch"},
				})
			}
		}
	}
	list := s.builtin.groups
	list.Items = slices.Clone(list.Items)
	for name, versions := range custom {
		group := discoveryv2.APIGroupDiscovery{ObjectMeta: metav1.ObjectMeta{Name: name}}
		for _, version := range slices.Sorted(maps.Keys(versions)) {
			group.Versions = append(group.Versions, discoveryv2.APIVersionDiscovery{
				Version:   version,
				Resources: versions[version],
				Freshness: discoveryv2.DiscoveryFreshnessCurrent,
			})
		}
		list.Items = append(list.Items, group)
	}
	return list
}
