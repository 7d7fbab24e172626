package lint

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render"
)

// FaultsOf splits a rendering error into faults. It returns nil if the error is not about the
// content of files.
func FaultsOf(err error) []Fault {
	if all, ok := err.(interface{ Unwrap() []error }); ok {
		var out []Fault
		for _, e := range all.Unwrap() {
			out = append(out, FaultsOf(e)...)
		}
		return out
	}
	fetch, _ := errors.AsType[*manifests.FetchError](err)
	var input *render.InputError
	var definition *flux.DefinitionError
	switch {
	case errors.As(err, &input):
	case errors.As(err, &definition):
		message := strings.TrimPrefix(definition.Error(), definition.Origin.String()+": ")
		return []Fault{{File: definition.Origin.File, Line: definition.Origin.Line, Message: message, Fetch: fetch}}
	default:
		return nil
	}
	f := Fault{File: input.File, Line: input.Line, Message: input.Message, Fetch: fetch, Obstacle: manifests.ObstacleOf(err), URL: render.UnreadURL(err)}
	switch {
	case errors.Is(err, render.ErrDuplicate):
		f.Rule = "duplicate-object"
	case errors.Is(err, render.ErrUnmade):
		f.Rule = "missing-definition"
	case errors.Is(err, render.ErrRemote): // the file is valid, and Argo CD or Flux may fetch the base
		f.Rule = notChecked
	}
	return []Fault{f}
}

// Closed is a decrypter that decrypts nothing. The lint rules only need names and keys, which
// SOPS does not encrypt.
type Closed struct{}

var _ render.Decrypter = Closed{}

const cipher = "ENC[AES256_GCM,"

// Object changes nothing. It omits an object if its kind is encrypted.
func (Closed) Object(u *unstructured.Unstructured) (bool, error) {
	if strings.HasPrefix(u.GetKind(), cipher) || strings.HasPrefix(u.GetAPIVersion(), cipher) {
		return false, render.ErrFullyEncrypted
	}
	return false, nil
}

// File removes encrypted values from a patch or from the values of a chart, because they would
// be invalid there.
func (Closed) File(_ string, content []byte) ([]byte, bool, error) {
	var patch map[string]any
	if !bytes.Contains(content, []byte(cipher)) || yaml.Unmarshal(content, &patch) != nil || patch["sops"] == nil {
		return content, false, nil
	}
	delete(patch, "sops")
	readable(patch)
	plain, err := yaml.Marshal(patch)
	return plain, err == nil, err
}

// readable removes encrypted values.
func readable(part map[string]any) {
	for key, value := range part {
		switch v := value.(type) {
		case string:
			if strings.HasPrefix(v, cipher) {
				delete(part, key)
			}
		case map[string]any:
			readable(v)
		case []any:
			if slices.ContainsFunc(v, encrypted) {
				delete(part, key)
			}
		}
	}
}

// encrypted reports whether an element of a list contains an encrypted value. Without the
// value, the element would be different.
func encrypted(value any) bool {
	switch v := value.(type) {
	case string:
		return strings.HasPrefix(v, cipher)
	case map[string]any:
		return slices.ContainsFunc(slices.Collect(maps.Values(v)), encrypted)
	case []any:
		return slices.ContainsFunc(v, encrypted)
	}
	return false
}

// Encrypted returns a message about the objects that were checked without their values. It is
// empty if there are none.
func Encrypted(objects []manifests.Object) string {
	var names []string
	for _, o := range objects {
		if nested.Map(o.Object, "sops") != nil {
			names = append(names, o.ID().String())
		}
	}
	const shown = 5
	more := ""
	if len(names) == 0 {
		return ""
	}
	if len(names) > shown {
		more = fmt.Sprintf(" and %d more", len(names)-shown)
		names = names[:shown]
	}
	return "encrypted, so only names and keys were checked: " + strings.Join(names, ", ") + more
}

// faults adds the faults of files as findings.
func (c *checker) faults() {
	for _, f := range c.in.Faults {
		name := cmp.Or(c.fetchRule(f), "invalid-manifest")
		r := rule(name)
		switch {
		case name == sourceGone:
			continue // retiredSources reports it at the line of the address
		case name == notChecked:
			r.Fix = uncheckedFix(f.Obstacle)
		case f.Fetch != nil:
			r.Fix = "Check the address, name and version of the chart, and its credentials."
		}
		c.found = append(c.found, Finding{
			Rule: name, Severity: r.Severity, Origin: manifests.Origin{File: f.File, Line: f.Line},
			Message: strings.ReplaceAll(f.Message, "\n", " "), Why: r.Why, Fix: r.Fix, chart: f.Chart,
		})
	}
}
