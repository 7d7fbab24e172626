package verify

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/jq"
)

// pruner removes the fields that rules of the repository ignore. It removes them from both
// objects, so that the other list elements keep their positions.
type pruner struct {
	rules []manifests.IgnoredFields
	// record contains the managedFields of the live object.
	record []metav1.ManagedFieldsEntry
	jq     *jq.Cache
	used   uses
}

// prune returns changed copies, or the arguments if there are no rules.
func (p *pruner) prune(ctx context.Context, want, have map[string]any) (map[string]any, map[string]any, error) {
	if len(p.rules) == 0 {
		return want, have, nil
	}
	want, have = plain(want), plain(have)
	for _, rule := range p.rules {
		for _, pointer := range rule.Pointers {
			if err := p.pointer(rule.From, pointer, want, have); err != nil {
				return nil, nil, err
			}
		}
		for _, expression := range rule.JQ {
			if err := p.expression(ctx, rule.From, expression, want, have); err != nil {
				return nil, nil, err
			}
		}
		for _, m := range p.record {
			if slices.Contains(rule.Managers, m.Manager) {
				if fields, ok := fieldsOf(m); ok {
					p.owned(rule.From, nil, fields, want, have)
				}
			}
		}
	}
	return want, have, nil
}

// plain returns a deep copy in which all integers are int64, as in a decoded object.
func plain(object map[string]any) map[string]any {
	out, _ := nested.ConvertIntegers[int, int64](object).(map[string]any)
	return out
}

// kept reports whether a field must not be removed, because every object needs it.
func kept(path []string) bool {
	return len(path) == 1 && (path[0] == "apiVersion" || path[0] == "kind" || path[0] == "metadata")
}

// pointer removes the field that a JSON pointer selects.
func (p *pruner) pointer(from, pointer string, want, have map[string]any) error {
	if pointer == "" { // the whole object
		p.whole(from, want, have)
		return nil
	}
	if !strings.HasPrefix(pointer, "/") {
		return fmt.Errorf("%s: %q is not a JSON pointer; it must start with a slash", from, pointer)
	}
	path := strings.Split(pointer[1:], "/")
	for i := range path {
		path[i] = strings.ReplaceAll(strings.ReplaceAll(path[i], "~1", "/"), "~0", "~")
	}
	if kept(path) {
		return fmt.Errorf("%s: %q cannot be ignored as a whole; use a field below it", from, pointer)
	}
	p.both(from, indexed(path), path, want, have)
	return nil
}

func (p *pruner) whole(from string, want, have map[string]any) {
	if diff(want, have, always) != nil {
		p.used.add(from, []string{"everything"})
	}
	for _, object := range []map[string]any{want, have} {
		for field := range object {
			if field != "apiVersion" && field != "kind" {
				delete(object, field)
			}
		}
	}
}

// both removes a path from both sides. If the values differ, it records the use of the rule.
// label is the full path, because want and have can be parts of an object.
func (p *pruner) both(from string, label, path []string, want, have map[string]any) {
	_, w, inWant := without(want, path)
	_, h, inHave := without(have, path)
	if inWant != inHave || inWant && !reflect.DeepEqual(w, h) {
		p.used.add(from, label)
	}
}

// without removes the value at a path, in which numbers are list indexes, and returns it as taken. A map is changed in
// place. Removing an element creates a new list, so it also returns what is left.
func without(value any, path []string) (left, taken any, ok bool) {
	switch v := value.(type) {
	case map[string]any:
		field, found := v[path[0]]
		if !found || len(path) == 1 {
			delete(v, path[0])
			return v, field, found
		}
		v[path[0]], taken, ok = without(field, path[1:])
	case []any:
		i, err := strconv.Atoi(path[0])
		if err != nil || i < 0 || i >= len(v) {
			return v, nil, false
		}
		if len(path) == 1 {
			taken = v[i]
			return slices.Delete(v, i, i+1), taken, true
		}
		v[i], taken, ok = without(v[i], path[1:])
	}
	return value, taken, ok
}

// indexed converts the path of a JSON pointer to the notation of this package.
func indexed(path []string) []string {
	out := make([]string, len(path))
	for i, p := range path {
		if out[i] = p; i > 0 && p != "" && strings.Trim(p, "0123456789") == "" {
			out[i] = "[" + p + "]"
		}
	}
	return out
}

// expression removes the paths that a jq expression selects. They can differ between the two
// objects.
func (p *pruner) expression(ctx context.Context, from, expression string, want, have map[string]any) error {
	var selected [2][][]string
	for i, object := range []map[string]any{want, have} {
		paths, err := p.jq.Paths(ctx, expression, object)
		if err != nil {
			return fmt.Errorf("%s: jq expression %q: %w", from, clipped(expression), err)
		}
		selected[i] = paths
	}
	var taken [2][]any
	for i, object := range []map[string]any{want, have} {
		// Start with the last path, so that the positions of the others do not change.
		for _, path := range slices.Backward(selected[i]) {
			if kept(path) || len(path) == 0 {
				return fmt.Errorf("%s: jq expression %q selects a field that every object needs", from, clipped(expression))
			}
			if _, value, ok := without(object, path); ok {
				taken[i] = append(taken[i], value)
			}
		}
	}
	if !reflect.DeepEqual(taken[0], taken[1]) {
		for _, path := range append(selected[1], selected[0]...) {
			p.used.add(from, indexed(path))
		}
	}
	return nil
}

func clipped(s string) string { return strings.ToValidUTF8(s[:min(len(s), maxValue)], "") }

// owned removes the fields that a manager owns. In lists, it removes the fields of the recorded
// elements, and elements that only the manager set.
func (p *pruner) owned(from string, path []string, fields map[string]any, want, have map[string]any) {
	for key, below := range fields {
		name, isField := strings.CutPrefix(key, "f:")
		deeper, _ := below.(map[string]any)
		at := append(slices.Clone(path), name)
		if !isField || kept(at) && len(deeper) == 0 || len(at) == 1 && name == "status" {
			continue
		}
		if len(deeper) == 0 {
			p.both(from, at, []string{name}, want, have)
			continue
		}
		// A nested field is removed too if nothing is left in it.
		left := -1
		switch h := have[name].(type) {
		case map[string]any:
			w := nested.Map(want, name)
			if w == nil {
				w = map[string]any{}
			}
			p.owned(from, at, deeper, w, h)
			if deeper["."] != nil {
				left = len(h)
			}
		case []any:
			w, _ := want[name].([]any)
			h = p.elements(from, at, deeper, w, h)
			have[name], left = h, len(h)
		}
		if left == 0 && want[name] == nil {
			delete(have, name)
		}
	}
}

func (p *pruner) elements(from string, path []string, fields map[string]any, want, have []any) []any {
	for key, below := range fields {
		deeper, _ := below.(map[string]any)
		i := slices.IndexFunc(have, func(e any) bool { return names(key, e, -1) })
		if i < 0 {
			continue
		}
		at := atIndex(path, i)
		j := slices.IndexFunc(want, func(e any) bool { return names(key, e, -1) })
		if j < 0 {
			p.used.add(from, at)
			have = slices.Delete(have, i, i+1)
			continue
		}
		h, isMap := have[i].(map[string]any)
		w, alike := want[j].(map[string]any)
		if isMap && alike {
			p.owned(from, at, withoutKeys(deeper, key), w, h)
		}
	}
	return have
}

// withoutKeys skips the fields that identify a list element.
func withoutKeys(fields map[string]any, key string) map[string]any {
	var keys map[string]any
	_, rest, _ := strings.Cut(key, ":")
	if json.Unmarshal([]byte(rest), &keys) != nil {
		return fields
	}
	out := map[string]any{}
	for field, below := range fields {
		if _, isKey := keys[strings.TrimPrefix(field, "f:")]; !isKey {
			out[field] = below
		}
	}
	return out
}
