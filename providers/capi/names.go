package capi

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// OwnNames returns an InputError if the manifests of a drill have names or fixed addresses by which
// a provider would use, and later delete, resources of the live cluster. Names that contain that of
// the drill's cluster are allowed. It reads only the manifests, so it works while the live cluster is
// down.
func (m *Manifests) OwnNames() error {
	for _, src := range m.Sources() {
		if !inClusterAPI(src.Object.GroupVersionKind().Group) {
			continue
		}
		spec := src.Object.Object["spec"]
		if where, group := m.within("spec", spec); where != "" {
			return fault(src, "%s is in resource group %s of the live cluster, which a drill must not use; refer to the resource by its name",
				where, group)
		}
		if where, object := m.fixed("spec", spec); where != "" {
			return fault(src, "%s creates %s, which the provider would share with the live cluster and delete after the drill; "+
				"use {{ .builtin.cluster.name }} in its name", where, object)
		}
	}
	return overlap(claimsOf(m.Sources(), m.Name), claimsOf(m.live, m.Name), "the live cluster")
}

// find returns the first match below a value. A map with name and value, such as a variable of a
// ClusterClass, counts as a field of that name.
func find(path string, in any, match func(path, key string, value any) (where, what string)) (where, what string) {
	look := func(path, key string, value any) bool {
		if where, what = match(path, key, value); where == "" {
			where, what = find(path, value, match)
		}
		return where != ""
	}
	switch v := in.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if look(below(path, key), key, v[key]) {
				return where, what
			}
		}
	case []any:
		for i, each := range v {
			at, key := path+"["+strconv.Itoa(i)+"]", ""
			if pair, ok := each.(map[string]any); ok && text(pair["name"]) != "" && pair["value"] != nil {
				key, each = text(pair["name"]), pair["value"]
				at = path + "[" + key + "]"
			}
			if look(at, key, each) {
				return where, what
			}
		}
	}
	return "", ""
}

// within returns the first resource ID in a resource group of the live cluster, and its path.
func (m *Manifests) within(path string, in any) (where, group string) {
	return find(path, in, func(path, _ string, value any) (string, string) {
		for _, group := range m.groups {
			if strings.Contains(strings.ToLower(text(value)), "/resourcegroups/"+strings.ToLower(group)+"/") {
				return path, group
			}
		}
		return "", ""
	})
}

var (
	action = regexp.MustCompile(`\{\{[^}]*\}\}`)
	// alone matches template lines that have only actions.
	alone = regexp.MustCompile(`(?m)^\s*(\{\{[^}]*\}\}\s*)+$`)
)

// fixed returns the first object with a fixed name in the templates of a ClusterClass. Such a
// template creates the same object for each Cluster.
func (m *Manifests) fixed(path string, in any) (where, object string) {
	return find(path, in, func(path, key string, value any) (string, string) {
		if key != "template" || !strings.Contains(text(value), "apiVersion:") {
			return "", ""
		}
		var made any
		if yaml.Unmarshal([]byte(action.ReplaceAllString(alone.ReplaceAllString(text(value), ""), m.Name)), &made) != nil {
			return "", "" // Cluster API does not create an object from it either
		}
		for _, p := range partsOf("", made) {
			if name, _, _ := unstructured.NestedString(p.object, "metadata", "name"); name != "" && !strings.Contains(name, m.Name) {
				return path, text(p.object["kind"]) + " " + name
			}
		}
		return "", ""
	})
}

func text(v any) string {
	s, _ := v.(string)
	return s
}
