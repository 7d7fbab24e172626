package render

import (
	"bytes"
	"path"

	"go.yaml.in/yaml/v3"
	sigsyaml "sigs.k8s.io/yaml"
)

// ksops replaces generators of KSOPS by their files, which are decrypted after the build like all
// encrypted objects. The result is the same as that of the ksops program, which is not run.
func (k *kustomization) ksops(dir string) {
	list := field(k.root, "generators")
	if list == nil || list.Kind != yaml.SequenceNode || k.r.options.Decrypt == nil || k.r.flux != nil {
		return
	}
	var others, files []*yaml.Node
	for _, n := range list.Content {
		names := k.sealedFiles(dir, resolved(n).Value)
		for _, name := range names {
			files = append(files, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: name, Line: n.Line})
		}
		if len(names) == 0 {
			others = append(others, n)
		}
	}
	if len(files) == 0 {
		return
	}
	list.Content = others
	if len(others) == 0 {
		k.without("generators")
	}
	resources := k.value("resources", yaml.SequenceNode)
	resources.Style = 0
	resources.Content = append(resources.Content, files...)
}

// sealedFiles returns the files that a KSOPS generator decrypts. It returns none for other
// generators, for those that create Secrets from other files, and for names with a hash.
func (k *kustomization) sealedFiles(dir, entry string) []string {
	text := []byte(entry)
	if !inline(entry) {
		var err error
		if text, err = k.r.read(path.Join(dir, entry)); err != nil {
			return nil // reported when the entry is checked
		}
	}
	var generator struct {
		APIVersion string   `json:"apiVersion"`
		Kind       string   `json:"kind"`
		Files      []string `json:"files"`
		SecretFrom []any    `json:"secretFrom"`
	}
	if !bytes.Contains(text, []byte("ksops")) || sigsyaml.Unmarshal(text, &generator) != nil ||
		generator.APIVersion != "viaduct.ai/v1" || generator.Kind != "ksops" || len(generator.SecretFrom) > 0 {
		return nil
	}
	for _, name := range generator.Files {
		content, err := k.r.read(path.Join(dir, name))
		if err == nil && bytes.Contains(content, []byte("kustomize.config.k8s.io/")) {
			return nil
		}
	}
	return generator.Files
}
