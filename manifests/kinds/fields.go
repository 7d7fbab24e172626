package kinds

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Patterns select kinds. Each is KIND.GROUP, and both parts can contain *. So *.velero.io is every kind
// of that API group, and *.*.upbound.io is every kind of the groups that end in .upbound.io. A kind of
// the core group, such as Secret, has no dot.
type Patterns []string

// Match reports whether one of the patterns matches a kind.
func (p Patterns) Match(gk schema.GroupKind) bool {
	return slices.ContainsFunc(p, func(pattern string) bool {
		kind, group, _ := strings.Cut(pattern, ".")
		return glob(group, gk.Group) && glob(kind, gk.Kind)
	})
}

func glob(pattern, name string) bool {
	matches, _ := path.Match(pattern, name) // validate has refused invalid patterns
	return matches
}

// Path is the names of nested fields, with dots between them.
type Path string

// Fields returns the names.
func (p Path) Fields() []string { return strings.Split(string(p), ".") }

// Strings returns the strings at the path that are not empty, from all elements of the lists on the way.
func (p Path) Strings(value any) []string {
	return slices.DeleteFunc(valuesAt[string](p, value), func(s string) bool { return s == "" })
}

// Values is like Strings, but includes empty strings.
func (p Path) Values(value any) []string { return valuesAt[string](p, value) }

// Maps returns the maps at the path, from all elements of the lists on the way.
func (p Path) Maps(value any) []map[string]any { return valuesAt[map[string]any](p, value) }

func valuesAt[T any](p Path, value any) (all []T) {
	if found, isT := value.(T); isT && p == "" {
		return []T{found}
	}
	switch v := value.(type) {
	case map[string]any:
		if whole, found := v[string(p)]; found { // the keys of annotations contain dots
			return valuesAt[T]("", whole)
		}
		field, rest, _ := strings.Cut(string(p), ".")
		return valuesAt[T](Path(rest), v[field])
	case []any:
		for _, element := range v {
			all = append(all, valuesAt[T](p, element)...)
		}
	}
	return all
}

// Template is a text that can contain paths in braces, such as {metadata.name}-app.
type Template string

// All returns the text for each string at the path. Without a path, it returns the text itself.
func (t Template) All(object map[string]any) []string {
	before, field, after := t.split()
	if field == "" {
		return []string{before}
	}
	var texts []string
	for _, value := range field.Strings(object) {
		for _, rest := range Template(after).All(object) {
			texts = append(texts, before+value+rest)
		}
	}
	return texts
}

// Text returns the text with the first string at the path, or with nothing in its place.
func (t Template) Text(object map[string]any) string {
	before, field, after := t.split()
	if field == "" {
		return before
	}
	return before + cmp.Or(field.Strings(object)...) + Template(after).Text(object)
}

func (t Template) split() (before string, field Path, after string) {
	before, rest, _ := strings.Cut(string(t), "{")
	inside, after, _ := strings.Cut(rest, "}")
	return before, Path(inside), after
}
