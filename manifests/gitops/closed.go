package gitops

import (
	"bytes"
	"encoding/json"
	"strings"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/render"
)

// Closed is a decrypter that decrypts nothing. The lint rules only need names and keys, which
// SOPS does not encrypt.
type Closed struct {
	// stripped is set when File has removed values. It may be nil.
	stripped *atomic.Bool
}

// Object changes nothing. It omits an object if its kind is encrypted.
func (Closed) Object(u *unstructured.Unstructured) (bool, error) {
	if strings.HasPrefix(u.GetKind(), render.Ciphertext) || strings.HasPrefix(u.GetAPIVersion(), render.Ciphertext) {
		return false, render.ErrFullyEncrypted
	}
	return false, nil
}

// File removes encrypted values from a patch or from the values of a chart, because they would
// be invalid there.
func (c Closed) File(_ string, content []byte) ([]byte, bool, error) {
	var patch map[string]any
	if !bytes.Contains(content, []byte(render.Ciphertext)) || yaml.Unmarshal(content, &patch) != nil || patch["sops"] == nil {
		return content, false, nil
	}
	delete(patch, "sops")
	readable(patch)
	if c.stripped != nil {
		c.stripped.Store(true)
	}
	marshal := yaml.Marshal
	if json.Valid(content) { // such as the file of a pull Secret
		marshal = json.Marshal
	}
	plain, err := marshal(patch)
	return plain, err == nil, err
}

// readable removes encrypted values. It removes a list that contains one completely, because an
// element without the value would be different.
func readable(part map[string]any) {
	for key, value := range part {
		if fields, ok := value.(map[string]any); ok {
			readable(fields)
		} else if nested.Any(value, encrypted) {
			delete(part, key)
		}
	}
}

// encrypted reports whether a value is an encrypted string.
func encrypted(value any) bool {
	s, _ := value.(string)
	return strings.HasPrefix(s, render.Ciphertext)
}
