package check

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/recovery"
)

// maxName is the limit of a name in v1beta1.PublishedNames.
const maxName = 253

// publishedBy returns the DNS names of the manifests and their owners; nil if it finds no name, or nothing that publishes them.
// The result is for a status, so it leaves out the names that scrub changes, such as those with a value of a Secret.
func publishedBy(objects []manifests.Object, scrub func(string) string) *v1beta1.PublishedNames {
	var owners []string
	for _, o := range objects {
		if controller, container := kinds.PublisherIn(o.Object); controller != nil {
			owners = append(owners, text.Shorten(scrub(controller.DNS.Owner.In(container)), maxName))
		}
	}
	if len(owners) == 0 {
		return nil
	}
	names := slices.DeleteFunc(hosts(objects), func(name string) bool { return len(name) > maxName || scrub(name) != name })
	if len(names) == 0 {
		return nil
	}
	return &v1beta1.PublishedNames{Owners: owners, Names: names}
}

// namesLeftBehind returns a warning if two clusters publish the same DNS names under different owners. The second
// leaves the records of the first alone. Each can be nil.
func namesLeftBehind(first, second *v1beta1.PublishedNames) []string {
	if first == nil || second == nil {
		return nil
	}
	shared := slices.DeleteFunc(slices.Clone(second.Names), func(name string) bool { return !slices.Contains(first.Names, name) })
	if len(shared) == 0 || text.Overlap(second.Owners, first.Owners) {
		return nil
	}
	return []string{fmt.Sprintf("%s may keep pointing at the old cluster, because the DNS owner %s does not change the records of %s; "+
		"delete them, or add a hook to spec.failover.switch",
		recovery.Some(shared), strings.Join(second.Owners, ", "), strings.Join(first.Owners, ", "))}
}

func hosts(objects []manifests.Object) (names []string) {
	for _, o := range objects {
		names = append(names, kinds.AnnotatedHosts(o.GetAnnotations())...)
		names = append(names, kinds.Of(o.GroupKind()).HostNames(o.Object)...)
	}
	return text.Distinct(names)
}
