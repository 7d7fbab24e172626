package crds

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"sigs.k8s.io/yaml"
)

// TestDataValidation checks the defaults of spec.data, and the fields that need it or conflict with it.
func TestDataValidation(t *testing.T) {
	rules, err := RulesOf("RecoveryPlan")
	if err != nil {
		t.Fatal(err)
	}
	defaulted := func(fields string) (spec map[string]any) {
		text := `{source: {url: "https://git.example.com/a.git"}, cluster: {name: dev, path: capi}, state: [{path: state}], ` + fields + `}`
		if err := yaml.Unmarshal([]byte(text), &spec); err != nil {
			t.Fatal(err)
		}
		defaulting.Default(spec, rules.Structural)
		return spec
	}
	for fields, says := range map[string]string{
		`data: {}`:                                    "",
		`data: {restore: Always, timeout: 168h}`:      "",
		`data: {restore: Never}`:                      "Unsupported value",
		`data: {timeout: 0s}`:                         "longer than 0s",
		`data: {timeout: 169h}`:                       "at most 7d",
		`data: {timeout: 6d24h}`:                      "",
		`data: {timeout: 7d1s}`:                       "at most 7d",
		`data: {timeout: 0d}`:                         "longer than 0s",
		`data: {timeout: 1.5d}`:                       "should match",
		`data: {timeout: ""}`:                         "must be of type duration",
		`teardown: {drain: {policy: Skip}}`:           "",
		`data: {}, teardown: {drain: {policy: Skip}}`: "cannot be used with teardown.drain.policy Skip",
		`objective: {recoveryTime: 1h}`:               "",
		`objective: {lostWrites: 1h}`:                 "needs spec.data",
		`data: {}, objective: {lostWrites: 1h}`:       "",
	} {
		if errs := rules.Broken(t.Context(), defaulted(fields), nil); (len(errs) == 0) != (says == "") || !strings.Contains(fmt.Sprint(errs), says) {
			t.Errorf("%s: refused for %v, want %q", fields, errs, says)
		}
	}
	for fields, want := range map[string]string{``: "<nil>", `data: {}`: "map[restore:IfBackedUp timeout:1h]"} {
		if got := fmt.Sprint(defaulted(fields)["data"]); got != want {
			t.Errorf("with %q, spec.data is %s, want %s", fields, got, want)
		}
	}
}
