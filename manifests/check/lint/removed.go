package lint

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests/kinds/removals"
)

// removalOf returns the removal of a version of a built-in kind. The replacement in its Detail exists in the
// release of the new cluster.
func removalOf(c *checker, gvk schema.GroupVersionKind) (removals.Row, bool) {
	first, ok := removals.Find(removals.API, gvk.GroupVersion().String(), gvk.Kind)
	last := first
	for {
		next, removed := removals.Find(removals.API, last.Detail, gvk.Kind)
		if !removed || next.In <= last.In || minor(next.In) > c.release {
			first.Detail = last.Detail
			return first, ok
		}
		last = next
	}
}
