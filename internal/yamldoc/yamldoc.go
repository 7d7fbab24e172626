// Package yamldoc decodes YAML documents that users wrote, with errors in terms of YAML.
package yamldoc

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	utiljson "k8s.io/apimachinery/pkg/util/json"
	kubejson "sigs.k8s.io/json"
	"sigs.k8s.io/yaml"
)

// Decode decodes an object of Refloat like an API server. It refuses an unknown field with its path, also if only
// its case is wrong. The YAML library alone would accept a number for a text, and read the tag 1.10 as 1.1.
func Decode(document []byte, into any) error {
	text, err := yaml.YAMLToJSONStrict(document)
	if err != nil {
		return Explain(err)
	}
	unknown, err := kubejson.UnmarshalStrict(text, into)
	if err != nil {
		return Explain(err)
	}
	if len(unknown) > 0 {
		return unknown[0]
	}
	return nil
}

// Explain returns an error in terms of YAML, because the errors of the libraries mention JSON and
// Go types.
func Explain(err error) error {
	if kind, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && kind.Field != "" {
		what, _, _ := strings.Cut(kind.Value, " ") // "number 1.5"
		if is := map[string]string{"number": "a number", "bool": "true or false"}[what]; is != "" && kind.Type.Kind() == reflect.String {
			return fmt.Errorf("%s must be a string, not %s: put the value in quotes", kind.Field, is)
		}
		return fmt.Errorf("%s must be %s", kind.Field, yamlType(kind.Type))
	}
	if at, ok := errors.AsType[*time.ParseError](err); ok {
		return fmt.Errorf("%q is not a time such as 2026-12-01T22:00:00Z", at.Value)
	}
	text := err.Error()
	for _, prefix := range []string{"error converting YAML to JSON: ", "error unmarshaling JSON: ", "while decoding JSON: ", "json: "} {
		text = strings.TrimPrefix(text, prefix)
	}
	return errors.New(text)
}

// yamlType returns what a user has to write for a field of this type.
func yamlType(t reflect.Type) string {
	switch t.Kind() {
	case reflect.String:
		return "a string"
	case reflect.Bool:
		return "true or false"
	case reflect.Slice:
		return "a list"
	case reflect.Struct, reflect.Map:
		return "a map"
	}
	return "an integer"
}

// Spec returns the original spec of an object.
func Spec(document []byte) (map[string]any, error) {
	text, err := yaml.YAMLToJSON(document)
	if err != nil {
		return nil, Explain(err)
	}
	var object struct {
		Spec map[string]any `json:"spec"`
	}
	if err := utiljson.Unmarshal(text, &object); err != nil {
		return nil, Explain(err)
	}
	return object.Spec, nil
}

// OnlyComments reports whether a document only has comments.
func OnlyComments(document []byte) bool {
	for line := range strings.Lines(string(document)) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") && line != "---" {
			return false
		}
	}
	return true
}
