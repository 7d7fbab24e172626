//go:build cases

package validate_test

import (
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// TestPublishedRepositories checks that nothing is refused in the repositories of other projects.
func TestPublishedRepositories(t *testing.T) {
	for _, c := range []struct{ repo, path string }{
		{"kube-prometheus", "."},
		{"online-boutique", "kustomize"},
		{"flux-example", "apps/production"},
		{"flux-example", "clusters/staging"},
		{"new-releases/gateway-api", "."},
	} {
		t.Run(c.repo+" "+c.path, func(t *testing.T) { wantRefused(t, casetest.Published(t, c.repo), c.path) })
	}
}
