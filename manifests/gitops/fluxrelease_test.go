package gitops

import (
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source"
)

// rendersText checks that the printed form of an object contains the text.
func rendersText(t *testing.T, r *Result, want string) {
	t.Helper()
	var all string
	for _, o := range r.Objects {
		all += fmt.Sprintln(o.Object)
	}
	if !strings.Contains(all, want) {
		t.Errorf("no %q in\n%s", want, all)
	}
}

func fluxDeployment(name, version, gates string) string {
	return fluxObject("apps/v1", "Deployment", name,
		fmt.Sprintf("template: {spec: {containers: [{name: manager, image: 'fluxcd/%s:v%s', args: ['--feature-gates=%s']}]}}", name, version, gates))
}

func TestTheInstalledKustomizeControllerIsFollowed(t *testing.T) {
	repo := files{
		"s/k.yaml":               kustomization("app", "app", "postBuild: {substitute: {A: a}}", "images: [{name: a, newName: b}]") + kustomization("flux", "flux"),
		"app/kustomization.yaml": "resources: [pod.yaml]\nimages: [{name: a, newTag: new}]",
		"app/pod.yaml":           fluxObject("v1", "Pod", "'pod${UNSET}'", "containers: [{name: a, image: 'a:old'}]"),
	}
	for _, c := range []struct{ flux, follows, image string }{
		{fluxDeployment("kustomize-controller", "1.7.3", ""), "2.7", "b:old"},
		{fluxDeployment("kustomize-controller", "1.9.5", "StrictPostBuildSubstitutions=false"), "2.9", "b:new"},
		{fluxObject("fluxcd.controlplane.io/v1", "FluxInstance", "flux", "distribution: {version: 2.8.x}"), "2.8", "b:old"},
	} {
		r := expanded(t, repo.with(files{"flux/flux.yaml": c.flux}), Options{}, "s")
		same(t, "follows", r.Follows, "Flux "+c.follows+" with Helm 4")
		rendersText(t, r, "image:"+c.image)
	}
	refused(t, repo.with(files{"flux/flux.yaml": cm("none")}), Options{}, "s", "UNSET", "the manifests do not tell its version")
}

func TestTheInstalledHelmControllerIsFollowed(t *testing.T) {
	repo := files{
		"s/r.yaml":           helmRelease("app", "chart: {spec: {chart: c, sourceRef: {kind: GitRepository, name: flux-system}}}"),
		"c/Chart.yaml":       "{apiVersion: v2, name: c, version: 1.0.0}",
		"c/crds/a.yaml":      cm("stray"),
		"c/templates/a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: hook, annotations: {helm.sh/hook: pre-install}}}",
	}
	for version, want := range map[string][2]int{"1.4.0": {3, 0}, "1.5.5": {2, 0}, "1.6.4": {2, 2}} {
		r := expanded(t, repo.with(files{"s/flux.yaml": fluxDeployment("helm-controller", version, "")}), Options{}, "s")
		if got := [2]int{len(r.Objects), len(object(t, r, "ConfigMap flux-system/hook").GetLabels())}; got != want {
			t.Errorf("%s: objects and labels of the hook: %v, want %v", version, got, want)
		}
	}
}

func TestTheDigestIsPartOfTheVersionOfAChartRef(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	repo := files{"s/all.yaml": helmRelease("web", "chartRef: {kind: OCIRepository, name: o}") +
		fluxObject("source.toolkit.fluxcd.io/v1", "OCIRepository", "o", "url: oci://registry.example.com/team/web", "ref: {tag: 1.0.0}")}
	o := Options{Sources: source.Options{ChartCacheDir: t.TempDir(), Mirrors: source.Mirrors{{From: "oci://registry.example.com/team", To: server.OCI()}}}}
	for range 2 { // the second time from the cache
		r := expanded(t, repo, o, "s")
		rendersText(t, r, "1.0.0+"+strings.TrimPrefix(server.ManifestDigest("web", "1.0.0"), "sha256:")[:12])
		o.Sources.Pins = r.Pins
	}
}

func TestAReadyExpressionReplacesTheWait(t *testing.T) {
	repo := files{"s/k.yaml": kustomization("a", "a") + kustomization("b", "b", "dependsOn: [{name: a, readyExpr: dep.spec.prune}]"), "a/a.yaml": cm("a"), "b/b.yaml": cm("b")}
	for gates, want := range map[string]int{"": 0, "AdditiveCELDependencyCheck=true": 1} {
		r := expanded(t, repo.with(files{"s/flux.yaml": fluxDeployment("kustomize-controller", "1.9.5", gates)}), Options{}, "s")
		if len(r.Units[2].After) != want {
			t.Errorf("with %q: %v", gates, plan(r))
		}
	}
}

func TestWhichOfTwoCRDsWins(t *testing.T) {
	release := func(name string, spec ...string) string {
		return helmRelease(name, append(spec, "chart: {spec: {chart: "+name+", sourceRef: {kind: GitRepository, name: flux-system}}}")...)
	}
	repo := files{}
	for _, name := range []string{"first", "second"} {
		repo[name+"/Chart.yaml"] = "{apiVersion: v2, name: c, version: 1.0.0}"
		repo[name+"/crds/a.yaml"] = strings.Replace(crd("example.com", "Widget"), "plural:", "shortNames: ["+name+"], plural:", 1)
	}
	instance := func(version string) string {
		return fluxObject("fluxcd.controlplane.io/v1", "FluxInstance", "flux", "distribution: {version: "+version+"}")
	}
	for _, c := range []struct{ flux, install, want string }{
		{"", "{}", "first"},
		{"", "{crds: CreateReplace}", "second"},
		{fluxDeployment("helm-controller", "1.4.5", ""), "{}", "first"},
		{fluxDeployment("helm-controller", "1.6.4", ""), "{}", "second"},
		{fluxDeployment("helm-controller", "1.6.4", ""), "{serverSideApply: false}", "first"},
		{fluxDeployment("helm-controller", "1.6.4", "UseHelm3Defaults=true"), "{}", "first"},
		{fluxDeployment("helm-controller", "1.6.5", ""), "{}", "first"},
		{instance("2.9.5"), "{}", "second"},
		{instance("2.9.x"), "{}", "first"},
	} {
		repo["s/all.yaml"] = c.flux + release("first") + release("second", "dependsOn: [{name: first}]", "install: "+c.install)
		if got := object(t, expanded(t, repo, Options{}, "s"), "CustomResourceDefinition.apiextensions.k8s.io widgets.example.com").Origin.File; got != c.want+"/crds/a.yaml" {
			t.Errorf("%v: %s wins", c, got)
		}
	}
}

func TestAnInlineOCIRepository(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	o := Options{Sources: source.Options{ChartCacheDir: t.TempDir(), Mirrors: source.Mirrors{{From: "oci://registry.example.com/team", To: server.OCI()}}}}
	inline := func(more string) files {
		return files{"s/all.yaml": helmRelease("web", "chart: {kind: OCIRepository, spec: {url: 'oci://registry.example.com/team/web', "+more+"}}")}
	}
	r := expanded(t, inline("ref: {semver: 1.x}, timeout: 1m"), o, "s")
	rendersText(t, r, "1.0.0+"+strings.TrimPrefix(server.ManifestDigest("web", "1.0.0"), "sha256:")[:12])
	all := strings.Join(manifests.Lines(r.Warnings), "\n")
	if strings.Contains(all, "not supported") || strings.Contains(all, "Flux will fail") {
		t.Error(all)
	}
	warned(t, expanded(t, inline("ref: {tag: 1.0.0}").with(files{"s/flux.yaml": fluxDeployment("helm-controller", "1.6.5", "")}), o, "s"), "needs Flux 2.10")
	refused(t, inline("secretRef: {name: login}"), o, "s", "Secret flux-system/login")
	refused(t, inline("verify: {provider: cosign}"), o, "s", "not supported")
	refused(t, inline("ref: {semver: 1.x, semverFilter: rc}"), o, "s", "not supported")
}

func TestDurationsNeedHelm43(t *testing.T) {
	repo := files{
		"s/r.yaml":     helmRelease("app", "chart: {spec: {chart: c, sourceRef: {kind: GitRepository, name: flux-system}}}"),
		"c/Chart.yaml": "{apiVersion: v2, name: c, version: 1.0.0}",
		"c/templates/a.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: "{{ durationMinutes 90 }} {{ durationDays "36h" }} ` +
			`{{ durationMilliseconds " 1.5" }} {{ durationSeconds "soon" }} {{ durationRoundTo "100s" "1m" }} {{ durationTruncateTo (mustToDuration 100.0) nil }}"}}`,
	}
	rendersText(t, expanded(t, repo, Options{}, "s"), "1.5 1.5 1500 0 2m0s 1m40s")
	refused(t, repo.with(files{"s/flux.yaml": fluxDeployment("helm-controller", "1.6.5", "")}), Options{}, "s", "needs Helm 4.3")
	refused(t, repo.with(files{"c/templates/a.yaml": `{{ mustToDuration "soon" }}`}), Options{}, "s", "not a duration")
}
