//go:build e2e

package verify_test

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/verify"
)

func withoutHealth(t *testing.T, texts ...string) (objects []manifests.Object) {
	t.Helper()
	for _, text := range texts {
		objects = append(objects, ruled(fromYAML(t, text), manifests.Rules{HealthIgnored: true}))
	}
	return objects
}

// The patches are what Argo CD 3.4 writes. The suite in e2e/real/gitops has the same with the real programs.
func TestWhatArgoCDWritesItselfIsNoChange(t *testing.T) {
	const (
		namespace = "stock"
		server    = "argocd-server"
		generator = `{"spec":{"generators":[{"git":{"repoURL":"a","template":{"metadata":{},"spec":{"destination":{},"project":""}}}}]}}`
	)
	crd := func(kind, plural string) string {
		return `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ` + plural + `.argoproj.io},
			spec: {group: argoproj.io, scope: Namespaced, names: {kind: ` + kind + `, plural: ` + plural + `}, versions: [{name: v1alpha1,
			served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`
	}
	objects := withoutHealth(t, crd("Application", "applications"), crd("ApplicationSet", "applicationsets"),
		`{apiVersion: v1, kind: Namespace, metadata: {name: stock}}`,
		`{apiVersion: v1, kind: Secret, metadata: {name: argocd-secret, namespace: stock}, type: Opaque}`,
		`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop, namespace: stock},
			spec: {source: {path: shop, directory: {recurse: false}}}}`,
		`{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: teams, namespace: stock},
			spec: {generators: [{git: {repoURL: a}}]}}`)
	applied(t, objects)
	applications := schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: "applications"}
	sets := applications.GroupVersion().WithResource("applicationsets")
	changed := func() (paths []string) {
		for _, f := range verified(t, objects, verify.Options{}).Changed {
			for _, c := range f.Changes {
				paths = append(paths, f.ID.Name+" "+c.Path)
			}
		}
		slices.Sort(paths)
		return paths
	}

	patched(t, secrets, namespace, "argocd-secret", `{"stringData":{"admin.password":"a","server.secretkey":"b"}}`, server)
	patched(t, sets, namespace, "teams", generator, "argocd-applicationset-controller")
	patched(t, applications, namespace, "shop", `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"normal"}},"operation":{"sync":{}},
		"spec":{"source":{"directory":{"recurse":null,"jsonnet":{}}}},"status":{"operationState":{"phase":"Terminating"}}}`, server)
	if got := changed(); len(got) > 0 {
		t.Errorf("after a start, a refresh and a sync: %q", got)
	}

	patched(t, secrets, namespace, "argocd-secret", `{"stringData":{"webhook":"a"}}`, server)
	patched(t, applications, namespace, "shop", `{"spec":{"source":{"directory":{"exclude":"*.json"}},"syncPolicy":{"automated":{}}}}`, server)
	patched(t, sets, namespace, "teams", `{"spec":{"generators":[{"git":{"repoURL":"a","template":{"spec":{"project":"b"}}}}]}}`, server)
	want := []string{
		"argocd-secret data.webhook", "shop spec.source.directory.exclude", "shop spec.syncPolicy", "teams spec.generators[0].git.template",
	}
	if got := changed(); !slices.Equal(got, want) {
		t.Errorf("after edits in Argo CD: %q, want %q", got, want)
	}
}

// After a later commit, the cluster has the hook under the name that Argo CD gave it.
func TestAHookWithAGeneratedNameIsNotMissing(t *testing.T) {
	objects := withoutHealth(t, `{apiVersion: v1, kind: Namespace, metadata: {name: later}}`)
	applied(t, objects)
	hook := fromYAML(t, `{apiVersion: v1, kind: ConfigMap, metadata: {generateName: smoke-, namespace: later}}`)
	hook.Rules = &manifests.Rules{Hook: &manifests.Hook{}}
	argocd.NameHook(hook, hook.Rules, "abc")
	only(t, "missing", verified(t, append(objects, hook), verify.Options{}).Missing, "", "")
}
