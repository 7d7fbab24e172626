package repoconfig

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"sigs.k8s.io/yaml"
)

const complete = `
clusters:
  - name: prod
    state: [{path: root, namespace: argocd, valuesFiles: [root/values-prod.yaml]}]
    argoCD: {namespace: argocd, clusters: [{name: prod, server: "https://prod.example.com"}]}
assume: {secrets: [a/b], kinds: [{group: example.com, kind: A, clusterScoped: true}], namespaces: [a], storageClasses: [fast]}
ignore: [{rule: not-checked, file: "a/*.yaml", object: Secret a/b, reason: by hand}]
`

// The published schema and Read must accept and refuse the same files.
func TestReadAndSchemaAgree(t *testing.T) {
	schema, err := jsonschema.NewCompiler().Compile("../../docs/reference/refloat.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		complete:                              "",
		"{}":                                  "",
		"cluster: []":                         `unknown field "cluster"`,
		"clusters: [{name: a}]":               "clusters[0] needs",
		"clusters: [{state: [{path: a}]}]":    "clusters[0] needs",
		"assume: {secrets: [name]}":           "assume.secrets[0]",
		"ignore: [{file: a}]":                 "ignore[0].rule",
		"ignore: [{rule: not-checked, a: b}]": `unknown field "a"`,
	} {
		config, err := Read(fstest.MapFS{File: {Data: []byte(text)}})
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
		if written, _ := config.Text(); err == nil {
			text = string(written)
		}
		var document any
		if err := yaml.Unmarshal([]byte(text), &document); err != nil {
			t.Fatal(err)
		}
		if err := schema.Validate(document); (err == nil) != (want == "") {
			t.Errorf("the schema says %v of %s", err, text)
		}
	}
}

func TestErrorsCannotBeIgnoredWholesale(t *testing.T) {
	for _, entry := range []string{"{rule: missing-secret}", "{rule: missing-secret, file: '*'}", "{rule: invalid-manifest, file: a.yaml}"} {
		if _, err := Read(fstest.MapFS{File: {Data: []byte("ignore: [" + entry + "]")}}); err == nil {
			t.Errorf("%s is accepted", entry)
		}
	}
}
