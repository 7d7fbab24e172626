package crds

import (
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/specrules"
)

// rulesOfMark returns the rules of a whole plan, without those that need the metadata which only an API server adds.
func rulesOfMark(t *testing.T) *specrules.Rules {
	all, err := All()
	if err != nil {
		t.Fatal(err)
	}
	var schema *apiextensionsv1.JSONSchemaProps
	for _, definition := range all {
		if definition.Spec.Names.Kind == "RecoveryPlan" {
			schema = definition.Spec.Versions[0].Schema.OpenAPIV3Schema.DeepCopy()
		}
	}
	schema.XValidations = slices.DeleteFunc(schema.XValidations, func(v apiextensionsv1.ValidationRule) bool {
		return strings.Contains(v.Rule, "metadata")
	})
	rules, err := specrules.Of(schema)
	if err != nil {
		t.Fatal(err)
	}
	return rules
}

func TestCompromisedClusterKeepsItsName(t *testing.T) {
	rules := rulesOfMark(t)
	plan := func(marked bool, name, nameInGit string) map[string]any {
		p := v1beta1.RecoveryPlan{Spec: v1beta1.RecoveryPlanSpec{
			Source: v1beta1.GitSource{URL: "https://git.example.com/a.git"}, State: []v1beta1.StatePath{{Path: "state"}},
			Cluster: v1beta1.ClusterTemplate{Name: name, NameInGit: nameInGit, Path: "capi"},
		}}
		if marked {
			p.Status.Compromise = &v1beta1.Compromise{Since: metav1.Unix(1e9, 0), Replacement: "dev-2"}
		}
		return contentOf(t, p)
	}
	marked, renamed := plan(true, "dev", ""), plan(true, "dev-2", "dev")
	for name, test := range map[string]struct {
		old, plan map[string]any
		refused   bool
	}{
		"marked":                           {plan(false, "dev", ""), marked, false},
		"not renamed yet":                  {marked, marked, false},
		"gets the new name":                {marked, renamed, false},
		"gets it without the name in Git":  {marked, plan(true, "dev-2", ""), true},
		"replaced by the file from before": {renamed, marked, true},
		"renamed while it is marked":       {renamed, plan(true, "dev-3", "dev"), true},
		"loses the name in Git":            {renamed, plan(true, "dev-2", ""), true},
		"released":                         {renamed, plan(false, "dev-2", "dev"), false},
		"renamed after the release":        {plan(false, "dev-2", "dev"), plan(false, "dev", ""), false},
	} {
		if errs := rules.Broken(t.Context(), test.plan, test.old); (len(errs) > 0) != test.refused {
			t.Errorf("%s: refused for %v, want refused %t", name, errs, test.refused)
		}
	}
}
