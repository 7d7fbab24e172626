package kinds

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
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
func (p Path) Strings(value any) (all []string) {
	switch v := value.(type) {
	case map[string]any:
		if whole, found := v[string(p)]; found { // the keys of annotations contain dots
			return Path("").Strings(whole)
		}
		field, rest, _ := strings.Cut(string(p), ".")
		return Path(rest).Strings(v[field])
	case []any:
		for _, element := range v {
			all = append(all, p.Strings(element)...)
		}
	case string:
		if p == "" && v != "" {
			return []string{v}
		}
	}
	return all
}

// Template is a text that can contain one path in braces, such as {metadata.name}-app.
type Template string

// All returns the text for each string at the path. Without a path, it returns the text itself.
func (t Template) All(object map[string]any) []string {
	before, field, after := t.split()
	if field == "" {
		return []string{before}
	}
	values := field.Strings(object)
	for i, value := range values {
		values[i] = before + value + after
	}
	return values
}

// Text returns the text with the first string at the path, or with nothing in its place.
func (t Template) Text(object map[string]any) string {
	before, field, after := t.split()
	return before + cmp.Or(field.Strings(object)...) + after
}

func (t Template) split() (before string, field Path, after string) {
	before, rest, _ := strings.Cut(string(t), "{")
	inside, after, _ := strings.Cut(rest, "}")
	return before, Path(inside), after
}

// Creation describes objects of the core API group that a controller creates.
type Creation struct {
	Kind string `json:"kind"`
	// Names are tried in order, until the object has the path of one.
	Names []Template `json:"names"`
	// Namespace is * for all namespaces. The default is that of the object. If the path passes through the
	// same list as that of the names, each name gets the namespace of its element.
	Namespace Template `json:"namespace"`
	// Unordered is true if the apply order must not depend on it, as when only a running pod causes it.
	Unordered bool `json:"unordered"`
}

// IDs returns what is created for an object in a namespace. An ID without a namespace can be in any.
func (c Creation) IDs(object map[string]any, namespace string) (ids []manifests.ID) {
	if namespace = cmp.Or(c.Namespace.Text(object), namespace); namespace == "*" {
		namespace = ""
	}
	namespaces := c.Namespace.All(object)
	for _, template := range c.Names {
		names := template.All(object)
		for i, name := range names {
			if len(names) > 1 && len(namespaces) == len(names) {
				namespace = namespaces[i]
			}
			ids = append(ids, manifests.ID{Kind: c.Kind, Namespace: namespace, Name: name})
		}
		if len(ids) > 0 {
			break
		}
	}
	return ids
}
