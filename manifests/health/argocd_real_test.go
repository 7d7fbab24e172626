//go:build real

package health_test

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// TestExamplesOfArgoCD checks that each health check of Argo CD gives the answers of its own tests.
func TestExamplesOfArgoCD(t *testing.T) {
	source := os.Getenv("ARGOCD_SOURCE")
	if source == "" {
		t.Fatal("ARGOCD_SOURCE is not set; run make test-real SUITE=compat")
	}
	// The guide tells users to copy this directory.
	const checks = "resource_customizations"
	dir := t.TempDir()
	if err := os.CopyFS(filepath.Join(dir, checks), os.DirFS(filepath.Join(source, checks))); err != nil {
		t.Fatal(err)
	}
	if err := kinds.Load(dir); err != nil {
		t.Fatal(err)
	}
	defer kinds.Load("")
	answers := map[string]health.Status{"Healthy": health.Healthy, "Suspended": health.Healthy, "Degraded": health.Failed}
	files, _ := filepath.Glob(filepath.Join(dir, checks, "*/*/health_test.yaml"))
	examples := 0
	for _, file := range files {
		var all struct {
			Tests []struct {
				InputPath    string
				HealthStatus struct{ Status string }
			}
		}
		readYAML(t, file, &all)
		for _, test := range all.Tests {
			u, input := &unstructured.Unstructured{}, filepath.Join(filepath.Dir(file), test.InputPath)
			readYAML(t, input, u)
			if kinds.HealthScript(u.GroupVersionKind().GroupKind()) == nil {
				t.Log("no check for", input)
				continue
			}
			examples++
			want := cmp.Or(answers[test.HealthStatus.Status], health.Progressing)
			got := health.Assess(u, health.Environment{Check: func(id manifests.ID) *manifests.HealthCheck { return kinds.HealthScript(id.GroupKind()) }})
			// Refloat waits for an object that is being deleted or whose status is outdated, whatever a check says.
			deleting := strings.HasPrefix(got.Message, "it is being deleted")
			outdated := strings.HasPrefix(got.Message, "its controller has seen")
			if got.Status != want && !deleting && !outdated {
				t.Errorf("%s: %+v, want %s", input, got, want)
			}
		}
	}
	t.Logf("%d examples of %d checks", examples, len(files))
	if examples == 0 {
		t.Error(source, "has no examples")
	}
}

func readYAML(t *testing.T, file string, into any) {
	t.Helper()
	content, err := os.ReadFile(file)
	if err == nil {
		err = yaml.Unmarshal(content, into)
	}
	if err != nil {
		t.Errorf("%s: %v", file, err)
	}
}
