package argocd

import (
	"errors"
	"maps"
	"reflect"

	"k8s.io/apimachinery/pkg/util/strategicpatch"

	"github.com/refloat-dev/refloat/internal/nested"
)

// mergePatch merges as in RFC 7396: null deletes a field, and lists are replaced.
func mergePatch(target map[string]any, patch map[string]any) map[string]any {
	if target == nil {
		target = map[string]any{}
	}
	for key, value := range patch {
		sub, isMap := value.(map[string]any)
		switch {
		case value == nil:
			delete(target, key)
		case isMap:
			target[key] = mergePatch(nested.Map(target, key), sub)
		default:
			target[key] = value
		}
	}
	return target
}

// filled returns a template whose empty fields have the values of another one. It changes neither.
func filled(base, more map[string]any) map[string]any {
	out := map[string]any{}
	maps.Copy(out, more)
	for key, value := range base {
		below, isMap := out[key].(map[string]any)
		own, isOwnMap := value.(map[string]any)
		switch {
		case isOwnMap && key == "valuesObject": // a single value for Argo CD
			out[key] = own
		case isMap && isOwnMap:
			out[key] = filled(own, below)
		case out[key] == nil || !empty(value):
			out[key] = value
		}
	}
	return out
}

// override writes parameters into base, also empty ones. It changes nested maps in place, as Argo CD
// does: the sets that a matrix makes of one element share them, and all see the change.
func override(base, over params) {
	for key, value := range over {
		texts, isTexts := base[key].(map[string]string)
		moreTexts, isMoreTexts := value.(map[string]string)
		switch below, more := asParams(base[key]), asParams(value); {
		case isTexts && isMoreTexts:
			maps.Copy(texts, moreTexts)
		case len(below) > 0 && more != nil:
			override(below, more)
			base[key] = below
		default:
			base[key] = value
		}
	}
}

// asParams returns nil if the value is not a map.
func asParams(value any) params {
	if texts, ok := value.(map[string]string); ok {
		return anyMap(texts)
	}
	p, _ := value.(params)
	return p
}

// patchedField describes a field of an Application to a strategic merge patch.
type patchedField string

// Name implements strategicpatch.LookupPatchMeta.
func (f patchedField) Name() string { return string(f) }

// LookupPatchMetadataForStruct implements strategicpatch.LookupPatchMeta.
func (f patchedField) LookupPatchMetadataForStruct(key string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	var meta strategicpatch.PatchMeta
	if f == "valuesObject" {
		return nil, meta, errPatchedValues
	}
	if key == "finalizers" {
		meta.SetPatchStrategies([]string{"merge"})
	}
	return patchedField(key), meta, nil
}

// LookupPatchMetadataForSlice implements strategicpatch.LookupPatchMeta.
func (f patchedField) LookupPatchMetadataForSlice(key string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	return f.LookupPatchMetadataForStruct(key)
}

var errPatchedValues = errors.New("sets a mapping or list in valuesObject that the template also sets, which Argo CD cannot merge: " +
	"set it in one place")

func empty(value any) bool {
	if value == nil {
		return true
	}
	v := reflect.ValueOf(value)
	switch v.Kind() {
	case reflect.Map, reflect.Slice:
		return v.Len() == 0
	}
	return v.IsZero()
}
