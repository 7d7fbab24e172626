package gitops

import (
	"bytes"
	"encoding/base64"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
)

// placeholders replaces encrypted values in mode Sandbox.
type placeholders struct{}

// Object implements render.Decrypter.
func (placeholders) Object(u *unstructured.Unstructured) (bool, error) {
	if strings.HasPrefix(u.GetKind(), render.Ciphertext) || strings.HasPrefix(u.GetName(), render.Ciphertext) {
		return false, render.ErrFullyEncrypted
	}
	if !render.Sealed(u.Object) {
		return false, nil
	}
	fillIn(u.Object)
	return true, nil
}

// File implements render.Decrypter. Files that are not YAML stay as they are, because nothing reads their values.
func (placeholders) File(_ string, content []byte) ([]byte, bool, error) {
	var document map[string]any
	if !bytes.Contains(content, []byte(render.Ciphertext)) || yaml.Unmarshal(content, &document) != nil || !render.Sealed(document) {
		return content, false, nil
	}
	fillIn(document)
	plain, err := yaml.Marshal(document)
	return plain, err == nil, err
}

func fillIn(document map[string]any) {
	delete(document, "sops")
	for field, value := range document {
		document[field] = replaced(field, value, field == "data" && document["kind"] == "Secret")
	}
}

// replaced returns the value of a field with placeholders. They are in base64 if encoded is true.
func replaced(field string, value any, encoded bool) any {
	switch v := value.(type) {
	case map[string]any:
		for key := range v {
			v[key] = replaced(key, v[key], encoded)
		}
	case []any:
		for i := range v {
			v[i] = replaced(field, v[i], encoded)
		}
	case string:
		if strings.HasPrefix(v, render.Ciphertext) {
			return placeholder(field, v, encoded)
		}
	}
	return value
}

func placeholder(field, encrypted string, encoded bool) any {
	text := manifests.Encrypted
	switch {
	case strings.HasSuffix(encrypted, "type:bool]"):
		return false
	case strings.HasSuffix(encrypted, "type:int]"), strings.HasSuffix(encrypted, "type:float]"):
		return int64(1)
	case strings.HasSuffix(field, "json"): // the API server parses pull Secrets
		text = "{}"
	}
	if encoded {
		return base64.StdEncoding.EncodeToString([]byte(text))
	}
	return text
}
