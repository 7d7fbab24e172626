package render

import (
	"encoding/json"
	"io/fs"
	"path"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/types"
)

// Changes are changes that a tool makes to the kustomization of a directory before the build, like
// "kustomize edit". The zero value changes nothing.
type Changes struct {
	// Namespace, NamePrefix and NameSuffix replace the values in the kustomization.
	Namespace, NamePrefix, NameSuffix string
	// Images change the entry with the same name, or are added. Kustomization reads them only if Flux is set.
	Images []types.Image
	// Patches and Components are added after those of the kustomization.
	Patches    []types.Patch
	Components []string
	// IgnoreMissingComponents skips components whose directory does not exist.
	IgnoreMissingComponents bool
	// BuildMetadata replaces the options of the kustomization, for example originAnnotations, if Flux is set.
	BuildMetadata []string
	// Flux is set if Flux makes the changes.
	Flux *Flux
}

// change edits the kustomization of the rendered directory. Existing fields keep their line
// numbers.
func (s *survey) change(k *kustomization, dir string) {
	c := s.r.changes
	e := &edit{s: s, k: k}
	e.text("namespace", c.Namespace)
	e.text("namePrefix", c.NamePrefix)
	e.text("nameSuffix", c.NameSuffix)
	for _, p := range c.Patches {
		e.add("patches", p)
	}
	for _, component := range c.Components {
		if !c.IgnoreMissingComponents || s.isDirectory(path.Join(dir, component)) {
			e.add("components", component)
		}
	}
}

func (s *survey) isDirectory(name string) bool {
	if !fs.ValidPath(name) {
		return true // paths outside the repository are reported when the entry is checked
	}
	info, err := fs.Stat(s.r.files, name)
	return err == nil && info.IsDir()
}

// edit changes the nodes of one kustomization.
type edit struct {
	s *survey
	k *kustomization
}

// value returns the node of a field. If the field is missing or null, it creates a node of the
// given kind.
func (e *edit) value(name string, kind yaml.Kind) *yaml.Node {
	e.k.changed = true
	root := e.k.root
	for i := 0; i+1 < len(root.Content); i += 2 {
		if root.Content[i].Value != name {
			continue
		}
		n := resolved(root.Content[i+1])
		if n.Tag == "!!null" && kind != yaml.ScalarNode {
			*n = yaml.Node{Kind: kind, Line: n.Line}
		}
		if n.Kind != kind {
			e.s.fault(e.k.at(n, name), "has the wrong type")
			return &yaml.Node{Kind: kind}
		}
		return n
	}
	n := &yaml.Node{Kind: kind}
	root.Content = append(root.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: name}, n)
	return n
}

func (e *edit) text(name, value string) {
	if value != "" {
		n := e.value(name, yaml.ScalarNode)
		n.Value, n.Tag, n.Style = value, "!!str", yaml.DoubleQuotedStyle
	}
}

func (e *edit) add(name string, v any) {
	list := e.value(name, yaml.SequenceNode)
	list.Style = 0
	list.Content = append(list.Content, e.node(v))
}

// node converts a value to YAML through JSON, because kustomize uses the JSON field names.
func (e *edit) node(v any) *yaml.Node {
	var doc yaml.Node
	text, err := json.Marshal(v)
	if err == nil {
		err = yaml.Unmarshal(text, &doc)
	}
	if err != nil || len(doc.Content) != 1 {
		e.s.fault(place{file: e.k.file}, "cannot be changed as Flux or Argo CD requires: %v", err)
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
