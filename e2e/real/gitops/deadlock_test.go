//go:build real

package gitops

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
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

// lateNamespace is a Kustomization with an object in a namespace, and one with that Namespace, which depends on it.
var lateNamespace = map[string]string{
	"root/settings.yaml": `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization,
  metadata: {name: settings, namespace: flux-system},
  spec: {interval: 24h, path: ./settings, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}}`,
	"root/shop.yaml": `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization,
  metadata: {name: shop, namespace: flux-system},
  spec: {interval: 24h, dependsOn: [{name: settings}], path: ./shop, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}}`,
	"settings/settings.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}}`,
	"shop/namespace.yaml":    `{apiVersion: v1, kind: Namespace, metadata: {name: shop}}`,
}

func TestFluxIsStuckAtALateNamespace(t *testing.T) {
	b := start(t, flux)
	b.commit(lateNamespace)
	b.Says(0, "Flux alone would be stuck", "lint", "--git", b.dir, "--path", flux.entry, "--offline")

	awaitDeadlock(t, b, "settings", `namespaces "shop" not found`, "shop")
}

// awaitDeadlock lets Flux fill a cluster. It waits until one Kustomization fails with a message, and another waits for it.
func awaitDeadlock(t *testing.T, b *bed, failing, message, waiting string) {
	t.Helper()
	c := b.fillByTool("twin")
	await(t, "Flux to fail at "+failing, func() error {
		ready := map[string]map[string]any{}
		for _, u := range c.list(kustomizations) {
			ready[u.GetName()] = condition(&u, "Ready")
		}
		failed := strings.Contains(nested.String(ready[failing], "message"), message)
		if !failed || ready[waiting]["reason"] != "DependencyNotReady" {
			return fmt.Errorf("the Kustomizations have the conditions %v", ready)
		}
		return nil
	})
}

// lateVariables is a Kustomization that takes its variables from one that depends on it.
var lateVariables = map[string]string{
	"root/shop.yaml": `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization,
  metadata: {name: shop, namespace: flux-system},
  spec: {interval: 24h, path: ./shop, prune: true, sourceRef: {kind: GitRepository, name: flux-system},
    postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}}}`,
	"root/settings.yaml": `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization,
  metadata: {name: settings, namespace: flux-system},
  spec: {interval: 24h, dependsOn: [{name: shop}], path: ./settings, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}}`,
	"settings/settings.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: flux-system}, data: {COLOR: blue}}`,
	"shop/shop.yaml":         `{apiVersion: v1, kind: ConfigMap, metadata: {name: shop, namespace: default}}`,
}

func TestFluxIsStuckAtLateVariables(t *testing.T) {
	b := start(t, flux)
	b.commit(lateVariables)
	b.Says(0, "takes values from ConfigMap flux-system/settings", "lint", "--git", b.dir, "--path", flux.entry, "--offline")

	awaitDeadlock(t, b, "shop", `"settings" not found`, "settings")
}

// besideItsTemplate is a chart whose templates have a custom resource and its CRD.
var besideItsTemplate = map[string]string{
	"root/widgets.yaml": `{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: widgets, namespace: flux-system},
  spec: {interval: 24h, chart: {spec: {chart: ./widgets, sourceRef: {kind: GitRepository, name: flux-system}}}}}`,
	"widgets/Chart.yaml":            `{apiVersion: v2, name: widgets, version: 1.0.0}`,
	"widgets/templates/widget.yaml": "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: one}\n",
	"widgets/templates/crd.yaml": `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`,
}

func TestFluxIsStuckBesideATemplate(t *testing.T) {
	b := start(t, flux)
	b.commit(besideItsTemplate)
	b.Says(0, "the CRD is a template of the same chart", "lint", "--git", b.dir, "--path", flux.entry, "--offline")

	c := b.fillByTool("twin")
	await(t, "Helm to miss the kind", func() error {
		var message string
		for _, u := range c.list(helmReleases) {
			message = nested.String(condition(&u, "Released"), "message")
		}
		if !strings.Contains(message, "ensure CRDs are installed first") {
			return fmt.Errorf("the release says %q", message)
		}
		return nil
	})
}

// besideItsPackage has a package of Crossplane, and an object whose CRD that package would install.
var besideItsPackage = map[string]string{
	"root/crd.yaml": `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: providers.pkg.crossplane.io},
  spec: {group: pkg.crossplane.io, scope: Cluster, names: {kind: Provider, plural: providers}, versions: [{name: v1, served: true,
    storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`,
	"root/provider.yaml": `{apiVersion: pkg.crossplane.io/v1, kind: Provider, metadata: {name: kubernetes},
  spec: {package: "example.com/packages/provider-kubernetes:v1"}}`,
	"root/config.yaml": `{apiVersion: kubernetes.m.crossplane.io/v1alpha1, kind: ProviderConfig, metadata: {name: local}}`,
}

// TestArgoCDIsStuckBesideAPackage needs no Crossplane, because Argo CD does not even apply the package.
func TestArgoCDIsStuckBesideAPackage(t *testing.T) {
	b := start(t, argoCD)
	b.commit(besideItsPackage)
	b.Says(0, "Argo CD alone would be stuck", "lint", "--git", b.dir, "--path", argoCD.entry, "--offline")

	c := b.fillByTool("twin")
	await(t, "Argo CD to refuse the sync", func() error {
		var message string
		for _, app := range c.list(applications) {
			message = nested.String(app.Object, "status", "operationState", "message")
		}
		if !strings.Contains(message, "tasks are not valid") {
			return fmt.Errorf("its operation says %q", message)
		}
		return nil
	})
	for _, crd := range c.list(schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}) {
		if crd.GetName() == "providers.pkg.crossplane.io" {
			t.Error("Argo CD has applied a part of the Application")
		}
	}
}
