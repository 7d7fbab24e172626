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
		{"{}", "teardown: {disposable: Objects}", `[spec.teardown.disposable: not set -> "Objects"]`, true},
		{"source: {verify: {secretRef: {name: keys}}}", "{}", `[spec.source.verify.secretRef.name: "keys" -> not set]`, true},
		{"source: {ref: {branch: main}}", "source: {ref: {branch: feature}}", `[spec.source.ref.branch: "main" -> "feature"]`, false},
		{"cluster: {ca: Keep}", "{}", `[spec.cluster.ca: "Keep" -> not set]`, true},
		{"data: {restore: Always}", "{}", `[spec.data.restore: "Always" -> not set]`, true},
		{"{}", "data: {restore: Always}", `[spec.data.restore: not set -> "Always"]`, false},
		{"{}", "cluster: {ca: Keep}", `[spec.cluster.ca: not set -> "Keep"]`, false},
		{"after: [{name: a}]", "after: [{name: a}, {name: b}]", `[spec.after[1]: not set -> {"name":"b"}]`, false},
		{"after: [{name: a}]", "after: [{name: b}]", `[spec.after[0]: {"name":"a"} -> not set spec.after[0]: not set -> {"name":"b"}]`, true},
		{"keptSecrets: [{namespace: a, name: b}]", "{}", `[spec.keptSecrets[0]: {"name":"b","namespace":"a"} -> not set]`, true},
		{"access: [{clusterRole: view}]", "access: [{clusterRole: admin}]", `[spec.access[0].clusterRole: "view" -> "admin"]`, true},
		{"state: [{path: a}]", "state: [{path: b}]", `[spec.state[0].path: "a" -> "b"]`, false},
		{"hubs: [{name: a, timeout: 1s}]", "hubs: [{name: a, timeout: 2s}]", `[spec.hubs[0].timeout: "1s" -> "2s"]`, false},
		{"hubs: [{name: a}]", "hubs: [{name: a, announce: true}]", `[spec.hubs[0].announce: not set -> true]`, true},
		{"after: [{name: a}, {name: b}]", "after: [{name: b}, {name: a}]", "[spec.after: the order changes]", false},
		{"drill: {overrides: [{name: a}, {}]}", "drill: {overrides: [{}, {name: a}]}", "[spec.drill.overrides: the order changes]", true},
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

func TestLongValuesAreNotShownAsEqual(t *testing.T) {
	long := strings.Repeat("a", 200)
	change := Change{Field: "spec.source.url", From: long + "1", To: long + "2"}
	if !strings.HasPrefix(change.String(), "spec.source.url: changes after aaa") {
		t.Error(change)
	}
}

// TestEveryFieldHasARule walks the fields of a plan. Whoever adds one has to decide whether a file may drop it unasked.
func TestEveryFieldHasARule(t *testing.T) {
	unused := maps.Clone(weakens)
	var walk func(path string, of reflect.Type)
	walk = func(path string, of reflect.Type) {
		delete(unused, path)
		switch {
		case of.Kind() == reflect.Pointer, of.Kind() == reflect.Slice:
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
