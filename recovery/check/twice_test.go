package check

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
)

func TestJobsRunAgain(t *testing.T) {
	job := func(name string, rules *manifests.Rules) manifests.Object {
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "batch/v1", "kind": "Job"}}
		u.SetName(name)
		return manifests.Object{Unstructured: u, Rules: rules}
	}
	state := []manifests.Object{job("import", nil), job("migrate", &manifests.Rules{Hook: &manifests.Hook{}})}
	s := &Subject{Manifests: &rendering.Result{Rendered: &engine.Rendered{State: state}}}
	if found := jobsRunAgain(t.Context(), s); len(found) != 1 || found[0].Severity != Warning || !strings.HasSuffix(found[0].Message, ": Job.batch import") {
		t.Errorf("found %v", found)
	}
}
