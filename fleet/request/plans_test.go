package request

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestChanges(t *testing.T) {
	for _, test := range []struct {
		from, to, want string
		weakens        bool
	}{
		{"teardown: {policy: Forbidden}", "teardown: {policy: Forbidden}", "[]", false},
		{"teardown: {policy: Forbidden}", "teardown: {policy: Allowed}", `[spec.teardown.policy: "Forbidden" -> "Allowed"]`, true},
		{"teardown: {policy: Forbidden}", "teardown: {policy: NeedsApproval}", `[spec.teardown.policy: "Forbidden" -> "NeedsApproval"]`, true},
		{"teardown: {policy: NeedsApproval}", "{}", `[spec.teardown.policy: "NeedsApproval" -> not set]`, true},
		{"teardown: {policy: Allowed}", "teardown: {policy: Forbidden}", `[spec.teardown.policy: "Allowed" -> "Forbidden"]`, false},
		{"{}", "teardown: {loss: {policy: Accept}}", `[spec.teardown.loss.policy: not set -> "Accept"]`, true},
		{"source: {verify: {secretRef: {name: keys}}}", "{}", `[spec.source.verify.secretRef.name: "keys" -> not set]`, true},
		{"source: {ref: {branch: main}}", "source: {ref: {branch: feature}}", `[spec.source.ref.branch: "main" -> "feature"]`, false},
		{"cluster: {ca: Keep}", "{}", `[spec.cluster.ca: "Keep" -> not set]`, true},
		{"data: {restore: Always}", "{}", `[spec.data.restore: "Always" -> not set]`, true},
		{"{}", "data: {restore: Always}", `[spec.data.restore: not set -> "Always"]`, false},
		{"{}", "cluster: {ca: Keep}", `[spec.cluster.ca: not set -> "Keep"]`, false},
		{"after: [{name: a}]", "after: [{name: a}, {name: b}]", `[spec.after: [{"name":"a"}] -> [{"name":"a"},{"name":"b"}]]`, false},
		{"after: [{name: a}]", "after: [{name: b}]", `[spec.after: [{"name":"a"}] -> [{"name":"b"}]]`, true},
		{"keptSecrets: [{namespace: a, name: b}]", "{}", `[spec.keptSecrets: [{"name":"b","namespace":"a"}] -> not set]`, true},
		{"state: [{path: a}]", "state: [{path: b}]", `[spec.state: [{"path":"a"}] -> [{"path":"b"}]]`, false},
	} {
		var specs [2]v1beta1.RecoveryPlanSpec
		for i, text := range []string{test.from, test.to} {
			if err := yaml.UnmarshalStrict([]byte(text), &specs[i]); err != nil {
				t.Fatal(err)
			}
		}
		changes, err := Changes(specs[0], specs[1])
		if weakens := slices.ContainsFunc(changes, Change.Weakens); err != nil || fmt.Sprint(changes) != test.want || weakens != test.weakens {
			t.Errorf("%s to %s: %v, weakens: %t, %v; want %s, %t", test.from, test.to, changes, weakens, err, test.want, test.weakens)
		}
	}
}

// TestEveryFieldHasARule walks the fields of a plan. Whoever adds one has to decide whether a file may drop it unasked.
func TestEveryFieldHasARule(t *testing.T) {
	unused := maps.Clone(weakens)
	var walk func(path string, of reflect.Type)
	walk = func(path string, of reflect.Type) {
		delete(unused, path)
		switch {
		case of.Kind() == reflect.Pointer:
			walk(path, of.Elem())
		case of.Kind() == reflect.Struct && of.PkgPath() == reflect.TypeFor[v1beta1.RecoveryPlan]().PkgPath():
			for field := range of.Fields() {
				name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
				walk(strings.TrimSuffix(path+"."+name, "."), field.Type)
			}
		case ruleFor(path) == nil:
			t.Errorf("%s has no rule in the table weakens", path)
		}
	}
	walk("spec", reflect.TypeFor[v1beta1.RecoveryPlanSpec]())
	for path := range unused {
		t.Errorf("the table weakens has %s, which is no field", path)
	}
	if !(Change{Field: "spec.new", From: "1"}).Weakens() {
		t.Error("a field without a rule can be dropped")
	}
}
