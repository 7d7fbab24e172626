package gitops

import (
	"errors"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source"
)

func helmEnabled() string {
	return "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: argocd-cm, namespace: argocd}\ndata: {kustomize.buildOptions: --enable-helm}\n"
}

// inflated returns a repository whose overlay uses helmCharts through a base.
func inflated(entry ...string) files {
	return files{
		"s/argo.yaml":                       helmEnabled() + installArgo() + application("web", "overlay"),
		"overlay/kustomization.yaml":        "resources: [../base]\nnamePrefix: p-\nlabels: [{pairs: {env: prod}}]\n",
		"base/kustomization.yaml":           "resources: [own.yaml]\nhelmCharts:\n- name: demo\n  releaseName: rel\n  " + strings.Join(append(entry, "valuesInline: {size: 5}"), "\n  ") + "\n",
		"base/own.yaml":                     "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: own}\n",
		"base/charts/demo/Chart.yaml":       "apiVersion: v2\nname: demo\nversion: 1.0.0\n",
		"base/charts/demo/values.yaml":      "size: 1\ncolor: red\n",
		"base/charts/demo/crds/c.yaml":      crd("example.com", "Widget"),
		"base/charts/demo/templates/c.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: '{{ .Release.Name }}-cm'}\ndata: {size: '{{ .Values.size }}', color: '{{ .Values.color }}', ns: '{{ .Release.Namespace }}'}\n",
		"base/charts/demo/templates/h.yaml": "apiVersion: batch/v1\nkind: Job\nmetadata: {name: hook, annotations: {helm.sh/hook: pre-install}}\n",
	}
}

func TestChartsOfABaseAreInflated(t *testing.T) {
	r := expanded(t, inflated(), Options{}, "s")
	o := object(t, r, "ConfigMap shop/p-rel-cm")
	if got := o.Object["data"].(map[string]any); got["size"] != "5" || got["color"] != "red" || got["ns"] != "default" || o.GetLabels()["env"] != "prod" {
		t.Errorf("%v, labels %v", got, o.GetLabels())
	}
	if o.Origin.File != "base/charts/demo/templates/c.yaml" {
		t.Errorf("comes from %s", o.Origin)
	}
	if hook := object(t, r, "Job.batch shop/p-hook"); hook.Rules == nil || hook.Rules.Hook == nil {
		t.Errorf("the hook has the rules %+v", hook.Rules)
	}
	object(t, r, "ConfigMap shop/p-own")
	if text := strings.Join(listing(r), " "); strings.Contains(text, "widgets.example.com") {
		t.Errorf("definitions come without includeCRDs: %s", text)
	}
	with := expanded(t, inflated("namespace: deep", "includeCRDs: true", "skipHooks: true", "valuesMerge: merge"), Options{}, "s")
	if got := object(t, with, "ConfigMap shop/p-rel-cm").Object["data"].(map[string]any); got["size"] != "1" || got["ns"] != "deep" {
		t.Errorf("%v", got)
	}
	object(t, with, "CustomResourceDefinition.apiextensions.k8s.io widgets.example.com")
	if text := strings.Join(listing(with), " "); strings.Contains(text, "Job") {
		t.Errorf("a hook comes although skipHooks is set: %s", text)
	}
}

func TestInflatedChartsComeFromRepositories(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	repo := inflated()
	repo["base/kustomization.yaml"] = "namespace: web\nhelmCharts: [{name: web, repo: https://charts.example.com, version: 1.0.0, releaseName: w}]\n"
	o := Options{Sources: source.Options{Mirrors: source.Mirrors{{From: "https://charts.example.com", To: server.Repository()}}}}
	r := expanded(t, repo, o, "s")
	if len(r.Pins) != 1 || r.Pins[0].Chart != "web" || r.Pins[0].Version != "1.0.0" {
		t.Errorf("charts %+v", r.Pins)
	}
	o.Offline = true
	if r = expanded(t, repo, o, "s"); len(r.Skipped) != 1 || !errors.Is(r.Skipped[0].Err, manifests.Offline) || !strings.Contains(r.Skipped[0].Error(), "base/kustomization.yaml:2: helmCharts cannot be rendered: it needs chart web 1.0.0 of https://charts.example.com, which is not fetched offline") {
		t.Errorf("skipped %+v", r.Skipped)
	}
}

// Kustomizations that need a program are reported, and the others are still expanded.
func TestKustomizationsThatNeedAProgramAreSkipped(t *testing.T) {
	other := application("other", "plain")
	for name, c := range map[string]struct {
		change func(files)
		want   string
	}{
		"not enabled": {func(f files) {
			f["s/argo.yaml"] = strings.Replace(f["s/argo.yaml"], "--enable-helm", "--load-restrictor=None", 1)
		}, "base/kustomization.yaml:3: helmCharts is not supported here, because it runs the helm program"},
		"a name template": {func(f files) {
			f["base/kustomization.yaml"] = "helmCharts: [{name: demo, nameTemplate: '{{ now }}'}]\n"
		}, "chart demo has a template"},
		"generator": {func(f files) {
			f["base/kustomization.yaml"] = "generators: [g.yaml]\n"
			f["base/g.yaml"] = "apiVersion: viaduct.ai/v1\nkind: ksops\nmetadata: {name: g}\nsecretFrom: [{files: [x]}]\n"
		}, "base/g.yaml:1: ksops of viaduct.ai/v1 is a kustomize plugin"},
		"inline transformer": {func(f files) {
			f["base/kustomization.yaml"] = "resources: [own.yaml]\ntransformers:\n- |-\n  apiVersion: example.com/v1\n  kind: Mine\n  metadata: {name: g}\n"
		}, "Mine of example.com/v1 is a kustomize plugin"},
		"old field": {func(f files) { f["base/kustomization.yaml"] = "helmChartInflationGenerator: [{chartName: demo}]\n" }, "helmChartInflationGenerator is not supported"},
	} {
		t.Run(name, func(t *testing.T) {
			repo := inflated()
			repo["s/other.yaml"], repo["plain/a.yaml"] = other, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
			c.change(repo)
			r := expanded(t, repo, Options{}, "s")
			if len(r.Skipped) != 1 || !r.Skipped[0].Unchecked() || !strings.Contains(r.Skipped[0].Error(), c.want) {
				t.Errorf("skipped %+v, want %q", r.Skipped, c.want)
			}
			object(t, r, "ConfigMap shop/a")
		})
	}
	// An error of kustomize itself stays an error.
	bad := inflated("valuesMerge: mix")
	refused(t, bad, Options{}, "s", "base/kustomization.yaml:3: helmCharts cannot be rendered", "use merge, override or replace")
}

func TestEachOverlayPassesItsNamespaceToACommonChart(t *testing.T) {
	r := expanded(t, files{
		"s/kustomization.yaml": "namespace: outer\nresources: [../b, ../a]\n",
		"a/kustomization.yaml": "namespace: a\nnamePrefix: a-\nresources: [../base]\n", "b/kustomization.yaml": "namePrefix: b-\nresources: [../base]\n",
		"base/kustomization.yaml": "helmCharts: [{name: c}]\n", "base/charts/c/Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
		"base/charts/c/templates/a.yaml": cm("in-{{ .Release.Namespace }}"),
	}, Options{}, "s")
	same(t, "objects", listing(r), "ConfigMap x/a-in-a < s", "ConfigMap x/b-in-outer < s")
}
