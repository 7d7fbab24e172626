//go:build cases

package stories

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

func TestPublishedRepositories(t *testing.T) {
	mostlyWaits(t) // for its subtests
	for name, repo := range publishedRepositories(t) {
		t.Run(name, func(t *testing.T) {
			parallel(t)
			rebuildAndDelete(t, name, repo)
		})
	}
}

func publishedRepositories(t *testing.T) map[string]*repository {
	repos := map[string]*repository{}
	repos["kube-prometheus"] = newRepository(t, filesOf(t, casetest.Published(t, "kube-prometheus"), "state/"))
	boutique := filesOf(t, casetest.Published(t, "online-boutique/kustomize"), "kustomize/")
	boutique["state/kustomization.yaml"] = `apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: default
resources: [../kustomize/base]
components:
  - ../kustomize/components/network-policies
  - ../kustomize/components/non-public-frontend
  - ../kustomize/components/single-shared-session
  - ../kustomize/components/without-loadgenerator
  - ../kustomize/components/cymbal-branding
`
	repos["online-boutique"] = newRepository(t, boutique)
	flux := filesOf(t, casetest.Published(t, "flux-example"), "")
	// This is its plain part. TestRealChartsOfFluxExample in try uses the Flux entry points. The definitions come
	// from charts, which are not in the repository.
	inCluster := func(definition string) string {
		return strings.Replace(definition, "scope: Namespaced", "scope: Cluster", 1)
	}
	flux["state/definitions.yaml"] = inCluster(definition("cert-manager.io", "v1", "ClusterIssuer")) +
		inCluster(definition("gateway.networking.k8s.io", "v1", "GatewayClass")) +
		definition("gateway.networking.k8s.io", "v1", "Gateway") +
		"---\napiVersion: v1\nkind: Namespace\nmetadata: {name: envoy-gateway-system}\n"
	flux["state/kustomization.yaml"] = `apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - definitions.yaml
  - ../infrastructure/configs
`
	repos["flux-example"] = newRepository(t, flux)
	return repos
}

// rebuildAndDelete rebuilds, verifies, deletes and rebuilds a cluster from the path state of a repository.
func rebuildAndDelete(t *testing.T, name string, repo *repository) {
	plan := repo.plan(t, name, "", "state")
	first := parseReport(t, box.must(t, "rebuild", "-f", plan, "--confirm", name, "-o", "json").stdout)
	assertVerified(t, first)
	uid := clusterUID(t, name)

	second := parseReport(t, box.must(t, "rebuild", name, "-n", "default", "--confirm", name, "--again", "-o", "json").stdout)
	assertVerified(t, second)
	if again := clusterUID(t, name); again == uid {
		t.Errorf("the cluster still has UID %s: it was not recreated", uid)
	}
	box.must(t, "verify", name, "-n", "default")

	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
	assertGone(t, name)

	third := parseReport(t, box.must(t, "rebuild", name, "-n", "default", "--confirm", name, "-o", "json").stdout)
	assertVerified(t, third)
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
	assertGone(t, name)
}
