package engine

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/envsubst"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// elsewhere has free addresses and names for the values of variablesOf.
var elsewhere = map[string]string{"10.20.0.50": "10.20.0.51", "10.20.0.60-10.20.0.69": "10.20.0.70-10.20.0.79", "aws-s3-bucket-name": "drills"}

// TestTemplates plans and drills each published template in two forms: as clusterctl generates it,
// and unchanged with its variables in the plan. Those with fixed addresses must be refused until the
// plan gives others. A drill must not use any name of the live cluster.
func TestTemplates(t *testing.T) {
	dir := filepath.Join(cmp.Or(os.Getenv("CASES"), "../../../shared/cases"), "providers", "templates")
	files, _ := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if len(files) == 0 {
		t.Skipf("%s has no templates", dir)
	}
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		template, variables := string(raw), variablesOf(string(raw))
		if !regexp.MustCompile(`(?m)^kind: Cluster\s*$`).MatchString(template) { // only a ClusterClass
			template += "\n---\n" + oneCluster
		}
		t.Run(filepath.Base(file)+" unchanged", func(t *testing.T) { drillTemplate(t, template, variables) })
		t.Run(filepath.Base(file)+" generated", func(t *testing.T) {
			generated, err := envsubst.Eval(odd.ReplaceAllString(template, "$${$1}"), func(name string) (string, bool) { return variables[name], true })
			if err != nil {
				t.Fatal(err)
			}
			drillTemplate(t, generated, nil)
		})
	}
}

func drillTemplate(t *testing.T, template string, variables map[string]string) {
	files := map[string]string{"capi/cluster.yaml": template}
	plan := v1alpha1.RecoveryPlanSpec{Cluster: v1alpha1.ClusterTemplate{Name: "prod", Path: "capi", Variables: variables}}
	planned, err := clusterOf(t, files, plan, "prod")
	if err != nil {
		t.Fatal(err)
	}
	_, refused := clusterOf(t, files, plan, drillName)
	for from, to := range elsewhere {
		if strings.Contains(written(t, planned), from) {
			plan.Drill.Patches = append(plan.Drill.Patches, v1alpha1.DrillPatch{From: from, To: to})
		}
	}
	if fixed := len(plan.Drill.Patches) > 0; fixed != (refused != nil) || fixed && !strings.Contains(refused.Error(), "spec.drill.patches") {
		t.Fatalf("without the patches %v: %v", plan.Drill.Patches, refused)
	}
	drilled, err := clusterOf(t, files, plan, drillName)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("drilled with %d patches", len(plan.Drill.Patches))
	for _, src := range drilled.Sources() {
		liveNames(t, src.Object.GetKind(), src.Object.Object)
	}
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

var (
	// required matches variables without a default, and odd the unusual forms that clusterctl accepts.
	required = regexp.MustCompile(`[^$]\$\{ *([A-Z][A-Z0-9_]*) *\}`)
	odd      = regexp.MustCompile(`\$\{ *([A-Z_]+) *(="")?\}`)
)

// variablesOf returns plausible values for the required variables of a template.
func variablesOf(template string) map[string]string {
	values := map[string]string{"CLUSTER_NAME": "prod", "NAMESPACE": "default"}
	for _, found := range required.FindAllStringSubmatch(strings.ReplaceAll(template, "}", "} "), -1) {
		name := found[1]
		values[name] = strings.ReplaceAll(strings.ToLower(name), "_", "-")
		for suffix, value := range map[string]string{
			"CLUSTER_NAME": "prod", "NAMESPACE": "default", "_COUNT": "1", "_PORT": "6443", "_PREFIX": "24", "ENDPOINT_IP": "10.20.0.50", "_RANGES": "[10.20.0.60-10.20.0.69]",
			"DNS_SERVERS": "[10.20.0.1]", "KUBERNETES_VERSION": "v1.36.3", "_B64": "ZXhhbXBsZQ==",
		} {
			if strings.HasSuffix(name, suffix) {
				values[name] = value
			}
		}
	}
	return values
}

// TestProviderExamples plans and drills the examples of the guides in docs/providers.
func TestProviderExamples(t *testing.T) {
	plans, _ := filepath.Glob("../../examples/providers/*/plan.yaml")
	if len(plans) == 0 {
		t.Fatal("no examples")
	}
	for _, file := range plans {
		plan := &v1alpha1.RecoveryPlan{}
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
