package argocd

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests/gitops/releases"
)

// children returns the generators inside a matrix or merge generator.
func children(body map[string]any) ([]map[string]any, error) {
	list, _ := body["generators"].([]any)
	if len(list) < 2 {
		return nil, errors.New("needs two generators")
	}
	all := make([]map[string]any, 0, len(list))
	for i, entry := range list {
		g, ok := entry.(map[string]any)
		if !ok {
			return nil, fmt.Errorf("generators[%d] must be a mapping", i)
		}
		all = append(all, g)
	}
	return all, nil
}

// matrix combines each parameter set of the first generator with each set of the second. The second
// generator may use the parameters of the first.
func (s *set) matrix(body map[string]any, depth int) ([]params, error) {
	generators, err := children(body)
	if err != nil {
		return nil, fmt.Errorf("matrix: %w", err)
	}
	if len(generators) > 2 {
		return nil, errors.New("matrix: has more than two generators; nest another matrix")
	}
	first, err := s.generate(generators[0], depth)
	if err != nil {
		return nil, fmt.Errorf("matrix.generators[0]: %w", err)
	}
	var all []params
	for _, a := range first {
		second, err := s.second(generators[1], a, depth)
		if err != nil {
			return nil, fmt.Errorf("matrix.generators[1]: %w", err)
		}
		if err := s.checkCount(len(all) + len(second)); err != nil {
			return nil, err
		}
		for _, b := range second {
			both, err := s.combined(a, b)
			if err != nil {
				return nil, fmt.Errorf("matrix: %w", err)
			}
			all = append(all, both)
		}
	}
	return all, nil
}

// second expands the second generator of a matrix for one parameter set of the first.
func (s *set) second(g map[string]any, given params, depth int) ([]params, error) {
	if len(given) == 0 {
		return s.generate(g, depth)
	}
	with, err := s.interpolated(g, given)
	if err != nil {
		return nil, err
	}
	with["selector"] = g["selector"] // Argo CD reads it before it fills in parameters
	return s.generate(with, depth)
}

// interpolated fills parameters into a copy of a generator and of those inside it.
func (s *set) interpolated(g map[string]any, given params) (map[string]any, error) {
	kind, body, err := generatorOf(g)
	if err != nil {
		return nil, err
	}
	rest := maps.Clone(body)
	rest["template"], rest["values"], rest["generators"] = nil, nil, nil
	tree, err := s.templates.tree(params{kind: rest, "selector": g["selector"]}, given)
	if err != nil {
		return nil, err
	}
	out, values := asParams(tree), maps.Clone(asParams(body["values"]))
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if values[key], err = s.outerValue(values[key], given); err != nil {
			return nil, fmt.Errorf("%s: values.%s: %w", kind, cut(key), err)
		}
	}
	inner, _ := body["generators"].([]any)
	inner = slices.Clone(inner)
	for i := range inner {
		if inner[i], err = s.interpolated(asParams(inner[i]), given); err != nil {
			return nil, fmt.Errorf("%s.generators[%d]: %w", kind, i, err)
		}
	}
	if body = asParams(out[kind]); body != nil {
		body["values"], body["generators"] = values, inner
	}
	return out, nil
}

// outerValue fills the parameters of a matrix's first generator into a value of the second.
func (s *set) outerValue(value any, given params) (any, error) {
	switch text, ok := value.(string); {
	case ok && s.settings.Release.Has(releases.ArgoOuterValues):
		return s.templates.ifKnown(text, given)
	case ok && !s.settings.Release.Has(releases.ArgoOwnValues):
		return s.templates.text(text, given)
	}
	return value, nil
}

// combined returns the union of both sets. With Go templates the values of the first set win.
// Otherwise different values for the same parameter are an error.
func (s *set) combined(a, b params) (params, error) {
	both := make(params, len(a)+len(b))
	if s.definition.Spec.GoTemplate {
		maps.Copy(both, b)
		override(both, a)
		return both, nil
	}
	for _, side := range []params{a, b} {
		for key, value := range side {
			if old, ok := both[key]; ok && old != fmt.Sprint(value) {
				return nil, fmt.Errorf("both generators set parameter %q, but to different values: rename one, for example with pathParamPrefix", key)
			}
			both[key] = fmt.Sprint(value)
		}
	}
	return both, nil
}

// merge adds the parameters of the later generators to the sets of the first generator with the
// same keys.
func (s *set) merge(body map[string]any, depth int) ([]params, error) {
	generators, err := children(body)
	if err != nil {
		return nil, fmt.Errorf("merge: %w", err)
	}
	var keys []string
	for _, key := range nested.Strings(body, "mergeKeys") {
		if !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	if len(keys) == 0 {
		return nil, errors.New("merge: mergeKeys is missing")
	}
	var base []params
	var byKey map[string]params
	for i, g := range generators {
		all, err := s.generate(g, depth)
		if err != nil {
			return nil, fmt.Errorf("merge.generators[%d]: %w", i, err)
		}
		own := keyed(all, keys)
		if len(own) < len(all) {
			return nil, fmt.Errorf("merge.generators[%d]: two parameter sets have the same %s: use keys that are unique and not nested",
				i, strings.Join(keys, ", "))
		}
		if i == 0 {
			base, byKey = all, own
			continue
		}
		for key, values := range sortedmap.All(own) {
			s.override(byKey[key], values)
		}
	}
	return base, nil
}

func (s *set) override(base, over params) {
	switch {
	case base == nil:
	case s.definition.Spec.GoTemplate:
		override(base, over)
	default:
		maps.Copy(base, over)
	}
}

// keyed returns parameter sets by the values of their merge keys. As in Argo CD, a key with dots
// does not refer to a nested value.
func keyed(all []params, keys []string) map[string]params {
	byKey := map[string]params{}
	for _, p := range all {
		values := make([]any, len(keys))
		for i, key := range keys {
			values[i] = p[key]
		}
		text, _ := json.Marshal(values) // parameters come from JSON
		byKey[string(text)] = p
	}
	return byKey
}
