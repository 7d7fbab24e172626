package try

import (
	"cmp"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// Services says which addresses the Services of a cluster need.
type Services struct {
	// Ranges are for the API server: one for IPv4, and one for IPv6 if a Service needs that.
	Ranges []string
	// Twice are the fixed addresses that more than one Service has.
	Twice []string
}

// The widest ranges that every supported API server accepts, and the range for IPv6 if no address tells it.
const (
	ipv4Bits, ipv6Bits = 12, 108
	ipv6Range          = "fd00:10:96::/108"
)

// servicesOf derives the ranges from the first fixed address of each family. Git rarely has the real ones, because they are
// flags of the API server. It leaves out the addresses for which the objects have a ServiceCIDR of their own.
func servicesOf(objects []manifests.Object) (s Services) {
	var ipv4, ipv6 string
	own, further := serviceCIDRs(objects)
	for _, r := range own {
		if r.Addr().Is4() {
			ipv4 = r.String()
		} else {
			ipv6 = r.String()
		}
	}
	seen, needsIPv6 := map[netip.Addr]bool{}, false
	for _, o := range objects {
		if o.GroupKind() != index.Service {
			continue
		}
		spec := nested.Map(o.Object, "spec")
		needsIPv6 = needsIPv6 || spec["ipFamilyPolicy"] == "RequireDualStack" || slices.Contains(nested.Strings(spec, "ipFamilies"), "IPv6")
		for _, address := range fixedAddresses(spec) {
			if seen[address] {
				s.Twice = append(s.Twice, address.String())
			}
			seen[address] = true
			switch {
			case slices.ContainsFunc(further, func(r netip.Prefix) bool { return r.Contains(address) }):
				needsIPv6 = needsIPv6 || address.Is6()
			case address.Is4():
				ipv4 = cmp.Or(ipv4, netip.PrefixFrom(address, ipv4Bits).Masked().String())
			default:
				ipv6 = cmp.Or(ipv6, netip.PrefixFrom(address, ipv6Bits).Masked().String())
			}
		}
	}
	s.Ranges = []string{cmp.Or(ipv4, controlplane.ServiceRange)}
	if ipv6 != "" || needsIPv6 {
		s.Ranges = append(s.Ranges, cmp.Or(ipv6, ipv6Range))
	}
	return s
}

// serviceCIDRs returns the ranges of the ServiceCIDR that mirrors the flag of the API server, and those of the others.
func serviceCIDRs(objects []manifests.Object) (own, further []netip.Prefix) {
	for _, o := range objects {
		if o.GroupKind() != index.ServiceCIDR {
			continue
		}
		for _, cidr := range nested.Strings(o.Object, "spec", "cidrs") {
			switch r, err := netip.ParsePrefix(cidr); {
			case err != nil: // the API server will say so
			case o.GetName() == "kubernetes":
				own = append(own, r.Masked())
			default:
				further = append(further, r)
			}
		}
	}
	return own, further
}

// fixedAddresses returns the cluster IPs in the spec of a Service. It leaves out those that an API server cannot start with.
func fixedAddresses(spec map[string]any) (all []netip.Addr) {
	for _, ip := range text.Distinct(append(nested.Strings(spec, "clusterIPs"), nested.String(spec, "clusterIP"))) {
		if address, err := netip.ParseAddr(ip); err == nil && address.IsGlobalUnicast() && !address.Is4In6() {
			all = append(all, address)
		}
	}
	return all
}

var unallocated = regexp.MustCompile(`failed to allocate IP (\S+):`)

// caveat returns how the sandbox may differ from a real cluster, if that can be why it refuses an object; otherwise "".
//
// Foreign text: the API server calls an object invalid also if it only does not fit its flags.
func (s Services) caveat(refusal string) string {
	ranges := "its Services are in " + strings.Join(s.Ranges, " and ")
	switch address := unallocated.FindStringSubmatch(refusal); {
	case address != nil && !slices.Contains(s.Twice, address[1]):
		return ranges + ". If the real cluster has a further range, add its ServiceCIDR"
	case strings.Contains(refusal, `"kubernetes" is invalid: spec.cidrs`):
		return ranges
	case strings.Contains(refusal, "provided port is not in the valid range"):
		return "it has the default range of node ports"
	}
	return ""
}
