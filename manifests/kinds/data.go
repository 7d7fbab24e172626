package kinds

import (
	"cmp"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Restore describes a kind whose objects fill volumes from a backup. The claims in its namespaces, and their
// workloads, wait until it is healthy. Its controller may rewrite or delete it afterward.
type Restore struct {
	// Namespaces and Except are the paths of patterns for the namespaces in the backup. No pattern means all.
	Namespaces Path `json:"namespaces"`
	Except     Path `json:"except"`
	// Mapping is the path of a map from these to the namespaces in which they are restored.
	Mapping Path `json:"mapping"`
}

// Fills reports whether an object restores into a namespace.
func (r *Restore) Fills(object map[string]any, namespace string) bool {
	selected := func(from string) bool { return Selects(r.Namespaces.Strings(object), r.Except.Strings(object), from) }
	mapping := nested.StringMap(object, r.Mapping.Fields()...)
	for from, to := range mapping {
		if to == namespace && selected(from) {
			return true
		}
	}
	return cmp.Or(mapping[namespace], namespace) == namespace && selected(namespace)
}

// Selects reports whether a name matches one of the included patterns, if there are any, and no excluded one.
// Patterns can contain *, ? and [].
func Selects(included, excluded []string, name string) bool {
	matches := func(pattern string) bool { return glob(pattern, name) }
	return (len(included) == 0 || slices.ContainsFunc(included, matches)) && !slices.ContainsFunc(excluded, matches)
}
