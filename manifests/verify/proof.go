package verify

import (
	"encoding/json"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// proven reports whether applying desired to live would change nothing. It sends no request. It
// can return false if nothing would change, but it must never return true if something would.
//
// Server-side apply by our manager can change three things: it sets missing or different
// fields, it removes fields that we applied before and that are no longer in desired, and it
// moves list elements. So nothing changes if all of these are true:
//
//  1. All fields of desired are in live with equal values. Lists have the same length and
//     are compared element by element, which is stricter than any merge strategy.
//  2. All fields that we own according to managedFields are in live and in desired, so
//     none is removed.
//  3. The entry in managedFields has the same API version, so its paths have the same
//     meaning.
//  4. The entry contains all fields of desired, and values that are owned as a whole, such
//     as selectors, are equal as a whole. If another manager changed a field, it is no
//     longer in our entry.
//
// If the server rewrites values, such as quantities or defaults in the keys of list elements, a
// condition is false and a dry run is needed.
//
// ours is the manager that applied the object.
func proven(desired map[string]any, live *unstructured.Unstructured, ours string) bool {
	d := differ{subset: true, ignored: ignores{{path: []string{"apiVersion"}}}}
	d.walk(nil, desired, live.Object)
	return len(d.found) == 0 && nothingToRemove(desired, live, ours)
}

// held reports whether managedFields contains all fields of desired.
func held(owned, desired map[string]any, live *unstructured.Unstructured) bool {
	kubernetes := builtin.Lookup(live.GroupVersionKind().GroupKind()) != nil
	if !heldFields(owned, desired, live.Object, kubernetes, "apiVersion", "kind", "metadata") {
		return false
	}
	want, have := nested.Map(desired, "metadata"), nested.Map(live.Object, "metadata")
	// managedFields does not contain name and namespace.
	return heldFields(nested.Map(owned, "f:metadata"), want, have, kubernetes, "name", "namespace")
}

// heldFields does the same for the fields of one map.
func heldFields(record, want, have map[string]any, kubernetes bool, skipped ...string) bool {
	for field, v := range want {
		if v == nil || slices.Contains(skipped, field) {
			continue
		}
		below, recorded := record["f:"+field].(map[string]any)
		if !recorded || !heldBelow(below, v, have[field], kubernetes) {
			return false
		}
	}
	return true
}

// heldBelow does the same for a nested value. A value that is owned as a whole must be equal as
// a whole.
func heldBelow(record map[string]any, desired, live any, kubernetes bool) bool {
	switch want := desired.(type) {
	case map[string]any:
		if !granular(record) {
			return equal(desired, live)
		}
		have, _ := live.(map[string]any)
		return heldFields(record, want, have, kubernetes)
	case []any:
		if !granular(record) {
			return equal(desired, live)
		}
		have, _ := live.([]any)
		for i, v := range want {
			if i >= len(have) || !heldElement(record, v, have[i], kubernetes) {
				return false
			}
		}
		return true
	}
	return true // the caller has compared this value
}

// granular reports whether the fields of a map or the elements of a list are recorded
// separately.
func granular(record map[string]any) bool {
	for key := range record {
		if key != "." {
			return true
		}
	}
	return false
}

func heldElement(record map[string]any, desired, live any, kubernetes bool) bool {
	for key, below := range record {
		if key == "." {
			continue
		}
		if _, ok := step(key, []any{desired}, kubernetes); !ok {
			continue
		}
		deeper, _ := below.(map[string]any)
		return strings.HasPrefix(key, "v:") || heldBelow(deeper, desired, live, kubernetes)
	}
	return false
}

// nothingToRemove reports whether our manager owns no fields that are missing in desired.
func nothingToRemove(desired map[string]any, live *unstructured.Unstructured, ours string) bool {
	owned, ok := ownedBy(live, ours)
	if !ok {
		// There is no entry for an object that was applied with only a name.
		return bare(desired)
	}
	return held(owned, desired, live) &&
		covered(owned, live.Object, false) &&
		covered(owned, desired, builtin.Lookup(live.GroupVersionKind().GroupKind()) != nil)
}

// ownedBy returns the fields of a manager's last apply in the format of managedFields. It
// returns false if there is no such entry or if it has another API version.
func ownedBy(live *unstructured.Unstructured, manager string) (map[string]any, bool) {
	for _, m := range live.GetManagedFields() {
		if m.Manager != manager || m.Operation != metav1.ManagedFieldsOperationApply || m.Subresource != "" {
			continue
		}
		fields, ok := fieldsOf(m)
		return fields, ok && m.APIVersion == live.GetAPIVersion()
	}
	return nil, false
}

func fieldsOf(m metav1.ManagedFieldsEntry) (map[string]any, bool) {
	if m.FieldsV1 == nil {
		return nil, false
	}
	var fields map[string]any
	if err := json.Unmarshal(m.FieldsV1.GetRawBytes(), &fields); err != nil {
		return nil, false
	}
	return fields, true
}

func bare(desired map[string]any) bool {
	for field, v := range desired {
		switch field {
		case "apiVersion", "kind":
		case "metadata":
			metadata, _ := v.(map[string]any)
			for field := range metadata {
				if field != "name" && field != "namespace" {
					return false
				}
			}
		default:
			return false
		}
	}
	return true
}

// covered reports whether every recorded path exists in value.
func covered(fields map[string]any, value any, kubernetes bool) bool {
	for key, below := range fields {
		if key == "." {
			continue
		}
		next, ok := step(key, value, kubernetes)
		if !ok {
			return false
		}
		if deeper, _ := below.(map[string]any); !covered(deeper, next, kubernetes) {
			return false
		}
	}
	return true
}

// step follows one element of a recorded path. f:name is a field of a map, k:{...} is the list
// element with these keys, and v:... is an element of a set.
func step(key string, value any, kubernetes bool) (any, bool) {
	kind, rest, _ := strings.Cut(key, ":")
	switch kind {
	case "f":
		m, _ := value.(map[string]any)
		v, ok := m[rest]
		return v, ok
	case "k":
		var keys map[string]any
		if json.Unmarshal([]byte(rest), &keys) != nil {
			return nil, false
		}
		return element(value, keys, kubernetes)
	case "v":
		var v any
		list, _ := value.([]any)
		if json.Unmarshal([]byte(rest), &v) != nil {
			return nil, false
		}
		return nil, slices.ContainsFunc(list, func(e any) bool { return equal(e, v) })
	}
	return nil, false
}

// element returns the list element with all these keys. If a key has its default value and is
// not set, the element is not found, and a dry run is needed. The only exception is the
// protocol of a port in built-in kinds, because this is very common.
func element(value any, keys map[string]any, kubernetes bool) (any, bool) {
	list, _ := value.([]any)
	for _, e := range list {
		m, ok := e.(map[string]any)
		if !ok {
			continue
		}
		all := true
		for k, v := range keys {
			defaulted := kubernetes && k == "protocol" && v == "TCP" && m[k] == nil
			all = all && (defaulted || equal(m[k], v))
		}
		if all {
			return m, true
		}
	}
	return nil, false
}
