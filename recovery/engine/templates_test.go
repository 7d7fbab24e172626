package engine

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// elsewhere has free addresses and names for the fixed ones of the templates.
var elsewhere = map[string]string{"10.20.0.50": "10.20.0.51", "10.20.0.60-10.20.0.69": "10.20.0.70-10.20.0.79", "aws-s3-bucket-name": "drills"}

// templateCase is the file expect.yaml of a case in testdata/templates.
type templateCase struct {
	// Variables are those of the plan.
	Variables map[string]string
	// Fixed says that the cluster has addresses or names that the plan must replace for a drill.
	Fixed bool
	// Planned and Drilled are parts of the objects, as JSON without quotes.
	Planned, Drilled []string
	// Absent are parts that neither may have.
	Absent []string
	// Refused is a part of the error, if the cluster path cannot be used.
	Refused string
}

// TestTemplates plans and drills cluster paths with the shapes that providers publish and that teams have,
// in two forms: with the variables in the plan, and with their values in the files.
func TestTemplates(t *testing.T) {
	cases, err := casetest.ReadDir("testdata/templates")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		var want templateCase
		if err := yaml.UnmarshalStrict([]byte(c.Files["expect.yaml"]), &want); err != nil || len(want.Drilled) == 0 && want.Refused == "" {
			t.Fatalf("%s: expect.yaml needs drilled or refused: %v", c.Name, err)
		}
		values := []string{"${CLUSTER_NAME}", "prod", "${NAMESPACE}", "default"}
		for name, value := range want.Variables {
			values = append(values, "${"+name+"}", value)
		}
		generated := map[string]string{}
		for name, content := range c.Files {
			generated[name] = strings.NewReplacer(values...).Replace(content)
		}
		t.Run(c.Name+" unchanged", func(t *testing.T) { want.check(t, c.Files, want.Variables) })
		t.Run(c.Name+" generated", func(t *testing.T) { want.check(t, generated, nil) })
	}
}

func (want templateCase) check(t *testing.T, files, variables map[string]string) {
	if want.Refused != "" {
		if _, err := clusterOf(t, files, planFor(variables), "prod"); err == nil || !strings.Contains(err.Error(), want.Refused) {
			t.Errorf("got %v, want an error with %q", err, want.Refused)
		}
		return
	}
	planned, drilled, fixed := drillTemplate(t, files, variables)
	if fixed != want.Fixed {
		t.Errorf("the drill needs patches: %t, want %t", fixed, want.Fixed)
	}
	for _, part := range want.Absent {
		if strings.Contains(planned+drilled, part) {
			t.Errorf("%s is in %s or %s", part, planned, drilled)
		}
	}
	for got, parts := range map[string][]string{planned: want.Planned, drilled: want.Drilled} {
		for _, part := range parts {
			if !strings.Contains(got, part) {
				t.Errorf("%s is not in %s", part, got)
			}
		}
	}
}

func planFor(variables map[string]string) v1beta1.RecoveryPlanSpec {
	return v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "prod", Path: "capi", Variables: variables}}
}

// drillTemplate returns the objects of the cluster and of its drill. A drill of a cluster with fixed
// addresses must be refused until the plan gives others. It must not use any name of the live cluster.
func drillTemplate(t *testing.T, files, variables map[string]string) (planned, drilled string, fixed bool) {
	plan := planFor(variables)
	live, err := clusterOf(t, files, plan, "prod")
	if err != nil {
		t.Fatal(err)
	}
	planned = written(t, live)
	_, refused := clusterOf(t, files, plan, drillName)
	for from, to := range elsewhere {
		if strings.Contains(planned, from) {
			plan.Drill.Patches = append(plan.Drill.Patches, v1beta1.DrillPatch{From: from, To: to})
		}
	}
	if fixed = len(plan.Drill.Patches) > 0; fixed != (refused != nil) || fixed && !strings.Contains(refused.Error(), "spec.drill.patches") {
		t.Fatalf("without the patches %v: %v", plan.Drill.Patches, refused)
	}
	drill, err := clusterOf(t, files, plan, drillName)
	if err != nil {
		t.Fatal(err)
	}
	for _, src := range drill.Sources() {
		liveNames(t, src.Object.GetKind(), src.Object.Object)
	}
	drilled = written(t, drill)
	for _, patch := range plan.Drill.Patches {
		if strings.Contains(drilled, patch.From) {
			t.Errorf("the drill still has %s", patch.From)
		}
	}
	return planned, drilled, fixed
}

// liveNames reports every name of the live cluster in a value. Labels remain, because add-ons select
// clusters by them, and so do names of parts within a ClusterClass.
func liveNames(t *testing.T, path string, in any) {
	switch v := in.(type) {
	case map[string]any:
		for key, each := range v {
			if key != "labels" && key != "matchLabels" && key != "class" && key != "machineDeploymentClass" {
				liveNames(t, path+"."+key, each)
			}
		}
	case []any:
		for _, each := range v {
			liveNames(t, path, each)
		}
	case string:
		if v == "prod" || strings.HasPrefix(v, "prod-") && !strings.HasPrefix(v, drillName) {
			t.Errorf("%s is %s", path, v)
		}
	}
}

// TestProviderExamples plans and drills the examples that docs/guides/providers.md lists.
func TestProviderExamples(t *testing.T) {
	plans, _ := filepath.Glob("../../examples/providers/*/plan.yaml")
	if len(plans) == 0 {
		t.Fatal("no examples")
	}
	for _, file := range plans {
		plan := &v1beta1.RecoveryPlan{}
		raw, err := os.ReadFile(file)
		err = cmp.Or(err, yaml.UnmarshalStrict(raw, plan))
		path := plan.Spec.Cluster.Path + "/cluster.yaml"
		raw, unread := os.ReadFile("../../" + path)
		for _, name := range []string{"dev", "dev-drill-1a2b3c"} {
			_, refused := clusterOf(t, map[string]string{path: string(raw)}, plan.Spec, name)
			if err := cmp.Or(err, unread, refused); err != nil {
				t.Errorf("%s as %s: %v", file, name, err)
			}
		}
	}
}
