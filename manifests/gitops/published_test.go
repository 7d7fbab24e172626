//go:build cases

package gitops

import (
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// The official example of Flux expands without changes.
func TestPublishedFluxExample(t *testing.T) {
	expandFleet(t, casetest.Published(t, "flux-example"), "infrastructure/configs/cluster-issuers.yaml", "https://stefanprodan.github.io/podinfo")
}
