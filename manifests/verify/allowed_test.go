package verify

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
)

func TestAllowances(t *testing.T) {
	id := manifests.ID{Kind: "ConfigMap", Namespace: "ns", Name: "x"}
	for name, test := range map[string]struct{ rule, field, want string }{
		"the field":                {"name: x, fields: [data.k]", "data.k", "r"},
		"a field with longer name": {"name: x, fields: [data.k]", "data.kk", ""},
		"any element of a list":    {"fields: ['spec.l[*].k']", "spec.l[0].k", "r"},
		"the object":               {"kind: ConfigMap, clusters: [a]", "", "r"},
		"another cluster":          {"kind: ConfigMap, clusters: [c]", "", ""},
		"a field, not the object":  {"fields: [data]", "", ""},
	} {
		allowed, err := ParseAllowances([]byte("[{reason: r, " + test.rule + "}]"))
		if err != nil {
			t.Fatal(err)
		}
		if got := allowed.For("a").Reason(id, test.field); got != test.want {
			t.Errorf("%s: the reason is %q, want %q", name, got, test.want)
		}
	}
}

func TestInvalidAllowances(t *testing.T) {
	for text, want := range map[string]string{
		"[{kind: A}]":                          "reason is required",
		"[{reason: r, clusters: [a]}]":         "at least one",
		"[{reason: r, kind: A, field: [x]}]":   "unknown field",
		"[{reason: r, kind: A, fields: []}]":   "fields is empty",
		"[{reason: r, kind: A, fields: }]":     "fields is empty",
		"[{reason: r, kind: A, clusters: []}]": "clusters is empty",
		"[{reason: r, kind: A, name: ''}]":     "name is empty",
		"[{reason: r, kind: A, fields: x}]":    "must be a list",
		"[{reason: r, kind: Job.batch}]":       "kind: Job and group: batch",
		"{reason: r, kind: A}":                 "not a list",
		"- {name: a}\n---\n- {name: b}":        "several YAML documents",
		"---\n- {name: a}\n- {name: b}":        "reason is required",
		"[{reason: r, name: '['}]":             "not a valid pattern",
	} {
		if _, err := ParseAllowances([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}
