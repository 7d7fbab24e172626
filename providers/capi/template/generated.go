package template

import (
	"maps"
	"net"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/internal/nested"
)

// cloudID matches an ID that a cloud generates, unlike the name that a user gives to a subnet in the same field.
var cloudID = regexp.MustCompile(`^[a-z]+-[0-9a-f]{8,17}$`)

// Generated returns the values that a provider chose for the live cluster, each with what it is: the host of its
// endpoint, and the IDs of cloud resources that are deleted with it. The map is never nil.
func (m *Manifests) Generated(liveEndpoint string, read ReadLive) (map[string]string, error) {
	values := map[string]string{}
	host, _, _ := net.SplitHostPort(liveEndpoint)
	if !loopback(host) && !slices.ContainsFunc(m.Sources(), func(src Source) bool { return Mentions(src.Object, host) }) {
		values[host] = "the address of its API server"
	}
	networks := slices.DeleteFunc(m.Sources(), func(src Source) bool {
		return src.Object.Object["spec"] == nil || strings.Contains(src.Object.GetKind(), "Machine")
	})
	live, err := read(networks)
	for _, src := range live {
		maps.Copy(values, ownedIDs(src.Object, m.Name))
		if host := allocatedHost(src.Object); host != "" { // the manifests cannot bring it back by naming it
			values[host] = "the address of its API server, which the provider releases"
		}
	}
	return values, err
}

// allocatedHost returns the address of the API server if the provider of a live object releases it with the cluster.
func allocatedHost(u *unstructured.Unstructured) string {
	for _, a := range known.Allocated {
		host := text(valueAt(u, a.Path))
		if u.GetKind() == a.Kind && host != "" && text(valueAt(u, a.Unless)) == "" && !hasAnnotation(u, clusterv1.ManagedByAnnotation) {
			return host
		}
	}
	return ""
}

func valueAt(u *unstructured.Unstructured, path string) any {
	return nested.Field(u.Object, strings.Split(path, ".")...)
}

// ownedIDs returns the IDs in those parts of a spec whose tags say that a cluster owns them.
func ownedIDs(u *unstructured.Unstructured, cluster string) map[string]string {
	ids := map[string]string{}
	for n := range walk("spec", u.Object["spec"]) {
		part, _ := n.value.(map[string]any)
		tags := nested.Map(part, "tags")
		owned := slices.ContainsFunc(known.OwnerTags, func(prefix string) bool { return tags[prefix+cluster] == "owned" })
		for _, field := range part {
			if owned && cloudID.MatchString(text(field)) {
				ids[text(field)] = "a cloud resource that is deleted with it"
			}
		}
	}
	return ids
}

// Mentions reports whether a host name or an address is in any text of an object, as a whole.
func Mentions(u *unstructured.Unstructured, host string) bool {
	return holds(u.Object, host, u.GetKind() == "Secret")
}

// Borrowed returns the ID or name of an existing cloud resource that the provider changes for good when it creates the
// cluster of an object, and its field. Both are empty if there is none.
func Borrowed(src Source) (where, id string) {
	for n := range walk("spec", src.Object.Object["spec"]) {
		for _, f := range known.Borrowed {
			parent, _, below := strings.Cut(n.path+".", "."+f.Path+".")
			if below && strings.HasPrefix(src.Object.GetKind(), f.Kind) && text(n.value) != "" &&
				(f.Within == "" || valueAt(src.Object, parent+"."+f.Within) != nil) {
				return n.path, text(n.value)
			}
		}
	}
	return "", ""
}
