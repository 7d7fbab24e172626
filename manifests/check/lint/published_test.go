//go:build cases

package lint_test

import (
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// The repositories of other projects have only known findings.
func TestPublishedRepositories(t *testing.T) {
	undefined := func(kinds ...string) (want []string) {
		for _, k := range kinds {
			want = append(want, "error missing-definition "+k)
		}
		return want
	}
	for _, c := range []struct {
		repo, path string
		want       []string
	}{
		{"kube-prometheus", ".", nil},
		{"online-boutique", "kustomize", []string{"error namespace-required Service adservice"}},
		// Flux is installed by its bootstrap, so there is one warning.
		{"flux-example", "apps/production", []string{"warning missing-definition HelmRelease.helm.toolkit.fluxcd.io podinfo/podinfo"}},
		{"flux-example", "infrastructure/controllers", []string{"warning missing-definition HelmRelease.helm.toolkit.fluxcd.io cert-manager/cert-manager"}},
		{"flux-example", "infrastructure/configs", append(undefined("ClusterIssuer.cert-manager.io letsencrypt", "GatewayClass.gateway.networking.k8s.io envoy",
			"Gateway.gateway.networking.k8s.io envoy-gateway-system/envoy"), "error missing-namespace Gateway.gateway.networking.k8s.io envoy-gateway-system/envoy")},
		{"flux-example", "clusters/production", []string{
			"warning missing-definition Kustomization.kustomize.toolkit.fluxcd.io flux-system/apps",
		}},
	} {
		t.Run(c.repo+" "+c.path, func(t *testing.T) {
			same(t, ids(t, renderedPath(t, casetest.Published(t, c.repo), c.path)), c.want...)
		})
	}
}

func TestPublishedPolicyOfGatewayAPI(t *testing.T) {
	wantOne(t, rendered(t, casetest.Published(t, "new-releases/gateway-api"), lint.Input{}), `bundle version "v1.4.1"`, "refused-definition")
}
