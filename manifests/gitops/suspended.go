package gitops

import (
	"reflect"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// suspended reports whether an object has the fields that suspend its kind.
func suspended(o manifests.Object) bool {
	fields := kinds.Of(o.GroupKind()).Suspend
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
