package crds

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestCompromisedClusterKeepsItsName(t *testing.T) {
	refused := rulesOf(t, "RecoveryPlan")
	plan := func(marked bool, name, nameInGit string) any {
		spec := v1beta1.RecoveryPlanSpec{
			Source: v1beta1.GitSource{URL: "https://git.example.com/a.git"}, State: []v1beta1.StatePath{{Path: "state"}},
			Cluster: v1beta1.ClusterTemplate{Name: name, NameInGit: nameInGit, Path: "capi"},
		}
		if marked {
			spec.CompromisedSince = &metav1.Time{Time: time.Unix(1e9, 0)}
		}
		return spec
	}
	trusted, marked := plan(false, "dev", ""), plan(true, "dev-2", "dev")
	for name, test := range map[string]struct {
		old, spec any
		refused   bool
	}{
		"marked with a new name":           {trusted, marked, false},
		"restored with the mark":           {nil, marked, false},
		"replaced by the file from before": {marked, trusted, true},
		"released":                         {marked, plan(false, "dev-2", "dev"), false},
		"marked with the same name":        {plan(false, "dev-2", "dev"), marked, true},
		"marked without the name in Git":   {trusted, plan(true, "dev-2", ""), true},
		"renamed while it is marked":       {marked, plan(true, "dev-3", "dev"), true},
		"created with the evidence's name": {nil, plan(true, "dev", "dev"), true},
	} {
		if errs := refused(test.spec, test.old); (len(errs) > 0) != test.refused {
			t.Errorf("%s: refused for %v, want refused %t", name, errs, test.refused)
		}
	}
}
