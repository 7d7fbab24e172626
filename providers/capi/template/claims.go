package template

import (
	"cmp"
	"fmt"
	"net/netip"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
)

// claimType is what the value of a field stands for.
type claimType string

const (
	// cloudName is a name by which a provider finds, changes and deletes an external resource.
	cloudName claimType = ""
	// endpoint is the address of the API server. address is any other address, range or CIDR.
	endpoint claimType = "endpoint"
	address  claimType = "address"
	// datastore is the URL of an external database, or a Secret with it. caKeys is a Secret with CA keys.
	// Messages do not quote them.
	datastore claimType = "datastore"
	caKeys    claimType = "caKeys"
)

// field is a field that only one cluster can use with a given value.
type field struct {
	Is claimType
	// Kind is a prefix of the kinds that have the field; empty for all.
	Kind string
	// Path is the end of the field's path, without indexes.
	Path string
	// Within is a field of the spec in which the value is unique, such as a resource group. If it is
	// unset, or differs from Only, the field is harmless.
	Within, Only string
}

// claim is the value of such a field.
type claim struct {
	is           claimType
	src          Source
	where, value string
	// scope is the value of field.Within.
	scope string
	// content is that of the Secret that value names, if the manifests have it.
	content any
}

var (
	// announced matches the address that kube-vip announces, in its static pod or its command line.
	announced = regexp.MustCompile(`(?:name:\s*["']?(?:vip_)?address["']?\s*,?\s*value:\s*|--(?:address|vip)[= ]+)["']?([\w-]*[.:][\w:.-]+)`)
	// talosVIP matches the virtual IP in a patch of Talos: a Layer2VIPConfig, or vip.ip of an interface before 1.12.
	talosVIP = regexp.MustCompile(`(?:(?s:kind:\s*["']?Layer2VIPConfig.*?\n)\s*name:|\bvip["']?:\s*\{?\s*["']?ip["']?:)` +
		`\s*["']?([0-9a-fA-F]*[.:][0-9a-fA-F:.]+)`)
	index = regexp.MustCompile(`\[\d+\]`)
	// plain converts the path of a variable to that of a field.
	plain = strings.NewReplacer("[", ".", "]", "")
)

// claimsOf returns the claims of manifests, except those that contain own, the name of a drill's cluster.
func claimsOf(sources []Source, own string) (all []claim) {
	for _, src := range sources {
		gvk := src.Object.GroupVersionKind()
		for _, c := range claimsIn(src) {
			// Templates of a ClusterClass contain only placeholders for addresses, because its patches
			// replace them for each cluster.
			placeholder := c.addresses() && (strings.HasSuffix(gvk.Kind, "ClusterTemplate") || loopback(c.value))
			if at := indexOf(sources, "Secret", c.value); at >= 0 && c.confidential() {
				c.content = []any{sources[at].Object.Object["data"], sources[at].Object.Object["stringData"]}
			}
			if ours := own != "" && c.content == nil && strings.Contains(c.scope+"/"+c.value, own); !placeholder && !ours {
				all = append(all, c)
			}
		}
	}
	return all
}

func claimsIn(src Source) (all []claim) {
	u := src.Object
	for n := range walk("", u.Object) {
		written := text(n.value)
		if number, ok := n.value.(int64); ok {
			written = strconv.FormatInt(number, 10)
		}
		all = append(all, virtualIPs(src, n.path, written)...)
		if written == "" || !strings.HasPrefix(n.path, "spec.") || strings.Contains(written, "{{") {
			continue
		}
		path := "." + plain.Replace(index.ReplaceAllString(n.path, ""))
		for _, f := range known.Claims {
			if !strings.HasSuffix(path, "."+f.Path) || !strings.HasPrefix(u.GetKind(), f.Kind) {
				continue
			}
			scope := nested.String(u.Object, strings.Split("spec."+f.Within, ".")...)
			if f.Within == "" || scope != "" && cmp.Or(f.Only, scope) == scope {
				all = append(all, claim{is: f.Is, src: src, where: n.path, value: written, scope: scope})
			}
		}
	}
	return all
}

// virtualIPs returns the addresses that the nodes announce according to a file or a patch in a field.
func virtualIPs(src Source, where, written string) (all []claim) {
	kind := src.Object.GetKind()
	if found := announced.FindStringSubmatch(written); found != nil && strings.Contains(written, "kube-vip") && kind != "Secret" {
		all = append(all, claim{is: endpoint, src: src, where: where + " (kube-vip)", value: found[1]})
	}
	if strings.HasPrefix(kind, "Talos") {
		for _, found := range talosVIP.FindAllStringSubmatch(written, -1) {
			all = append(all, claim{is: endpoint, src: src, where: where + " (virtual IP)", value: found[1]})
		}
	}
	return all
}

func (c claim) addresses() bool { return c.is == endpoint || c.is == address }

func (c claim) confidential() bool { return c.is == datastore || c.is == caKeys }

// overlaps reports whether two clusters with these claims would conflict.
func (c claim) overlaps(other claim) bool {
	if c.addresses() && other.addresses() {
		first, last := rangeOf(c.value)
		from, to := rangeOf(other.value)
		return strings.EqualFold(c.value, other.value) || first.IsValid() && from.IsValid() && first.Compare(to) <= 0 && from.Compare(last) <= 0
	}
	same := strings.EqualFold(c.scope+"/"+c.value, other.scope+"/"+other.value)
	return c.is == other.is && (same || c.content != nil && reflect.DeepEqual(c.content, other.content))
}

// rangeOf returns the first and the last address of an address, a range or a CIDR. An address with
// a prefix length, such as 10.0.0.5/24, is one address. The results are invalid for other texts.
func rangeOf(written string) (first, last netip.Addr) {
	if prefix, err := netip.ParsePrefix(written); err == nil {
		bytes := prefix.Addr().AsSlice()
		for bit := prefix.Bits(); bit < prefix.Addr().BitLen() && prefix == prefix.Masked(); bit++ {
			bytes[bit/8] |= 0x80 >> (bit % 8)
		}
		last, _ = netip.AddrFromSlice(bytes)
		return prefix.Addr(), last
	}
	from, to, _ := strings.Cut(written, "-")
	first, _ = netip.ParseAddr(strings.TrimSpace(from))
	last, _ = netip.ParseAddr(strings.TrimSpace(cmp.Or(to, from)))
	return first.Unmap(), last.Unmap()
}

// endpointsOf returns the fixed addresses of the API server in manifests. own is as for claimsOf.
func endpointsOf(sources []Source, own string) (hosts []string) {
	for _, c := range claimsOf(sources, own) {
		if c.is == endpoint {
			hosts = append(hosts, c.value)
		}
	}
	return hosts
}

// MovedEndpoints returns for each fixed address of the live API server the one that a drill has in the same field.
// That is empty if the provider chooses it.
func MovedEndpoints(live, drill []Source) map[string]string {
	moved, own := map[string]string{}, claimsOf(drill, "")
	for _, c := range claimsOf(live, "") {
		if c.is != endpoint || moved[c.value] != "" {
			continue
		}
		moved[c.value] = ""
		for _, o := range own {
			if o.where == c.where && o.src.Object.GetKind() == c.src.Object.GetKind() && o.value != c.value {
				moved[c.value] = o.value
			}
		}
	}
	return moved
}

// Claims are the addresses and names in manifests that only one cluster can use.
type Claims []claim

// Claims returns those of a drill, except the ones that contain the name of its cluster.
func (m *Manifests) Claims() Claims { return claimsOf(m.Sources(), m.Name) }

// FreeOf returns an InputError if the objects of the live cluster have one of the claims.
func (c Claims) FreeOf(live []Source) error {
	return overlap(c, claimsOf(live, ""), "the live cluster")
}

// FreeOfEndpoint returns an InputError if one of the claims is the host of the API server of another Cluster.
func (c Claims) FreeOfEndpoint(host, cluster string) error {
	return overlap(c, []claim{{is: endpoint, value: host}}, "Cluster "+cluster)
}

// overlap returns an InputError for the first claim that overlaps one of another cluster.
func overlap(ours, others []claim, whose string) error {
	for _, c := range ours {
		at := slices.IndexFunc(others, c.overlaps)
		switch {
		case at < 0:
		case c.confidential():
			return c.src.Errorf("%s gives a drill the data or the keys of %s; change or remove it in spec.drill.patches of the plan", c.where, whose)
		case c.is == cloudName:
			return c.src.Errorf("names %s in %s, which the provider would share with %s and may delete after the drill. %s",
				c.value, c.where, whose, giveAnother(c.value))
		case c.value != others[at].value:
			return c.src.Errorf("%s has %s, which overlaps %s of %s; give the drill free addresses in spec.drill of the plan",
				c.where, c.value, others[at].value, whose)
		default:
			return c.src.Errorf("%s has %s, an address of %s, which a drill must not use. %s", c.where, c.value, whose, giveAnother(c.value))
		}
	}
	return nil
}

func giveAnother(value string) string {
	return fmt.Sprintf("Give the drill another one in the plan: spec.drill.patches: [{from: %q, to: ...}]", value)
}

// datastoreStays returns an InputError if the new cluster would start with the database of the old one.
func (m *Manifests) datastoreStays(read ReadLive) error {
	for _, store := range claimsOf(m.Sources(), "") {
		if store.is != datastore {
			continue
		}
		live, err := read([]Source{store.src})
		if err != nil || slices.ContainsFunc(claimsOf(live, ""), store.overlaps) {
			return cmp.Or(err, store.src.Errorf("%s names a database that outlives the cluster, so a new cluster would not be empty; "+
				"name another one", store.where))
		}
	}
	return nil
}
