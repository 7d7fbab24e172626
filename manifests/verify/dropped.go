package verify

import (
	"slices"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

const ruleDropped = "the cluster drops the field, for example because its feature gate is off"

// nameDropped names the rendered fields that a matching object lacks. The API server drops the fields of
// disabled features without a warning, also in a dry run, so they are no difference.
func (c *comparison) nameDropped() {
	if !c.proven && !createdOnly(c.object) && len(ignoreRules(c.object)) == 0 && builtin.Lookup(c.object.GroupKind()) != nil {
		c.dropped([]string{"spec"}, c.desired["spec"], c.live.Object["spec"])
	}
}

func (c *comparison) dropped(path []string, want, have any) {
	if empty(want) || c.ignored.match(path) != nil {
		return
	}
	if have == nil {
		c.used.add(ruleDropped, path)
		return
	}
	switch w := want.(type) {
	case map[string]any:
		h, _ := have.(map[string]any)
		for key, value := range sortedmap.All(w) {
			c.dropped(append(slices.Clone(path), key), value, h[key])
		}
	case []any:
		if h, _ := have.([]any); len(h) == len(w) { // otherwise admission has moved the elements
			for i := range w {
				c.dropped(atIndex(path, i), w[i], h[i])
			}
		}
	}
}
