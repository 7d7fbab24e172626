package render

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/refloat-dev/refloat/manifests/source/git"
)

func TestFieldsWithFilesAreSurveyed(t *testing.T) {
	for text, want := range map[string]string{
		"Resources: [a.yaml]":       "<nil>",
		"Resources: [b.yaml]":       `resources refers to "b.yaml"`,
		"<<: {resources: [a.yaml]}": "not through an anchor",
		"configMapGenerator: [&a {name: a, files: [a.yaml]}, {<<: *a, name: b}]": "<nil>",
	} {
		files := fstest.MapFS{"kustomization.yaml": {Data: []byte(text)}, "a.yaml": {Data: []byte("{apiVersion: v1, kind: Namespace, metadata: {name: a}}")}}
		if _, err := Render(t.Context(), &git.Snapshot{FS: files}, nil, Options{}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}
