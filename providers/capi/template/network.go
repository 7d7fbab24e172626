package template

import (
	"net/netip"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/version"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Network is the network configuration in a cluster's manifests.
type Network struct {
	// CIDRs of the pods and Services.
	CIDRs []string
	// APIPort is the port of the API server, or 0 if it is unknown.
	APIPort int32
}

// NetworkOf returns the network configuration in a cluster's manifests.
func NetworkOf(sources []Source) Network {
	var n Network
	for _, src := range sources {
		if !isCluster(src.Object) {
			continue
		}
		for _, of := range []string{"pods", "services"} {
			blocks, _, _ := unstructured.NestedStringSlice(src.Object.Object, "spec", "clusterNetwork", of, "cidrBlocks")
			for _, block := range blocks {
				if _, err := netip.ParsePrefix(block); err == nil {
					n.CIDRs = append(n.CIDRs, block)
				}
			}
		}
		// Managed control planes use the HTTPS port.
		if kind := nested.String(src.Object.Object, "spec", "controlPlaneRef", "kind"); IsManaged(kind) {
			n.APIPort = 443
		}
		port := nested.Field(src.Object.Object, "spec", "clusterNetwork", "apiServerPort")
		const highest = 65535
		if p, ok := port.(int64); ok && p > 0 && p <= highest {
			n.APIPort = int32(p)
		}
	}
	return n
}

// OlderThan reports whether a Kubernetes version is older than another one. It is false if one of
// them is unknown.
func OlderThan(have, want string) bool {
	v, err := version.ParseSemantic(have)
	w, other := version.ParseSemantic(want)
	return err == nil && other == nil && v.LessThan(w)
}

// Managed reports whether a cloud runs the control plane. It then gets new keys and a new issuer in any case.
func Managed(sources []Source) bool {
	return slices.ContainsFunc(sources, func(src Source) bool { return IsManaged(src.Object.GetKind()) })
}

// IsManaged reports whether a kind is one of a control plane that a cloud runs.
func IsManaged(kind string) bool {
	return strings.Contains(kind, "Managed") || strings.HasPrefix(kind, "ROSA")
}
