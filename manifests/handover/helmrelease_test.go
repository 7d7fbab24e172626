//go:build e2e

package handover

import (
	"encoding/json"
	"fmt"
	"os"
	"testing"

	helmrelease "helm.sh/helm/v4/pkg/release/v1"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
)

// The digests were computed with the types of helm-controller 1.6.3 and Helm 4.2.4, and with those of Helm 3.19.0,
// which helm-controller 1.4 has. With another digest, the controller upgrades the release.
func TestDigestsOfHelmController(t *testing.T) {
	text, err := os.ReadFile("testdata/release.json")
	must(t, err)
	var stored helmrelease.Release
	must(t, json.Unmarshal(text, &stored))
	definition := manifests.Object{Unstructured: parse(t, `{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, spec: {
  commonMetadata: {labels: {team: a}, annotations: {note: b}},
  postRenderers: [{kustomize: {images: [{newTag: "2", name: web}], patches: [{target: {name: web, kind: Deployment}, patch: "[]"}]}}]}}`)}
	for helm3, want := range map[bool]string{
		false: "sha256:f2c0ef25c6a715a2f94f5b7d0b3eb27e3ffbe140ac765d4d4f8bb6caaeb4d16e",
		true:  "sha256:a271bc4b37ac8f2b8ecbc0bc849b3f886afe109fe80e503a8543ba3e91215d54",
	} {
		status, err := installedStatus(gitops.Handover{Helm3: helm3}, definition, &stored)
		must(t, err)
		for name, pair := range map[string][2]any{
			"revision":       {status["history"].([]any)[0].(map[string]any)["digest"], want},
			"post-renderers": {status["observedPostRenderersDigest"], "sha256:309b5dd4475885a5991983576ed23d5fac89bd92d7fe086b77c8f682e8e7ce54"},
			"metadata":       {status["observedCommonMetadataDigest"], "sha256:cfe1debe67617758a56225078e7a090c353e9522007601710235df9329b03d87"},
		} {
			if fmt.Sprint(pair[0]) != pair[1] {
				t.Errorf("Helm 3: %t; the digest of the %s is %s, want %s", helm3, name, pair[0], pair[1])
			}
		}
	}
}
