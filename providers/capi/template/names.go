package template

import (
	"cmp"
	"iter"
	"regexp"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// OwnNames returns an InputError if the manifests of a drill have names or fixed addresses by which
// a provider would use, and later delete, resources of the live cluster. Names that contain that of
// the drill's cluster are allowed. It reads only the manifests, so it works while the live cluster is
// down.
func (m *Manifests) OwnNames() error {
	for _, src := range m.Sources() {
		if !InClusterAPI(src.Object.GroupVersionKind().Group) {
			continue
		}
		if err := cmp.Or(m.checkResourceGroups(src), m.checkTemplateNames(src)); err != nil {
			return err
		}
	}
	return overlap(claimsOf(m.Sources(), m.Name), claimsOf(m.live, m.Name), "the live cluster")
}

// node is a value at any depth of an object. Most elements of a list have no key.
type node struct {
	path, key string
	value     any
}

// walk yields all values below root, parents first and keys in order. In a list, a map with name and
// value, such as a variable of a ClusterClass, counts as a field of that name.
func walk(path string, root any) iter.Seq[node] {
	return func(yield func(node) bool) { node{path: path, value: root}.descend(yield) }
}

func (n node) descend(yield func(node) bool) bool {
	switch v := n.value.(type) {
	case map[string]any:
		for key, field := range sortedmap.All(v) {
			child := node{below(n.path, key), key, field}
			if !yield(child) || !child.descend(yield) {
				return false
			}
		}
	case []any:
		for i, each := range v {
			child := node{n.path + "[" + strconv.Itoa(i) + "]", "", each}
			pair, _ := each.(map[string]any)
			if name := text(pair["name"]); name != "" && pair["value"] != nil {
				child = node{n.path + "[" + name + "]", name, pair["value"]}
			}
			if !yield(child) || !child.descend(yield) {
				return false
			}
		}
	}
	return true
}

// checkResourceGroups returns an InputError for the first resource ID in a resource group of the live cluster.
func (m *Manifests) checkResourceGroups(src Source) error {
	for n := range walk("spec", src.Object.Object["spec"]) {
		for _, group := range m.groups {
			if strings.Contains(strings.ToLower(text(n.value)), "/resourcegroups/"+strings.ToLower(group)+"/") {
				return src.Errorf("%s is in resource group %s of the live cluster, which a drill must not use; refer to the resource by its name",
					n.path, group)
			}
		}
	}
	return nil
}

var (
	action = regexp.MustCompile(`\{\{[^}]*\}\}`)
	// alone matches template lines that have only actions.
	alone = regexp.MustCompile(`(?m)^\s*(\{\{[^}]*\}\}\s*)+$`)
)

// checkTemplateNames returns an InputError for the first object with a fixed name in the templates of a
// ClusterClass. Such a template creates the same object for each Cluster.
func (m *Manifests) checkTemplateNames(src Source) error {
	for n := range walk("spec", src.Object.Object["spec"]) {
		if n.key != "template" || !strings.Contains(text(n.value), "apiVersion:") {
			continue
		}
		var made any
		if yaml.Unmarshal([]byte(action.ReplaceAllString(alone.ReplaceAllString(text(n.value), ""), m.Name)), &made) != nil {
			continue // Cluster API does not create an object from it either
		}
		for _, p := range partsOf("", made) {
			if name := nested.String(p.object, "metadata", "name"); name != "" && !strings.Contains(name, m.Name) {
				return src.Errorf("%s creates %s %s, which the provider would share with the live cluster and delete after the drill; "+
					"use {{ .builtin.cluster.name }} in its name", n.path, p.object["kind"], name)
			}
		}
	}
	return nil
}

func text(v any) string {
	s, _ := v.(string)
	return s
}

// part is an object with its own apiVersion, kind and metadata, and the field that contains it. The
// field is empty for a top-level object. Providers apply embedded objects with their own rights.
type part struct {
	path   string
	object map[string]any
}

// partsOf lists the objects in a value at any depth, starting with the value itself.
func partsOf(path string, in any) []part {
	var out []part
	switch v := in.(type) {
	case map[string]any:
		if _, described := v["metadata"].(map[string]any); described && text(v["apiVersion"]) != "" && text(v["kind"]) != "" {
			out = append(out, part{path, v})
		}
		for key, field := range sortedmap.All(v) {
			out = append(out, partsOf(below(path, key), field)...)
		}
	case []any:
		for i, each := range v {
			out = append(out, partsOf(path+"["+strconv.Itoa(i)+"]", each)...)
		}
	}
	return out
}

func below(path, key string) string {
	if path == "" {
		return key
	}
	return path + "." + key
}
