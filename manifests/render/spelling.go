package render

import (
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// surveyed are the keys of a kustomization that lead to files or programs.
var surveyed = strings.Fields(`resources bases components generators transformers validators crds configurations patchesStrategicMerge
	patches patchesJson6902 replacements openapi configMapGenerator secretGenerator helmCharts
		helmChartInflationGenerator path files envs env`)

// plainlyWritten makes sure that the survey sees each file that kustomize reads. The survey needs
// the fields under their exact names.
func (k *kustomization) plainlyWritten() {
	for i := 0; i < len(k.root.Content); i += 2 {
		key := k.root.Content[i]
		if name := exactName(key.Value); name != "" && key.Kind == yaml.ScalarNode && field(k.root, name) == nil {
			key.Value, k.changed = name, true
		}
	}
	if name := overlookedKey(k.root); name != "" {
		k.fault(k.at(k.root, name), "must be written once, and not through an anchor")
	}
	for _, name := range []string{"patches", "patchesJson6902", "replacements", "openapi", "configMapGenerator", "secretGenerator"} {
		value := field(k.root, name)
		if value == nil {
			continue
		}
		for _, entry := range append([]*yaml.Node{value}, value.Content...) {
			if overlookedKey(resolved(entry)) == "" {
				continue
			}
			if err := remoteInside(k.file, k.doc, resolved(entry), ""); err != nil {
				k.faults = append(k.faults, err)
			}
		}
	}
}

// overlookedKey returns a surveyed key that a mapping has, but that field does not find; "" if there is none.
func overlookedKey(n *yaml.Node) string {
	var decoded map[string]yaml.Node
	if n.Kind == yaml.MappingNode {
		_ = n.Decode(&decoded) // kustomize reports invalid mappings
	}
	for _, key := range slices.Sorted(maps.Keys(decoded)) {
		if name := exactName(key); name != "" && (name != key || field(n, key) == nil) {
			return name
		}
	}
	return ""
}

func exactName(key string) string {
	if at := slices.IndexFunc(surveyed, func(name string) bool { return strings.EqualFold(name, key) }); at >= 0 {
		return surveyed[at]
	}
	return ""
}
