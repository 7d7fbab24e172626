//go:build real

package gitops

import (
	"fmt"
	"maps"
	"testing"
)

// waitingParent is a Kustomization that waits for its child, which depends on it.
var waitingParent = map[string]string{
	"root/platform.yaml": `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization,
  metadata: {name: platform, namespace: flux-system},
  spec: {interval: 24h, timeout: 30s, wait: true, path: ./platform, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}}`,
	"platform/apps.yaml": `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization,
  metadata: {name: apps, namespace: flux-system},
  spec: {interval: 24h, dependsOn: [{name: platform}], path: ./apps, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}}`,
	"apps/settings.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: default}}`,
}

// TestFluxIsStuckAsPredicted shows that Flux has the deadlock that refloat lint reports.
func TestFluxIsStuckAsPredicted(t *testing.T) {
	b := start(t, flux)
	b.commit(waitingParent)
	b.Says(1, "flux-system/platform waits until Kustomization flux-system/apps is ready",
		"lint", "--git", b.dir, "--path", flux.entry, "--offline")

	c := b.fillByTool("twin")
	want := map[string]any{"flux-system": "ReconciliationSucceeded", "platform": "HealthCheckFailed", "apps": "DependencyNotReady"}
	await(t, "Flux to give up the health check", func() error {
		reasons := map[string]any{}
		for _, u := range c.list(kustomizations) {
			reasons[u.GetName()] = condition(&u, "Ready")["reason"]
		}
		if !maps.Equal(reasons, want) {
			return fmt.Errorf("the Kustomizations have the reasons %v", reasons)
		}
		return nil
	})
}
