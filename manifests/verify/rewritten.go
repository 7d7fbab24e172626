package verify

import (
	"maps"
	"slices"
)

// withoutRewritten returns both objects without the empty fields of the spec that only one of them has. The fields that
// except names are never empty. It does not change the arguments.
func withoutRewritten(want, have map[string]any, except []string) (w, h map[string]any) {
	w, h = maps.Clone(want), maps.Clone(have)
	w["spec"] = sharedOrFilled(want["spec"], have["spec"], except)
	h["spec"] = sharedOrFilled(have["spec"], want["spec"], except)
	return w, h
}

// sharedOrFilled returns a copy of value without the empty fields that other lacks.
func sharedOrFilled(value, other any, except []string) any {
	switch value := value.(type) {
	case map[string]any:
		inOther, _ := other.(map[string]any)
		out := make(map[string]any, len(value))
		for key, below := range value {
			if _, shared := inOther[key]; shared || filled(key, below, except) {
				out[key] = sharedOrFilled(below, inOther[key], except)
			}
		}
		return out
	case []any:
		inOther, _ := other.([]any)
		out := slices.Clone(value)
		for i := range min(len(value), len(inOther)) {
			out[i] = sharedOrFilled(value[i], inOther[i], except)
		}
		return out
	}
	return value
}

// filled reports whether a field says something.
func filled(name string, value any, except []string) bool {
	if value != nil && slices.Contains(except, name) {
		return true
	}
	fields, isMap := value.(map[string]any)
	for key, below := range fields {
		if filled(key, below, except) {
			return true
		}
	}
	return !isMap && !empty(value)
}
