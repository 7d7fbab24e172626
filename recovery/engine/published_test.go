//go:build cases

package engine

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/envsubst"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// TestPublishedTemplates plans and drills each published template in two forms: as clusterctl generates it,
// and unchanged with its variables in the plan.
func TestPublishedTemplates(t *testing.T) {
	dir := casetest.Published(t, "providers/templates")
	files, _ := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if len(files) == 0 {
		t.Fatalf("%s has no templates", dir)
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
		t.Run(filepath.Base(file)+" unchanged", func(t *testing.T) { drillTemplate(t, map[string]string{"capi/cluster.yaml": template}, variables) })
		t.Run(filepath.Base(file)+" generated", func(t *testing.T) {
			generated, err := envsubst.Eval(odd.ReplaceAllString(template, "$${$1}"), func(name string) (string, bool) { return variables[name], true })
			if err != nil {
				t.Fatal(err)
			}
			drillTemplate(t, map[string]string{"capi/cluster.yaml": generated}, nil)
		})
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
