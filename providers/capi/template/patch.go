package template

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"reflect"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// maxCopied limits the bytes that the copy operations of a JSON patch add.
const maxCopied = 1 << 20

// Patch changes manifests for a drill. It has either From and To, or Text.
type Patch struct {
	// Selects reports whether the patch is for an object.
	Selects func(*unstructured.Unstructured) bool
	// From is replaced by To wherever it is not part of a longer name or number.
	From, To string
	// Text is a JSON merge patch (RFC 7386) or a JSON patch (RFC 6902), as YAML or JSON.
	Text string
}

// Apply changes the objects in place. A patch that matches nothing is an error, because the drill
// would use the value of the live cluster. Errors continue a sentence about the patch.
func (p Patch) Apply(sources []Source) error {
	matched := false
	for _, src := range sources {
		switch {
		case !p.Selects(src.Object):
		case p.Text == "":
			before := src.Object.DeepCopy()
			p.replace(src.Object.Object, src.Object.GetKind() == "Secret")
			matched = matched || !reflect.DeepEqual(before, src.Object)
		default:
			if err := p.merge(src.Object); err != nil {
				return fmt.Errorf("cannot be applied to %s %s (%s): %w", src.Object.GetKind(), src.Object.GetName(), src.From, err)
			}
			matched = true
		}
	}
	if !matched {
		return errors.New("matches nothing; check its target and from")
	}
	return nil
}

func (p Patch) merge(u *unstructured.Unstructured) error {
	patch, err := yaml.YAMLToJSON([]byte(p.Text))
	if err != nil {
		return err
	}
	document, err := u.MarshalJSON()
	if err != nil {
		return err
	}
	if document, err = patched(document, patch); err != nil {
		return err
	}
	result := &unstructured.Unstructured{}
	if result.UnmarshalJSON(document) != nil { // the cause would quote the object
		return errors.New("the result is not a Kubernetes object")
	}
	u.Object = result.Object
	return nil
}

func patched(document, patch []byte) ([]byte, error) {
	if !bytes.HasPrefix(patch, []byte("[")) {
		return jsonpatch.MergePatch(document, patch)
	}
	operations, err := jsonpatch.DecodePatch(patch)
	if err != nil {
		return nil, err
	}
	return operations.ApplyWithOptions(document, &jsonpatch.ApplyOptions{AccumulatedCopySizeLimit: maxCopied})
}

// replace changes all strings below a value. With encoded, it also decodes base64.
func (p Patch) replace(in any, encoded bool) any {
	switch v := in.(type) {
	case map[string]any:
		for key, child := range v {
			v[key] = p.replace(child, encoded || v["encoding"] == "base64")
		}
	case []any:
		for i := range v {
			v[i] = p.replace(v[i], encoded)
		}
	case string:
		if raw, err := base64.StdEncoding.DecodeString(v); encoded && err == nil && indexWhole(string(raw), p.From, 0) >= 0 {
			return base64.StdEncoding.EncodeToString([]byte(p.replaceIn(string(raw))))
		}
		return p.replaceIn(v)
	}
	return in
}

func (p Patch) replaceIn(text string) string {
	var out strings.Builder
	done := 0
	for at := indexWhole(text, p.From, 0); at >= 0 && out.Len() < len(text)+maxCopied; at = indexWhole(text, p.From, done) {
		out.WriteString(text[done:at] + p.To)
		done = at + len(p.From)
	}
	return out.String() + text[done:]
}
