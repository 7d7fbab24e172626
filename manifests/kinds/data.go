package kinds

import (
	"cmp"
	"errors"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Mistake is a spec with which an object does not come back on a new cluster.
type Mistake struct {
	When Condition `json:"when"`
	// Message completes a sentence that starts with the object. Fix is a sentence that says what to do.
	Message string `json:"message"`
	Fix     string `json:"fix"`
	// UnlessRestored is true if it is no mistake when a run restores the object.
	UnlessRestored bool `json:"unlessRestored"`
}

// In reports whether a manifest has the mistake. It does not if the condition cannot be evaluated.
func (m Mistake) In(object map[string]any) bool { return m.When.allows(object, nil, false) }

func (m Mistake) validate() error {
	if m.Message == "" || m.Fix == "" {
		return errors.New("it needs message and fix")
	}
	return m.When.validate()
}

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
