package opener

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"path"
	"strings"

	upstream "github.com/getsops/sops/v3"
	"github.com/getsops/sops/v3/config"
	"github.com/getsops/sops/v3/stores/dotenv"
	"github.com/getsops/sops/v3/stores/ini"
	jsonstore "github.com/getsops/sops/v3/stores/json"
	yamlstore "github.com/getsops/sops/v3/stores/yaml"
	"go.yaml.in/yaml/v3"

	"github.com/refloat-dev/refloat/manifests/render/sops"
)

func storeOf(f sops.Format) upstream.Store {
	switch f {
	case sops.Dotenv:
		return dotenv.NewStore(&config.DotenvStoreConfig{})
	case sops.INI:
		return ini.NewStore(&config.INIStoreConfig{})
	case sops.JSON:
		return jsonstore.NewStore(&config.JSONStoreConfig{Indent: -1}) // tabs, as Flux and sops write; the hash in a generated name depends on it
	case sops.YAML:
		return yamlstore.NewStore(&config.YAMLStoreConfig{})
	case sops.Binary:
	}
	return jsonstore.NewBinaryStore(&config.JSONBinaryStoreConfig{})
}

// file decrypts a file and checks its message authentication code.
func (o *opener) file(f sops.Format, name string, content []byte) ([]byte, error) {
	if err := shallow(f, content); err != nil {
		return nil, err
	}
	tree, err := storeOf(f).LoadEncryptedFile(content)
	if err != nil {
		return nil, sops.Damaged("it cannot be read")
	}
	if err := o.open(&tree, true); err != nil {
		return nil, err
	}
	// Registry credentials are always JSON.
	if f == sops.YAML && path.Base(name) == ".dockerconfigjson" {
		f = sops.JSON
	}
	plain, err := storeOf(f).EmitPlainFile(tree.Branches)
	if err != nil {
		return nil, sops.Damaged("its content cannot be converted back to its format")
	}
	return plain, nil
}

// shallow rejects content that would expand or recurse when it is loaded.
func shallow(f sops.Format, content []byte) error {
	switch f {
	case sops.YAML:
		return shallowYAML(content)
	case sops.JSON, sops.Binary:
		return shallowJSON(content)
	}
	return nil
}

// shallowYAML parses the structure without expanding aliases. SOPS writes no aliases.
func shallowYAML(content []byte) error {
	d := yaml.NewDecoder(bytes.NewReader(content))
	values := 0
	for {
		var doc yaml.Node
		switch err := d.Decode(&doc); {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return sops.Damaged("it is not valid YAML")
		}
		if err := shallowNode(&doc, 0, &values); err != nil {
			return err
		}
	}
}

func shallowNode(n *yaml.Node, depth int, values *int) error {
	*values++
	switch {
	case n.Kind == yaml.AliasNode:
		return sops.Damaged("it contains a YAML alias, which SOPS does not write")
	case depth > maxDepth:
		return sops.TooLarge("nested deeper than %d levels", maxDepth)
	case *values > 4*maxValues:
		return sops.TooLarge("has too many values")
	}
	for _, child := range n.Content {
		if err := shallowNode(child, depth+1, values); err != nil {
			return err
		}
	}
	return nil
}

func shallowJSON(content []byte) error {
	d := json.NewDecoder(strings.NewReader(string(content)))
	for depth := 0; ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return sops.Damaged("it is not valid JSON")
		}
		switch token {
		case json.Delim('{'), json.Delim('['):
			if depth++; depth > maxDepth {
				return sops.TooLarge("nested deeper than %d levels", maxDepth)
			}
		case json.Delim('}'), json.Delim(']'):
			depth--
		}
	}
}
