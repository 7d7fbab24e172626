package index

import (
	"net/url"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Hosts has the names and addresses that a cluster serves, with the first object that defines each. A new cluster finds
// nothing there until that object works, and what is stored there is deleted with the old one.
type Hosts map[string]manifests.ID

var serviceAddresses = []kinds.Path{
	"spec.clusterIPs", "spec.externalIPs", "spec.loadBalancerIP", "status.loadBalancer.ingress.ip", "status.loadBalancer.ingress.hostname",
}

// Add adds the hosts of a manifest or of a live object.
func (h Hosts) Add(u *unstructured.Unstructured) {
	id := manifests.IDOf(u)
	names := kinds.Of(id.GroupKind()).Served(u.Object)
	if id.GroupKind() == Service && nested.String(u.Object, "spec", "type") != "ExternalName" {
		names = append(kinds.AnnotatedHosts(u.GetAnnotations()), id.Name+"."+id.Namespace)
		names = append(names, kinds.AnnotatedAddresses(u.GetAnnotations())...)
		for _, path := range serviceAddresses {
			names = append(names, path.Strings(u.Object)...)
		}
	}
	for _, name := range names {
		if name = canonicalHost(name); name != "" && name != "*" && h[name].Name == "" {
			h[name] = id
		}
	}
}

// Serving returns the object that serves a host; zero if there is none. It is not certain if only a wildcard matches.
func (h Hosts) Serving(host string) (id manifests.ID, certain bool) {
	if id, certain = h[canonicalHost(host)]; !certain {
		_, parent, _ := strings.Cut(canonicalHost(host), ".")
		id = h["*."+parent]
	}
	return id, certain
}

func canonicalHost(name string) string {
	name = strings.ToLower(strings.TrimSuffix(strings.TrimSpace(name), "."))
	name, _, _ = strings.Cut(name+".", ".svc.") // a cluster can have any domain
	return strings.TrimSuffix(name, ".")
}

// HostOf returns the host of a URL, of HOST:PORT, or of an address for Git such as git@HOST:PATH; empty if it has none.
func HostOf(address string) string {
	if !strings.Contains(address, "://") {
		address = "//" + strings.Replace(address, ":", "/", 1)
	}
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Hostname()
}
