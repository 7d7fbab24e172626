//go:build cases

package main

import (
	"testing"
	"testing/fstest"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// TestPublishedRepositories is TestFluxFindsNothingToChange for the repositories of other projects.
func TestPublishedRepositories(t *testing.T) {
	handOverAll(t, map[string]handOver{
		"kube-prometheus": {
			files: mounted(t, fstest.MapFS{"clusters/dev/a.yaml": entry("monitoring", "./state")}, "state", casetest.Published(t, "kube-prometheus")),
			path:  "clusters/dev", least: 100,
		},
		"online-boutique": {
			files: mounted(t, fstest.MapFS{
				"clusters/dev/a.yaml": entry("shop", "./state"),
				"state/kustomization.yaml": file("namespace: default\nresources: [../online-boutique/kustomize/base]\n" +
					"components: [../online-boutique/kustomize/components/network-policies, ../online-boutique/kustomize/components/non-public-frontend]\n"),
			}, "online-boutique", casetest.Published(t, "online-boutique")),
			path: "clusters/dev", least: 30,
		},
	})
}
