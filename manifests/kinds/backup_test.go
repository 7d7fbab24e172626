package kinds

import (
	"encoding/json"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestValue(t *testing.T) {
	variables := map[string]any{
		"source": map[string]any{"name": "db", "replicas": int64(3)},
		"lazy":   func() any { return []any{"a"} },
		"unused": func() any { t.Error("a variable was read without need"); return nil },
	}
	for text, want := range map[string]string{
		"null":      `"untouched"`,
		"plain ${}": `"plain ${}"`,
		`{a: ["${source.name + '-1'}", 2], b: " ${source.replicas + 1} "}`:             `{"a":["db-1",2],"b":4}`,
		`{a: "${source.?missing.orValue(null)}"}`:                                      `{"a":null}`,
		"${size(lazy) == 1 || size(unused) == 1}":                                      "true",
		`"${json({'a': lazy})}"`:                                                       `"{\"a\":[\"a\"]}"`,
		`"${[glob('d?', source.name), glob('[', 'a')]}"`:                               "[true,false]",
		`"${[externalDriver('ebs.csi.aws.com'), externalDriver('rbd.csi.ceph.com')]}"`: "[true,false]",

		`{a: {b: "${source.missing}"}}`: "error: a: b: no such key: missing",
		"${unknown}":                    "error: no such attribute",
		"${source.}":                    "error: ERROR: <input>:1:8: Syntax error",
		"${glob(source, 1)}":            "error: no such overload",
		`"${{1: 2}}"`:                   "error: unsupported type conversion",
	} {
		var v Value
		if err := yaml.Unmarshal([]byte(text), &v); err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		var result any = "untouched"
		err := v.Into(&result, variables)
		got, _ := json.Marshal(result)
		if err != nil {
			got = []byte("error: " + err.Error())
		}
		if !strings.HasPrefix(string(got), want) {
			t.Errorf("%s is %s, want %s", text, got, want)
		}
		if wrongType := new(int); v.Given() && v.Into(wrongType, variables) == nil {
			t.Errorf("%s was stored as a number", text)
		}
	}
}

func TestInvalidBackups(t *testing.T) {
	const (
		least  = "protects: true, points: [], restored: [], backUp: [{patch: {}}], restore: [{patch: {}}], "
		action = "an action needs one of"
	)
	for fields, want := range map[string]string{
		"":                                    "backup needs protects, backUp, points, restore and restored",
		least + "backups: []":                 `unknown field "backups"`,
		least + "reads: {copies: Backup}":     "backup.reads.copies needs",
		least + "reads: {copies: a/b/c Copy}": "backup.reads.copies needs",
		least + "reads: {pods: v1 Pod}":       "backup.reads.pods needs a name of its own",
		least + "open: [null]":                action,
		least + "open: [{until: true}]":       action,
		least + "open: [{patch: {}, for: a}]": action,

		least + "promote: [{patch: {}, pause: {}}]":        action,
		least + "open: [{patch: {}, within: soon}]":        `invalid duration "soon"`,
		least + "open: [{create: {a: ['${copies}']}}]":     "undeclared reference to 'copies'",
		least + "store: '${source.}'":                      "Syntax error",
		least + "store: '${source.a} and ${source.b}'":     "Syntax error",
		least + "unready: '${lower(name)}'":                "undeclared reference to 'lower'",
		least + "reads: {all: v1 Secret}, store: '${all}'": "",
	} {
		err := load(t, "name: a\nsource: b\nkinds: [{match: [A.example.com], backup: {"+fields+"}}]")
		if (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "own.yaml")) {
			t.Errorf("%s: %v, want %q", fields, err, want)
		}
	}
}
