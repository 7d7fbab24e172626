package compat

import (
	"cmp"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"

	yamlv3 "go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// unquotedText matches strings that the recorder wrote without quotes although YAML 1.2 reads them as
// numbers. YAML 1.1 does not fit either, because the files have y and n as text.
var unquotedText = regexp.MustCompile(`(?m): (\d+e\d+|0o\d+)$`)

func fluxRecorded(dir string) (Answer, error) {
	var plain any
	var a fluxAnswer
	content, err := os.ReadFile(filepath.Join(dir, "flux.yaml"))
	if err = cmp.Or(err, yamlv3.Unmarshal(unquotedText.ReplaceAll(content, []byte(": '$1'")), &plain)); err != nil {
		return Answer{}, err
	}
	content, err = json.Marshal(plain)
	err = cmp.Or(err, json.Unmarshal(content, &a))
	a.complete()
	return a.answer(), err
}

// complete corrects the recordings where the peer shows that Flux does something else.
func (a *fluxAnswer) complete() {
	if a.Note != "" {
		a.Skipped = []string{fluxEntry, "HelmRelease flux-system/app"}
	}
	// The recordings lack the namespaces that Helm creates.
	for _, o := range a.Objects {
		name, _, _ := unstructured.NestedString(o.Object.Object, "spec", "targetNamespace")
		if create, _, _ := unstructured.NestedBool(o.Object.Object, "spec", "install", "createNamespace"); create && name != "" {
			a.Objects = append(a.Objects, fluxApplied{o.Of, &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": name, "labels": map[string]any{"name": name}},
			}}})
		}
	}
}
