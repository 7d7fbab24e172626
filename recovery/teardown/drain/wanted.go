package drain

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Wanted is an external resource that an object requests by its ID.
type Wanted struct {
	Kind string
	// ID has the same format as in Entry.
	ID string
	// Field is the field that requests it.
	Field string
}

// Wants returns the external resources that an object in Git requests by ID. DNS names are not
// included, because a rebuilt cluster takes over its names.
func Wants(u *unstructured.Unstructured) []Wanted {
	var out []Wanted
	add := func(kind, field string, ids ...string) {
		for _, id := range ids {
			id = strings.TrimSpace(id)
			if id != "" {
				out = append(out, Wanted{Kind: kind, ID: id, Field: field})
			}
		}
	}
	gvk := u.GroupVersionKind()
	switch {
	case gvk.Group == "" && gvk.Kind == "Service":
		if nested.String(u.Object, "spec", "type") != string(corev1.ServiceTypeLoadBalancer) {
			return nil
		}
		address := nested.String(u.Object, "spec", "loadBalancerIP")
		add(LoadBalancer, "spec.loadBalancerIP", address)
	case gvk.Group == "gateway.networking.k8s.io" && gvk.Kind == "Gateway":
		add(LoadBalancer, "spec.addresses", values(u, "spec", "addresses", "value")...)
	case gvk.Group == "" && gvk.Kind == "PersistentVolume":
		v := &corev1.PersistentVolume{}
		// An object that the API server would refuse requests nothing.
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, v); err == nil {
			add(Volume, "the volume's source", handle(v))
		}
		return out
	default:
		return nil
	}
	for _, name := range kinds.Collect(func(p *kinds.Product) []string { return p.AddressAnnotations }) {
		add(LoadBalancer, "the annotation "+name, strings.Split(u.GetAnnotations()[name], ",")...)
	}
	return out
}

// Same reports whether two IDs of a kind mean the same resource. Addresses and host names can be
// written in several ways.
func Same(kind, a, b string) bool {
	if kind != LoadBalancer {
		return a == b
	}
	return canonical(a) == canonical(b)
}

func canonical(address string) string {
	if ip, err := netip.ParseAddr(address); err == nil {
		return ip.Unmap().String()
	}
	return strings.ToLower(strings.TrimSuffix(address, "."))
}

// Asks returns the first entry of wants that matches the given resource; nil when none does.
func Asks(wants []Wanted, kind, id string) *Wanted {
	i := slices.IndexFunc(wants, func(w Wanted) bool { return w.Kind == kind && Same(kind, w.ID, id) })
	if i < 0 {
		return nil
	}
	return &wants[i]
}

// Named returns a short key for each cloud resource that manifests stand for. Without an ID, it has the name of its object.
func Named(objects []manifests.Object) (keys []string) {
	for _, o := range objects {
		if kind := kinds.ExternalOf(o.GroupKind(), nil); kind != nil && kind.Type == kinds.CloudResource && !kind.Composes {
			keys = append(keys, keyOf(kind, kind.ID.Text(o.Object), o.GetName()))
		}
	}
	return text.Distinct(keys)
}

// keyOf uses the ID only if a manifest can have it. Other controllers write it into the live object.
func keyOf(kind *kinds.ExternalKind, id, name string) string {
	if kind.FoundByID {
		name = cmp.Or(id, name)
	}
	return text.Digest(kind.GroupKind.String() + " " + name)[:12]
}
