// Package nested reads fields of unstructured objects that may be invalid. A field that is missing
// or has another type reads as empty.
package nested

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Field reads a path in nested maps. It returns nil if the path does not exist.
func Field(m map[string]any, path ...string) any {
	v, _, _ := unstructured.NestedFieldNoCopy(m, path...)
	return v
}

// Map reads a map, without copying it.
func Map(m map[string]any, path ...string) map[string]any {
	v, _ := Field(m, path...).(map[string]any)
	return v
}

// String reads a string.
func String(m map[string]any, path ...string) string {
	s, _ := Field(m, path...).(string)
	return s
}

// Bool reads a boolean.
func Bool(m map[string]any, path ...string) bool {
	b, _ := Field(m, path...).(bool)
	return b
}

// Int reads a number. It returns fallback if there is none.
func Int(m map[string]any, fallback int64, path ...string) int64 {
	switch n := Field(m, path...).(type) {
	case int64:
		return n
	case float64:
		return int64(n)
	}
	return fallback
}

// Maps reads a list of maps and skips other elements.
func Maps(m map[string]any, path ...string) []map[string]any {
	return elements[map[string]any](m, path)
}

// Strings reads a list of strings and skips other elements.
func Strings(m map[string]any, path ...string) []string { return elements[string](m, path) }

func elements[T any](m map[string]any, path []string) []T {
	all, _ := Field(m, path...).([]any)
	out := make([]T, 0, len(all))
	for _, e := range all {
		if v, ok := e.(T); ok {
			out = append(out, v)
		}
	}
	return out
}

// StringMap reads a map of strings and skips other values.
func StringMap(m map[string]any, path ...string) map[string]string {
	raw := Map(m, path...)
	out := make(map[string]string, len(raw))
	for k, v := range raw {
		if text, ok := v.(string); ok {
			out[k] = text
		}
	}
	return out
}

// Decode copies a value into one of another type, by way of JSON.
func Decode(value, into any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return json.Unmarshal(text, into)
}

// ConvertLeaves returns a deep copy of a tree of maps and lists, in which all other values are converted.
func ConvertLeaves(tree any, convert func(any) any) any {
	converted, _ := MapLeaves(tree, func(leaf any) (any, error) { return convert(leaf), nil })
	return converted
}

// MapLeaves returns a copy of a tree of maps and lists in which all other values are replaced.
func MapLeaves(tree any, replace func(any) (any, error)) (_ any, err error) {
	switch node := tree.(type) {
	case map[string]any:
		out := make(map[string]any, len(node))
		for key, child := range node {
			if out[key], err = MapLeaves(child, replace); err != nil {
				return nil, fmt.Errorf("%s: %w", key, err)
			}
		}
		return out, nil
	case []any:
		out := make([]any, len(node))
		for i, child := range node {
			if out[i], err = MapLeaves(child, replace); err != nil {
				return nil, err
			}
		}
		return out, nil
	}
	return replace(tree)
}

// Any reports whether a condition holds for a tree of maps and lists, or for a value at any depth in it.
func Any(tree any, holds func(value any) bool) bool {
	if holds(tree) {
		return true
	}
	switch node := tree.(type) {
	case map[string]any:
		for _, child := range node {
			if Any(child, holds) {
				return true
			}
		}
	case []any:
		return slices.ContainsFunc(node, func(child any) bool { return Any(child, holds) })
	}
	return false
}

// AllMaps returns the maps at any depth of a tree, without copying them. A map comes before those in it.
func AllMaps(tree any) (all []map[string]any) {
	Any(tree, func(value any) bool {
		if m, ok := value.(map[string]any); ok {
			all = append(all, m)
		}
		return false
	})
	return all
}

// ConvertIntegers returns a deep copy with another type of integers.
func ConvertIntegers[From, To int | int64](v any) any {
	return ConvertLeaves(v, func(leaf any) any {
		if n, ok := leaf.(From); ok {
			return To(n)
		}
		return leaf
	})
}

// Condition is a status condition in the standard format of Kubernetes. It is empty if an object does not have it.
type Condition struct {
	Status, Reason, Message string
}

// ConditionIn returns the condition of a type in a status, or in a part of it that has its own conditions.
func ConditionIn(status map[string]any, kind string) Condition {
	for _, c := range Maps(status, "conditions") {
		if c["type"] == kind {
			return Condition{Status: String(c, "status"), Reason: String(c, "reason"), Message: String(c, "message")}
		}
	}
	return Condition{}
}

// Why returns the reason and the message.
//
// Foreign text: some controllers repeat the reason in the message of a condition.
func (c Condition) Why() string {
	switch {
	case c.Message == "":
		return c.Reason
	case c.Reason == "" || strings.Contains(c.Message, c.Reason):
		return c.Message
	}
	return c.Reason + ": " + c.Message
}
