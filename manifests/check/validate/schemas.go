package validate

import (
	"cmp"
	"encoding/base64"
	"errors"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Schemas returns an error with file and line for each object with an unknown field or a value of
// the wrong type. Errors never contain values. Optional objects are skipped, because they can
// fail.
//
// release is the Kubernetes version of the cluster, such as v1.36.3, or empty if it is unknown.
// For built-in kinds, unknown fields are only reported if Refloat supports that release,
// because the fields differ between releases.
func Schemas(objects []manifests.Object, release string) []error {
	custom := definitionsIn(objects)
	var faults []error
	for _, o := range objects {
		if Exempt(o) {
			continue
		}
		wrong := ""
		if kind := builtin.Lookup(o.GroupKind()); kind != nil {
			wrong = cmp.Or(checkRelease(o, kind, release), encoded(o))
		} else {
			wrong = cmp.Or(metadata(o), custom.check(o))
		}
		if wrong != "" {
			p := manifests.Problemf("", o.Origin, "the API server refuses %s: %s", o.ID(), wrong)
			p.Object = o.ID()
			faults = append(faults, &p)
		}
	}
	return faults
}

// check returns what is wrong with an object, or an empty string if it is valid. It allows duplicate list entries:
// server-side apply rejects them, but the object is then sent with create.
//
// Foreign text: the validation errors of structured-merge-diff have only a path and a message.
func check(of typed.ParseableType, object map[string]any, fields bool) string {
	sent := maps.Clone(object)
	delete(sent, "status") // the status is not sent
	_, err := of.FromUnstructured(sent, typed.AllowDuplicates)
	all, ok := errors.AsType[typed.ValidationErrors](err)
	if !ok {
		return "" // other errors mean that the version of the kind is unknown
	}
	all = slices.DeleteFunc(all, func(e typed.ValidationError) bool {
		return strings.HasPrefix(e.ErrorMessage, noSchema) || !fields && e.ErrorMessage == noField
	})
	slices.SortFunc(all, func(a, b typed.ValidationError) int { return strings.Compare(a.Path, b.Path) })
	const enough = 3
	var messages []string
	for _, one := range all[:min(len(all), enough)] {
		messages = append(messages, words(one))
	}
	return strings.Join(messages, "; ")
}

const (
	// noSchema is the start of errors for kinds without a schema, such as
	// CustomResourceDefinition.
	noSchema = "schema error"
	noField  = "field not declared in schema"
)

// words returns the message of an error without the value.
//
// Foreign text: structured-merge-diff puts the value into its message.
func words(e typed.ValidationError) string {
	message, _, _ := strings.Cut(e.ErrorMessage, ", got")
	switch message {
	case noField:
		message = "unknown field"
	case "expected string":
		message += ": put the value in quotes"
	}
	return strings.TrimPrefix(e.Path, ".") + ": " + message
}

// encoded returns an error message if the data of a Secret is not base64.
func encoded(o manifests.Object) string {
	data := nested.Map(o.Object, "data")
	if o.GetKind() != "Secret" {
		return ""
	}
	for key, value := range sortedmap.All(data) {
		text, ok := value.(string)
		if _, err := base64.StdEncoding.DecodeString(text); ok && err != nil {
			return "data." + key + ": not base64; use stringData for plain text"
		}
	}
	return ""
}

// metadata returns an error message if a label or an annotation is not a string.
func metadata(o manifests.Object) string {
	for _, field := range []string{"labels", "annotations"} {
		if _, _, err := unstructured.NestedNullCoercingStringMap(o.Object, "metadata", field); err != nil {
			return "metadata." + field + ": expected strings: put the values in quotes"
		}
	}
	return ""
}
