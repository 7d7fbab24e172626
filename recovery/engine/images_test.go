package engine

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/images"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/lint"
)

func TestTheAnswerOfARegistryOverrulesTheTable(t *testing.T) {
	const image = "old.example.com/web:1"
	table, err := retired.Parse("image\told.example.com/\t-\tgone\t2026-01\tit was closed\t-\thttps://example.com/a https://example.com/b\n")
	if err != nil {
		t.Fatal(err)
	}
	rendered := &Rendered{State: []manifests.Object{{Unstructured: &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"namespace": "default", "name": "web"},
		"spec": map[string]any{"containers": []any{map[string]any{"name": "web", "image": image}}},
	}}}}}
	for _, c := range []struct {
		status images.Status
		policy v1alpha1.ImagePolicy
		errors int
	}{
		{images.Available, "", 0}, {images.NotFound, "", 0}, {images.NoAccess, "", 1}, {images.Skipped, "", 1}, {images.NoAccess, v1alpha1.ImagesWarn, 0},
	} {
		checked := rendered.Checked([]images.Image{{Name: image, Result: images.Result{Status: c.status}}}, c.policy)
		report, err := New(Options{Retired: table}).Lint(checked, v1alpha1.RecoveryPlanSpec{}, time.Date(2026, 12, 26, 0, 0, 0, 0, time.UTC))
		if err != nil || report.Count(lint.Error) != c.errors {
			t.Errorf("%+v: %+v, %v", c, report, err)
		}
	}
}
