package template

import (
	"encoding/base64"
	"maps"
	"net"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Isolated returns an InputError if a drill's cluster could share something with the live one: an
// external etcd, the address of the live API server in an object (endpoint is host:port; if it is
// empty or loopback, it is not checked), or a Secret that Cluster API would use as CA keys of the
// cluster.
func (m *Manifests) Isolated(endpoint string) error {
	hosts := endpointsOf(m.live, m.Name)
	if host, _, err := net.SplitHostPort(endpoint); err == nil {
		hosts = append(hosts, host)
	}
	hosts = slices.DeleteFunc(hosts, loopback)
	for _, src := range m.Sources() {
		if store := etcdOf(src.Object.Object); store != nil && !strings.Contains(store.prefix, m.Name) {
			return src.Errorf("uses an external etcd (%s), which a drill must not share with the live cluster; "+
				"set an etcd-prefix with ${CLUSTER_NAME} for the API server", store)
		}
		if keepsClaims(src) {
			return src.Errorf("would leave the claims of its etcd behind after each drill; %s", deleteClaims)
		}
		if purpose := m.authority(src); purpose != "" {
			return src.Errorf("contains the %s of the cluster, which a drill must not share with the live one; "+
				"remove the Secret, and Cluster API creates a new one", purpose)
		}
		if m.foundByName(src) {
			return src.Errorf("is named after the cluster and no object refers to it, so a provider may take the keys of the cluster " +
				"from it, which a drill must not share with the live one; remove the Secret, or give it another name")
		}
		for _, host := range hosts {
			if Mentions(src.Object, host) {
				return src.Errorf("contains %s, the address of the live cluster's API server, which a drill must not use. %s", host, giveAnother(host))
			}
		}
	}
	return nil
}

// foundByName reports whether a Secret has the fields of a key, and a provider can find it only by its name. That is how
// all known providers find the keys of a cluster. The patches of a ClusterClass can build any name, so they hide the references.
func (m *Manifests) foundByName(src Source) bool {
	name := src.Object.GetName()
	has := func(field string) bool { return hasField(src.Object, field) }
	if !strings.HasPrefix(name, m.Name+"-") || !slices.ContainsFunc(slices.Collect(maps.Values(SigningKeys)), has) {
		return false
	}
	refers := func(other Source) bool { return other.Object != src.Object && Mentions(other.Object, name) }
	return nested.Map(m.Cluster.Object.Object, "spec", "topology") == nil && !slices.ContainsFunc(slices.Concat(m.Sources(), m.Shared), refers)
}

// authority returns which part of a cluster's CA keys a Secret is, or "".
func (m *Manifests) authority(src Source) secret.Purpose {
	if src.Object.GroupVersionKind().Group != "" || src.Object.GetKind() != "Secret" {
		return ""
	}
	name := src.Object.GetName()
	kind := nested.String(src.Object.Object, "type")
	suffix, named := strings.CutPrefix(name, m.Name+"-")
	forCloud := suffix == "token" && !m.HasSigningKey(src.Object)
	if named && SigningKeys[suffix] != "" && !forCloud {
		return secret.Purpose(suffix)
	}
	for _, purpose := range append([]secret.Purpose{secret.Kubeconfig}, kept...) {
		if name == secret.Name(m.Name, purpose) || kind == string(clusterv1.ClusterSecretType) && strings.HasSuffix(name, "-"+string(purpose)) {
			return purpose
		}
	}
	return ""
}

func loopback(host string) bool {
	ip := net.ParseIP(host)
	return host == "" || strings.EqualFold(host, "localhost") || ip != nil && (ip.IsLoopback() || ip.IsUnspecified())
}

// holds reports whether a host occurs in any string below a value. With encoded, it also decodes
// base64.
func holds(in any, host string, encoded bool) bool {
	switch v := in.(type) {
	case map[string]any:
		for key, child := range v {
			if mentions(key, host) || holds(child, host, encoded || v["encoding"] == "base64") {
				return true
			}
		}
	case []any:
		return slices.ContainsFunc(v, func(child any) bool { return holds(child, host, encoded) })
	case string:
		if mentions(v, host) {
			return true
		}
		if encoded {
			raw, err := base64.StdEncoding.DecodeString(v)
			return err == nil && mentions(string(raw), host)
		}
	}
	return false
}

// mentions reports whether a text has a host as a whole, in any case.
func mentions(text, host string) bool {
	return indexWhole(strings.ToLower(text), strings.ToLower(host), 0) >= 0
}

// indexWhole returns the first position at or after from where a text has a word as a whole, not as
// part of a longer name or number; -1 if there is none.
func indexWhole(text, word string, from int) int {
	for {
		at := strings.Index(text[from:], word)
		if at < 0 || word == "" {
			return -1
		}
		begin, end := from+at, from+at+len(word)
		before := begin > 0 && (inName(text[begin-1]) || text[begin-1] == '.')
		after := end < len(text) && (inName(text[end]) || text[end] == '.' && end+1 < len(text) && inName(text[end+1]))
		if !before && !after {
			return begin
		}
		from = begin + 1
	}
}

func inName(b byte) bool {
	return b == '-' || b >= '0' && b <= '9' || b >= 'a' && b <= 'z' || b >= 'A' && b <= 'Z'
}
