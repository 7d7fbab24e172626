package render

import (
	"context"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
)

// secretly is the value of a Secret in every repository of these tests.
const secretly = "canary-7f"

// Errors about a Secret contain the location but never the value.
func TestSecretErrorsQuoteNoValue(t *testing.T) {
	const head = "apiVersion: v1\nkind: Secret\nmetadata: {name: s, namespace: x}\n"
	mistakes := map[string]string{
		"null key":            head + "stringData:\n  : canary-7f\n",
		"null key below":      head + "stringData:\n  a: {~: canary-7f}\n",
		"null key of a list":  head + "stringData:\n  null: [canary-7f]\n",
		"key that is a list":  head + "stringData:\n  ? [canary-7f]\n  : canary-7f\n",
		"number as key":       head + "stringData:\n  99999999999999999999: canary-7f\n",
		"date as key":         head + "stringData:\n  2001-01-01: canary-7f\n  a: *canary-7f\n",
		"anchor":              head + "stringData:\n  a: *canary-7f\n",
		"tag":                 head + "stringData:\n  a: !!int canary-7f\n",
		"binary":              head + "stringData:\n  a: !!binary canary-7f\n",
		"float":               head + "stringData:\n  a: !!float canary-7f\n",
		"own tag":             head + "stringData:\n  a: !canary-7f!x y\n",
		"merge":               head + "stringData:\n  <<: canary-7f\n",
		"merge of a list":     head + "stringData:\n  <<: [canary-7f]\n",
		"indentation":         head + "stringData:\n  a: canary-7f\n b: canary-7f\n",
		"tab":                 head + "stringData:\n\ta: canary-7f\n",
		"colon":               head + "stringData:\n  a: canary-7f: canary-7f\n",
		"quote":               head + "stringData:\n  a: \"canary-7f\n",
		"escape":              head + "stringData:\n  a: \"canary-7f \\q\"\n",
		"after a quote":       head + "stringData:\n  a: 'x' canary-7f\n",
		"percent":             head + "stringData:\n  a: %canary-7f\n",
		"at":                  head + "stringData:\n  a: @canary-7f\n",
		"brace":               head + "stringData: {a: canary-7f\n",
		"directive":           "%canary-7f\n---\n" + head,
		"only the value":      "canary-7f\n",
		"list of values":      "- canary-7f\n",
		"value in the name":   "apiVersion: v1\nkind: Secret\nmetadata:\n  name: {password: canary-7f}\n",
		"value for namespace": "apiVersion: v1\nkind: Secret\nmetadata:\n  name: x\n  namespace: [canary-7f]\n",
		"value for a label":   "apiVersion: v1\nkind: Secret\nmetadata:\n  name: x\n  labels: {a: [canary-7f]}\n",
		"values for labels":   "apiVersion: v1\nkind: Secret\nmetadata:\n  name: x\n  labels: canary-7f\n",
		"items":               "apiVersion: v1\nkind: List\nitems: canary-7f\n",
		"item":                "apiVersion: v1\nkind: List\nitems: [canary-7f]\n",
		"json":                `{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "stringData": {"a": "canary-7f" "b"}}`,
		"json that ends":      `{"apiVersion": "v1", "kind": "Secret", "stringData": {"a": "canary-7f"`,
		"NUL":                 head + "stringData: {a: canary-7f\x00}\n",
		"control character":   head + "stringData: {a: canary-7f\x01}\n",
		"not UTF-8":           head + "stringData: {a: canary-7f\xff}\n",
	}
	for name, text := range mistakes {
		t.Run(name, func(t *testing.T) {
			quotesNothing(t, files{"s.yaml": text}, ".yaml:")
			quotesNothing(t, files{"kustomization.yaml": "resources: [s.yaml]\nnamePrefix: a-\n", "s.yaml": text}, ".yaml:")
		})
	}
}

// The same applies to the errors of kustomize, which quote its input.
func TestKustomizeErrorsQuoteNoValue(t *testing.T) {
	secret := "apiVersion: v1\nkind: Secret\nmetadata: {name: s, namespace: x}\nstringData: {a: canary-7f, b: {c: canary-7f}}\n"
	for name, f := range map[string]files{
		"literal":         {"kustomization.yaml": "secretGenerator:\n- name: s\n  literals: [canary-7f]\n"},
		"literal lines":   {"kustomization.yaml": "secretGenerator:\n- name: s\n  literals:\n  - |\n    canary-7f\n    canary-7f\n"},
		"mapping":         {"kustomization.yaml": "secretGenerator:\n- name: s\n  literals: {a: canary-7f}\n"},
		"unknown field":   {"kustomization.yaml": "secretGenerator:\n- name: s\n  literal: [a=canary-7f]\n"},
		"type":            {"kustomization.yaml": "secretGenerator:\n- name: s\n  type: [canary-7f]\n"},
		"environment":     {"kustomization.yaml": "secretGenerator:\n- name: s\n  envs: [e]\n", "e": "a b=canary-7f\n=canary-7f\n"},
		"environment raw": {"kustomization.yaml": "secretGenerator:\n- name: s\n  envs: [e]\n", "e": "a=canary-7f\xff\n"},
		"inline patch":    {"kustomization.yaml": "resources: [s.yaml]\npatches:\n- patch: |\n    canary-7f: canary-7f\n", "s.yaml": secret},
		"broken patch":    {"kustomization.yaml": "resources: [s.yaml]\npatches:\n- patch: |\n    a: canary-7f: x\n", "s.yaml": secret},
		"unused patch":    {"kustomization.yaml": "resources: [s.yaml]\npatches:\n- patch: |\n    apiVersion: v1\n    kind: Secret\n    metadata: {name: t}\n    stringData: {a: canary-7f}\n", "s.yaml": secret},
		"json patch":      {"kustomization.yaml": "resources: [s.yaml]\npatches:\n- target: {kind: Secret}\n  patch: |\n    - {op: test, path: /stringData/a, value: canary-7f-x}\n", "s.yaml": secret},
		"json patch path": {"kustomization.yaml": "resources: [s.yaml]\npatches:\n- target: {kind: Secret}\n  patch: |\n    - {op: add, path: /no/where, value: canary-7f}\n", "s.yaml": secret},
		"patch and path":  {"kustomization.yaml": "resources: [s.yaml]\npatches:\n- path: p.yaml\n  patch: 'a: canary-7f'\n", "s.yaml": secret, "p.yaml": secret},
		"no target":       {"kustomization.yaml": "resources: [s.yaml]\npatches:\n- patch: |\n    - {op: add, path: /data, value: canary-7f}\n", "s.yaml": secret},
		"replacement": {"kustomization.yaml": "resources: [s.yaml]\nreplacements:\n- source: {kind: Secret, fieldPath: stringData.a, options: {delimiter: '-', index: 9}}\n" +
			"  targets:\n  - select: {kind: Secret}\n    fieldPaths: [stringData.b]\n", "s.yaml": secret},
		"replaced mapping": {"kustomization.yaml": "resources: [s.yaml]\nreplacements:\n- source: {kind: Secret, fieldPath: stringData.a}\n" +
			"  targets:\n  - select: {kind: Secret}\n    fieldPaths: [stringData.b.c.d]\n", "s.yaml": secret},
		"twice": {"kustomization.yaml": "resources: [s.yaml, t.yaml]\n", "s.yaml": secret, "t.yaml": secret},
	} {
		t.Run(name, func(t *testing.T) { quotesNothing(t, f, "kustomization.yaml") })
	}
}

// quotesNothing renders files that may cause an error, and checks that errors and warnings do not
// contain the secret.
func quotesNothing(t *testing.T, f files, where string) {
	t.Helper()
	result, err := Render(context.Background(), f.snapshot(), nil, Options{})
	message := fmt.Sprint(err)
	if err == nil {
		message = strings.Join(manifests.Lines(result.Warnings), "\n")
	} else if !strings.Contains(message, where) {
		t.Errorf("the error names no place: %s", message)
	}
	if strings.Contains(message, secretly) || strings.Contains(message, "99 97 110 97 114 121") || strings.Contains(message, base64.StdEncoding.EncodeToString([]byte(secretly))) {
		t.Errorf("the value is quoted: %s", message)
	}
	t.Log(message)
}

func TestBaseErrorsAreOneSentence(t *testing.T) {
	f := files{
		"kustomization.yaml": "resources: [mid]\n", "mid/kustomization.yaml": "resources: [../base]\n", "a.yaml": cm("a"),
		"base/kustomization.yaml": "configMapGenerator: [{name: c, literals: [a=b], options: {labels: {on: yes}}}]\n",
	}
	renderFails(t, f, Options{}, "kustomization.yaml: kustomize build failed: in mid: in base: invalid Kustomization: json: cannot unmarshal bool")
	f["base/kustomization.yaml"] = "resources: [a.yaml]\npatches: [{patch: '[{\"op\": \"remove\", \"path\": \"/x\"}]', target: {kind: ConfigMap}}]\n"
	f["base/a.yaml"] = cm("b")
	renderFails(t, f, Options{}, "kustomization.yaml: kustomize build failed: in mid: in base: ")
}
