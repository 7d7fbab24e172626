package gitops

import (
	"reflect"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// makers returns Result.Makers. A definition for another cluster is not among them, because that may be this
// cluster under a name that only the tool knows.
func (d *driver) makers() map[manifests.ID]manifests.Maker {
	all := map[manifests.ID]manifests.Maker{}
	for id, a := range d.attempt {
		switch {
		case id.GroupKind() == fluxInstance: // only its operator renders the controllers of Flux
		case a.declared != nil && len(a.declared.leftOut) == 0:
			all[id] = manifests.Expanded
		case a.skipped != nil && suspended(d.state.objects[id].object):
			all[id] = manifests.Suspended
		}
	}
	return all
}

// suspended reports whether an object has the fields that suspend its kind.
func suspended(o manifests.Object) bool {
	fields := kinds.Of(o.ID().GroupKind()).Suspend
	return fields != nil && hasFields(o.Object, map[string]any(fields))
}

func hasFields(value, wanted any) bool {
	switch wanted := wanted.(type) {
	case map[string]any:
		fields, _ := value.(map[string]any)
		for name, below := range wanted {
			if !hasFields(fields[name], below) {
				return false
			}
		}
		return true
	case string:
		text, _ := value.(string)
		return strings.EqualFold(text, wanted)
	}
	return reflect.DeepEqual(value, wanted)
}
