package gitops

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/order"
)

// selfManaged returns a root directory with an AppProject in an early wave and, in a later one, the
// Application that installs Argo CD itself.
func selfManaged() files {
	toArgo := func(app string) string { return strings.Replace(app, "namespace: shop", "namespace: argocd", 1) }
	early := func(wave, object string) string {
		return strings.Replace(object, "namespace: argocd", "namespace: argocd, annotations: {argocd.argoproj.io/sync-wave: '"+wave+"'}", 1)
	}
	return files{
		"entry/root.yaml":      toArgo(application("root", "root")),
		"root/project.yaml":    early("-10", "apiVersion: argoproj.io/v1alpha1\nkind: AppProject\nmetadata: {name: default, namespace: argocd}\nspec: {}\n"),
		"root/note.yaml":       early("-5", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: note, namespace: argocd}\n"),
		"root/argocd.yaml":     waved(0, toArgo(application("argocd", "install"))),
		"install/install.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: argocd}\n" + installArgo(),
		"install/server.yaml":  plainCM("server"),
	}
}

// TestArgoCDIsInstalledByItsOwnRoot checks that the CRDs and the namespace for the root's objects
// may come from a later Application of the root.
func TestArgoCDIsInstalledByItsOwnRoot(t *testing.T) {
	health := "resource.customizations.health.argoproj.io_Application: |\n    return {status = obj.status.health.status}"
	for name, tt := range map[string]struct{ path, settings string }{
		"read from the directory":     {path: "root"},
		"declared by an Application":  {path: "entry"},
		"with health of Applications": {path: "entry", settings: settings(health)},
	} {
		t.Run(name, func(t *testing.T) {
			repo := selfManaged()
			repo["install/server.yaml"] += tt.settings
			r := expanded(t, repo, Options{}, tt.path)
			g, err := order.Build(r.Objects, order.Options{Units: r.Units})
			if err != nil {
				t.Fatal(err)
			}
			if len(g.Warnings) > 0 {
				t.Errorf("warnings %q", g.Warnings)
			}
			at := map[string]int{}
			for _, n := range g.Nodes[:g.Len()] {
				at[n.Object.ID().String()] = n.Wave
			}
			for id, wave := range map[string]int{
				"Namespace argocd": 1, "CustomResourceDefinition.apiextensions.k8s.io appprojects.argoproj.io": 1,
				"AppProject.argoproj.io argocd/default": 2, "ConfigMap argocd/note": 3, "ConfigMap argocd/server": 4,
			} {
				if at[id] != wave {
					t.Errorf("%s goes in wave %d, not %d", id, at[id], wave)
				}
			}
		})
	}
}

// TestOtherKindsKeepTheirWaves uses a CRD that comes too late and that Argo CD itself does not
// need. Argo CD would wait forever, and so would a run.
func TestOtherKindsKeepTheirWaves(t *testing.T) {
	repo := selfManaged()
	repo["install/widgets.yaml"] = crd("example.com", "Widget")
	repo["root/widget.yaml"] = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: w, namespace: argocd, annotations: {argocd.argoproj.io/sync-wave: '-5'}}\n"
	r := expanded(t, repo, Options{}, "root")
	if _, err := order.Build(r.Objects, order.Options{Units: r.Units}); err == nil || !strings.Contains(err.Error(), "dependency cycle") {
		t.Errorf("error %v", err)
	}
}
