//go:build cases

package render

import (
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

func TestPublishedRepositories(t *testing.T) {
	for _, c := range []struct {
		repo, path string
		objects    int // 0 for any number
	}{
		{"kube-prometheus", ".", 131},
		{"kube-prometheus", "manifests", 131},
		{"online-boutique", "kustomize", 35},
		{"online-boutique", "kustomize/tests/memorystore-with-all-components", 49},
		{"online-boutique", "kustomize/tests/service-mesh-istio-with-all-components", 0},
		{"flux-example", "infrastructure/controllers", 0},
		{"flux-example", "apps/production", 0},
		{"flux-example", "clusters/staging", 0},
	} {
		t.Run(c.repo+" "+c.path, func(t *testing.T) {
			if got := renderRepository(t, casetest.Published(t, c.repo), c.path); c.objects > 0 && got != c.objects {
				t.Errorf("%d objects, want %d", got, c.objects)
			}
		})
	}
}
