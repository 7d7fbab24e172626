package manifests

import (
	"encoding/base64"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// EachText visits the strings in an object, in a fixed order. It decodes the data of a Secret, so callers must not
// quote a text. field returns the path, without the indexes of lists; it is valid only during the visit.
func EachText(u *unstructured.Unstructured, visit func(field func() string, text string)) {
	var path []string
	field, isSecret := func() string { return strings.Join(path, ".") }, u.GetKind() == "Secret"
	var walk func(value any)
	walk = func(value any) {
		switch v := value.(type) {
		case map[string]any:
			for key, child := range sortedmap.All(v) {
				path = append(path, key)
				walk(child)
				path = path[:len(path)-1]
			}
		case []any:
			for _, element := range v {
				walk(element)
			}
		case string:
			if isSecret && path[0] == "data" {
				decoded, _ := base64.StdEncoding.DecodeString(v) // the API server reports invalid data
				v = string(decoded)
			}
			visit(field, v)
		}
	}
	walk(u.Object)
}

// SecretData returns the plain values of a Secret, from data and stringData. It omits invalid ones.
func (o Object) SecretData() map[string]string {
	values := map[string]string{}
	for key, encoded := range nested.StringMap(o.Object, "data") {
		if plain, err := base64.StdEncoding.DecodeString(strings.TrimSpace(encoded)); err == nil {
			values[key] = string(plain)
		}
	}
	maps.Copy(values, nested.StringMap(o.Object, "stringData"))
	return values
}

// Encrypted is the placeholder for a value that a rendering cannot read, such as an encrypted one without its key.
const Encrypted = "encrypted"

// HasSOPSData reports whether an object has the field that SOPS adds when it encrypts a document.
func HasSOPSData(object map[string]any) bool { return nested.Field(object, "sops", "mac") != nil }
