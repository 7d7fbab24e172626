package redact

import (
	"encoding/base64"
	"slices"
)

// masked is not valid base64, so an API server refuses a masked Secret.
const masked = "***"

// Mask returns a copy of an object without the values of Secrets, and without values that contain one
// of the texts.
func (t *Texts) Mask(object map[string]any) map[string]any {
	out := make(map[string]any, len(object))
	for field, value := range object {
		entries, _ := value.(map[string]any)
		name, _ := value.(string)
		switch {
		case object["kind"] == "Secret" && (field == "data" || field == "stringData") && entries != nil:
			hidden := map[string]any{}
			for key := range entries {
				hidden[key] = masked
			}
			out[field] = hidden
		case name != "" && slices.Contains([]string{"apiVersion", "kind", "name", "namespace"}, field) && !t.Quoted(name):
			out[field] = value // a common word that is also in a Secret
		default:
			out[field] = t.mask(value)
		}
	}
	return out
}

func (t *Texts) mask(value any) any {
	switch v := value.(type) {
	case map[string]any:
		return t.Mask(v)
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = t.mask(v[i])
		}
		return out
	case string:
		if plain, err := base64.StdEncoding.DecodeString(v); err == nil && t.Within(string(plain)) {
			return masked
		}
	}
	if t.Within(value) {
		return masked
	}
	return value
}
