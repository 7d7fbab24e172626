package redact

import (
	"cmp"
	"encoding/base64"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
)

// masked is not valid base64, so an API server refuses a masked Secret.
const masked = "***"

// Mask returns a copy of an object without the values of Secrets, and without values that contain one
// of the texts. The fields that identify the object keep single words, which can match by chance.
func (t *Texts) Mask(object map[string]any) map[string]any {
	out := t.maskFields(object)
	t.restore(out, object, "apiVersion", "kind")
	from := nested.Map(object, "metadata")
	if to, ok := out["metadata"].(map[string]any); ok {
		t.restore(to, from, "name", "namespace")
	}
	return out
}

func (t *Texts) restore(to, from map[string]any, fields ...string) {
	for _, field := range fields {
		text, ok := from[field].(string)
		if host := field == "name" && strings.Contains(text, "."); ok && !host && !t.Quoted(text) {
			to[field] = text
		}
	}
}

func (t *Texts) maskFields(object map[string]any) map[string]any {
	out := make(map[string]any, len(object))
	for field, value := range object {
		entries, _ := value.(map[string]any)
		switch {
		case object["kind"] == "Secret" && (field == "data" || field == "stringData") && entries != nil:
			hidden := map[string]any{}
			for key := range entries {
				hidden[key] = masked
			}
			out[field] = hidden
		case t != nil && t.is(field):
			out[masked] = t.mask(value)
		default:
			out[t.Scrub(field)] = t.mask(value)
		}
	}
	return out
}

func (t *Texts) mask(value any) any {
	switch v := value.(type) {
	case map[string]any:
		return t.maskFields(v)
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = t.mask(v[i])
		}
		return out
	case string:
		if plain, err := base64.StdEncoding.DecodeString(v); err == nil && t.Within(string(plain)) || t.hasWord(v) {
			return masked
		}
	}
	if t.Within(value) {
		return masked
	}
	return value
}

// hasWord reports whether a value contains one of the texts that could also occur by chance.
func (t *Texts) hasWord(value string) bool {
	if t == nil {
		return false
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	for text := range t.plain {
		if strings.Contains(value, text) {
			return true
		}
	}
	return false
}

// Scrub masks the texts that Quoted finds in a message.
func (t *Texts) Scrub(message string) string {
	if !t.Quoted(message) {
		return message
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	longestFirst := func(a, b string) int { return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) }
	for _, text := range slices.SortedFunc(maps.Keys(t.distinctive), longestFirst) {
		message = strings.ReplaceAll(message, text, masked)
	}
	return message
}

// ScrubError returns an error whose message is scrubbed; nil for nil. It has no cause if that changes
// the message.
func (t *Texts) ScrubError(err error) error {
	if err == nil || !t.Quoted(err.Error()) {
		return err
	}
	return errors.New(t.Scrub(err.Error()))
}
