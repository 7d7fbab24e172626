package recoverability

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/recovery"
)

// DNSOwners returns the IDs under which the manifests write DNS records.
func DNSOwners(objects []manifests.Object) (owners []string) {
	for _, o := range objects {
		if controller, container := kinds.PublisherIn(o.Object); controller != nil {
			owners = append(owners, controller.DNS.Owner.In(container))
		}
	}
	return owners
}

// NamesLeftBehind returns a warning if two clusters publish the same DNS names under different owners. The second
// leaves the records of the first alone.
func NamesLeftBehind(first, second []manifests.Object) []string {
	old, owners, taken := DNSOwners(first), DNSOwners(second), hosts(first)
	shared := slices.DeleteFunc(hosts(second), func(name string) bool { return !slices.Contains(taken, name) })
	if len(old) == 0 || len(owners) == 0 || len(shared) == 0 || slices.ContainsFunc(owners, func(id string) bool { return slices.Contains(old, id) }) {
		return nil
	}
	return []string{fmt.Sprintf("%s may keep pointing at the old cluster, because the DNS owner %s does not change the records of %s; delete them, or add a hook to spec.failover.switch",
		recovery.Some(shared), strings.Join(owners, ", "), strings.Join(old, ", "))}
}

func hosts(objects []manifests.Object) (names []string) {
	for _, o := range objects {
		names = append(names, kinds.AnnotatedHosts(o.GetAnnotations())...)
		for _, path := range []kinds.Path{kinds.Of(o.ID().GroupKind()).Hosts, "spec.rules.host"} {
			if path != "" {
				names = append(names, path.Strings(o.Object)...)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
