package engine

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/kinds/retired"
)

func TestTheAnswerOfARegistryOverrulesTheTable(t *testing.T) {
	const image = "minio/mc:1"
	rendered := &Rendered{State: []manifests.Object{{Unstructured: &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"namespace": "default", "name": "web"},
		"spec": map[string]any{"containers": []any{map[string]any{"name": "web", "image": image}}},
	}}}}}
	for _, c := range []struct {
		status images.Status
		policy v1beta1.ImagePolicy
		errors int
	}{
		{images.Available, "", 0}, {images.NotFound, "", 0}, {images.NoAccess, "", 1},
		{images.Offline, "", 1}, {images.NoAccess, v1beta1.ImagesWarn, 0},
	} {
		checked := rendered.Checked([]images.Image{{Name: image, Status: c.status}}, c.policy)
		report, err := New(Options{}).Lint(checked, v1beta1.RecoveryPlanSpec{}, retired.Builtin().Checked())
		if err != nil || report.Count(lint.Error) != c.errors {
			t.Errorf("%+v: %+v, %v", c, report, err)
		}
	}
}
