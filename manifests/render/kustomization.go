package render

import (
	"encoding/json"
	"slices"

	"go.yaml.in/yaml/v3"
)

// kustomization is one parsed kustomization file, with the edits that prepare it for the build.
type kustomization struct {
	*faultList
	r       *renderer
	file    string
	doc     document
	root    *yaml.Node
	changed bool // root differs from the text
}

func (k *kustomization) at(n *yaml.Node, field string) place {
	return place{file: k.file, line: k.doc.at(n), field: field}
}

// value returns the node of a field. If the field is missing or null, it creates a node of the
// given kind.
func (k *kustomization) value(name string, kind yaml.Kind) *yaml.Node {
	k.changed = true
	root := k.root
	for key, value := range pairs(root) {
		if key.Value != name {
			continue
		}
		n := resolved(value)
		if n.Tag == "!!null" && kind != yaml.ScalarNode {
			*n = yaml.Node{Kind: kind, Line: n.Line}
		}
		if n.Kind != kind {
			k.fault(k.at(n, name), "has the wrong type")
			return &yaml.Node{Kind: kind}
		}
		return n
	}
	n := &yaml.Node{Kind: kind}
	root.Content = append(root.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: name}, n)
	return n
}

func (k *kustomization) text(name, value string) {
	if value != "" {
		n := k.value(name, yaml.ScalarNode)
		n.Value, n.Tag, n.Style = value, "!!str", yaml.DoubleQuotedStyle
	}
}

func (k *kustomization) add(name string, v any) {
	list := k.value(name, yaml.SequenceNode)
	list.Style = 0
	list.Content = append(list.Content, k.node(v))
}

// node converts a value to YAML through JSON, because kustomize uses the JSON field names.
func (k *kustomization) node(v any) *yaml.Node {
	var doc yaml.Node
	text, err := json.Marshal(v)
	if err == nil {
		err = yaml.Unmarshal(text, &doc)
	}
	if err != nil || len(doc.Content) != 1 {
		k.fault(place{file: k.file}, "cannot be changed as Flux or Argo CD requires: %v", err)
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!null"}
	}
	unplaced(doc.Content[0])
	return doc.Content[0]
}

// unplaced removes the position and the flow style that a node has from its own text.
func unplaced(n *yaml.Node) {
	n.Line, n.Column = 0, 0
	if n.Kind != yaml.ScalarNode {
		n.Style = 0
	}
	for _, child := range n.Content {
		unplaced(child)
	}
}

// without removes fields from a kustomization.
func (k *kustomization) without(names ...string) {
	var kept []*yaml.Node
	for key, value := range pairs(k.root) {
		if !slices.Contains(names, key.Value) {
			kept = append(kept, key, value)
		}
	}
	k.root.Content = kept
}

// onlyResources rejects configurations that are built with patches, because the files that
// kustomize would then load are not known in advance.
func (k *kustomization) onlyResources() {
	for key := range pairs(k.root) {
		switch name := key.Value; name {
		case "apiVersion", "kind", "metadata", "resources":
		default:
			k.fault(k.at(key, name), "is not supported in a kustomization that configures generators, "+
				"transformers or validators: list plain files")
		}
	}
}
