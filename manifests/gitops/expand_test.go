package gitops

import (
	"context"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

func TestPlainRepositoriesAreJustRendered(t *testing.T) {
	repo := files{
		"a/one.yaml": cm("one"), "b/kustomization.yaml": "resources: [two.yaml]\n", "b/two.yaml": cm("two"),
	}
	plain, err := render.Render(context.Background(), repo.snapshot(), []string{"./a", "/b/"}, render.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r := expanded(t, repo, Options{}, "./a", "/b/")
	if r.Digest != plain.Digest || len(r.Objects) != len(plain.Objects) || len(r.Skipped) != 0 {
		t.Errorf("digest %s, want %s; %v", r.Digest, plain.Digest, listing(r))
	}
	for _, o := range r.Objects {
		if o.Rules != nil {
			t.Errorf("%s has rules", o.ID())
		}
	}
	same(t, "units", plan(r), "a", "b")
	same(t, "objects", listing(r), "ConfigMap x/one < a", "ConfigMap x/two < b")
}

// bootstrapped returns the result of flux bootstrap and an application.
func bootstrapped() files {
	return files{
		"clusters/prod/flux-system/kustomization.yaml":   "resources: [gotk-components.yaml, gotk-sync.yaml]\n",
		"clusters/prod/flux-system/gotk-components.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: flux-system}\n" + installFlux(),
		"clusters/prod/flux-system/gotk-sync.yaml": gitRepository("flux-system", "ssh://git@github.com/acme/fleet", "ref: {branch: main}") +
			kustomization("flux-system", "./clusters/prod"),
		"clusters/prod/apps.yaml": kustomization("apps", "./apps", "wait: true"),
		"apps/app.yaml":           cm("app"),
	}
}

func TestABootstrappedRepositoryManagesItself(t *testing.T) {
	r := expanded(t, bootstrapped(), Options{}, "clusters/prod")
	same(t, "units", plan(r), "clusters/prod", "Kustomization flux-system/apps (all)", "Kustomization flux-system/flux-system")
	for _, o := range r.Objects {
		want := "Kustomization flux-system/flux-system"
		if o.GetName() == "app" {
			want = "Kustomization flux-system/apps"
		}
		if o.Origin.Unit != want {
			t.Errorf("%s is of %s, want %s", o.ID(), o.Origin.Unit, want)
		}
		if o.GetLabels()[kustomizeAPI+"/name"] == "" || o.Rules.Manager != "kustomize-controller" {
			t.Errorf("%s: labels %v, rules %+v", o.ID(), o.GetLabels(), o.Rules)
		}
	}
	if o := object(t, r, "Kustomization.kustomize.toolkit.fluxcd.io flux-system/apps"); o.Origin.File != "clusters/prod/apps.yaml" {
		t.Errorf("the definition comes from %s", o.Origin)
	}
	if u := r.Units[1]; u.Definition.Name != "apps" || u.Origin.File != "clusters/prod/apps.yaml" || u.Origin.Unit != "Kustomization flux-system/flux-system" {
		t.Errorf("unit %+v", u)
	}
	again := expanded(t, bootstrapped(), Options{}, "clusters/prod")
	if r.Digest != again.Digest {
		t.Error("two expansions have different digests")
	}
	changed := expanded(t, bootstrapped().with(files{"clusters/prod/apps.yaml": kustomization("apps", "./apps")}), Options{}, "clusters/prod")
	if r.Digest == changed.Digest {
		t.Error("the digest does not cover units")
	}
}

func TestAPatchOfTheBootstrapReachesTheDefinitionsBelow(t *testing.T) {
	repo := bootstrapped()
	repo["clusters/prod/flux-system/gotk-sync.yaml"] = kustomization("flux-system", "./clusters/prod",
		`patches: [{target: {kind: Kustomization, name: apps}, patch: '[{"op": "replace", "path": "/spec/path", "value": "./other"}]'}]`)
	repo["other/other.yaml"] = cm("other")
	r := expanded(t, repo, Options{}, "clusters/prod")
	object(t, r, "ConfigMap x/other")
	for _, o := range r.Objects {
		if o.GetName() == "app" {
			t.Error("the definition as it is in the state path was expanded too")
		}
	}
}

func TestDefinitionsWithoutFluxAreNotApplied(t *testing.T) {
	r := expanded(t, files{"s/k.yaml": kustomization("apps", "apps"), "apps/a.yaml": cm("a")}, Options{}, "s")
	same(t, "objects", listing(r), "ConfigMap x/a < Kustomization flux-system/apps")
	warned(t, r, "read but not applied, because the manifests do not install Flux")
}

func TestDefinitionsThatAreSkipped(t *testing.T) {
	other := gitRepository("other", "https://elsewhere.example.com/x.git") +
		strings.ReplaceAll(kustomization("apps", "apps"), "name: flux-system}", "name: other}")
	for name, c := range map[string]struct{ text, want string }{
		"another repository": {other, "s/k.yaml:9: Kustomization flux-system/apps: spec.sourceRef names GitRepository.source.toolkit.fluxcd.io flux-system/other, which is another repository"},
		"bucket":             {strings.ReplaceAll(kustomization("apps", "apps"), "kind: GitRepository, name: flux-system}", "kind: Bucket, name: b}"), "only Flux reads buckets"},
		"no source":          {strings.ReplaceAll(kustomization("apps", "apps"), "name: flux-system}", "name: gone}"), "which is not in the repository"},
		"chart": {helmRelease("web", "chart: {spec: {chart: web, version: 1.x, sourceRef: {kind: HelmRepository, name: r}}}") +
			fluxObject("source.toolkit.fluxcd.io/v1", "HelmRepository", "r", "url: https://charts.example.com"),
			"spec.chart (HelmRepository flux-system/r) needs chart web 1.x of https://charts.example.com, which is not fetched offline"},
	} {
		t.Run(name, func(t *testing.T) {
			repo := files{"s/k.yaml": c.text, "apps/a.yaml": cm("a")}
			refused(t, repo, Options{Offline: true}, "s", c.want, "the manifests do not install Flux")
			r := expanded(t, repo.with(files{"s/flux.yaml": installFlux()}), Options{Offline: true}, "s")
			if len(r.Skipped) != 1 || !strings.Contains(r.Skipped[0].Error(), c.want) || !r.Skipped[0].Unchecked() {
				t.Errorf("skipped %+v", r.Skipped)
			}
			if s := r.Skipped[0]; s.Origin.File != "s/k.yaml" || s.Object.Namespace != "flux-system" {
				t.Errorf("skipped %+v", s)
			}
		})
	}
}

func TestDisabledDefinitionsAreSkipped(t *testing.T) {
	for field, want := range map[string]string{"suspend: true": "spec.suspend is true", "kubeConfig: {secretRef: {name: x}}": "another cluster"} {
		r := expanded(t, files{"s/k.yaml": kustomization("apps", "apps", field) + helmRelease("web", field) + "---\n" + cm("z"), "apps/a.yaml": cm("a")}, Options{}, "s")
		if len(r.Skipped) != 2 || r.Skipped[0].Unchecked() || !strings.Contains(r.Skipped[0].Error(), want) {
			t.Errorf("%s: skipped %+v", field, r.Skipped)
		}
	}
	r := expanded(t, files{"s/k.yaml": kustomization("base", "apps", "suspend: true") + kustomization("apps", "apps", "dependsOn: [{name: base}]"), "apps/a.yaml": cm("a")}, Options{}, "s")
	warned(t, r, "Kustomization flux-system/base, which is skipped: Refloat does not wait for it")
}

func TestUnitsWaitForEachOther(t *testing.T) {
	repo := files{
		"s/k.yaml": kustomization("apps", "apps", "dependsOn: [{name: infra}]") + kustomization("infra", "infra", "wait: true") +
			kustomization("checks", "checks", "healthChecks: [{apiVersion: apps/v1, kind: Deployment, name: d, namespace: x}, {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, name: deep, namespace: flux-system}]") +
			kustomization("last", "last", "dependsOn: [{name: checks}]"),
		"infra/deep.yaml": kustomization("deep", "deep"), "deep/d.yaml": cm("deep"), "checks/c.yaml": cm("checks"),
		"apps/a.yaml": cm("apps"), "infra/i.yaml": cm("infra"), "last/l.yaml": cm("last"),
	}
	same(t, "units", plan(expanded(t, repo, Options{}, "s")),
		"s", "Kustomization flux-system/infra (all)", "Kustomization flux-system/deep",
		"Kustomization flux-system/apps > Kustomization flux-system/infra > Kustomization flux-system/deep",
		"Kustomization flux-system/checks (Deployment.apps x/d)",
		"Kustomization flux-system/last > Kustomization flux-system/checks > Kustomization flux-system/deep")

	refused(t, files{"s/k.yaml": kustomization("a", "a", "dependsOn: [{name: b}]") + kustomization("b", "b", "dependsOn: [{name: a}]"), "a/a.yaml": cm("a"), "b/b.yaml": cm("b")},
		Options{}, "s", "wait for each other in a cycle", "Kustomization flux-system/a -> Kustomization flux-system/b -> Kustomization flux-system/a")
	refused(t, files{"s/k.yaml": kustomization("a", "a", "dependsOn: [{name: gone, namespace: other}]"), "a/a.yaml": cm("a")},
		Options{}, "s", "s/k.yaml:2: Kustomization flux-system/a: spec.dependsOn names Kustomization other/gone, which is not in the repository")
}

// The unit that renders both definitions may set the fields that an expression compares.
func TestReadyExpressionsSeeTheFinalDefinitions(t *testing.T) {
	labeled := func(def, version string) string {
		return strings.Replace(def, "metadata: {", "metadata: {labels: {version: \""+version+"\"}, ", 1)
	}
	repo := files{
		"s/flux.yaml": installFlux(), "s/k.yaml": kustomization("all", "all", "postBuild: {substitute: {version: v7}}"), "b/b.yaml": cm("b"), "f/f.yaml": cm("f"),
		"all/k.yaml": labeled(kustomization("back", "b"), "v7") +
			labeled(kustomization("front", "f", `dependsOn: [{name: back, readyExpr: "self.metadata.labels.version == dep.metadata.labels.version"}]`), "${version}"),
	}
	r := expanded(t, repo, Options{}, "s", "all")
	if len(r.Skipped) != 0 {
		t.Fatalf("skipped %+v", r.Skipped)
	}
	object(t, r, "ConfigMap x/f")

	repo["all/k.yaml"] = strings.Replace(repo["all/k.yaml"], "v7", "v6", 1)
	r = expanded(t, repo, Options{}, "s", "all")
	if len(r.Skipped) != 1 || r.Skipped[0].Object.Name != "front" || !strings.Contains(r.Skipped[0].Error(), "Flux would wait forever") {
		t.Errorf("skipped %+v", r.Skipped)
	}
}

func TestTheSameObjectTwice(t *testing.T) {
	repo := files{
		"s/k.yaml": kustomization("a", "a", "dependsOn: [{name: z}]") + kustomization("z", "z"),
		"a/a.yaml": cm("same"), "z/z.yaml": cm("same"),
	}
	r := expanded(t, repo, Options{}, "s")
	same(t, "objects", listing(r), "ConfigMap x/same < Kustomization flux-system/z")
	warned(t, r, "ConfigMap x/same is rendered twice, identically")

	repo["a/a.yaml"] = strings.Replace(cm("same"), "value", "other", 1)
	r = expanded(t, repo, Options{}, "s")
	warned(t, r, "different content, by Kustomization flux-system/z (z/z.yaml:1) and by Kustomization flux-system/a (a/a.yaml:1)")
	same(t, "objects", listing(r), "ConfigMap x/same < Kustomization flux-system/z")
	rendersText(t, r, "key:other")

	repo["s/same.yaml"], repo["a/a.yaml"] = cm("same"), cm("a")
	r = expanded(t, repo, Options{}, "s")
	same(t, "objects", listing(r), "ConfigMap x/a < Kustomization flux-system/a", "ConfigMap x/same < Kustomization flux-system/z")
}

func TestLimitsAndCycles(t *testing.T) {
	r := expanded(t, files{"s/a.yaml": kustomization("a", "a"), "a/b.yaml": kustomization("b", "b"),
		"b/a.yaml": kustomization("a", "a") + "---\n" + cm("x")}, Options{}, "s")
	same(t, "objects of definitions that render each other", listing(r), "ConfigMap x/x < Kustomization flux-system/b")

	r = expanded(t, files{"s/self.yaml": kustomization("self", "s") + "---\n" + cm("x")}, Options{}, "s")
	same(t, "objects", listing(r), "ConfigMap x/x < Kustomization flux-system/self")

	deep := files{"s/k.yaml": kustomization("k0", "d0")}
	for i := range 12 {
		n := string(rune('a' + i))
		dir := "d" + n
		if i == 0 {
			dir = "d0"
		}
		deep[dir+"/k.yaml"] = kustomization("k"+n, "d"+string(rune('a'+i+1)))
	}
	refused(t, deep, Options{}, "s", "levels deep", "at most 10")

	many := files{"s/k.yaml": "", "a/a.yaml": cm("a")}
	for i := range 4 {
		many["s/k.yaml"] += kustomization("k"+string(rune('a'+i)), "a")
	}
	refused(t, many, Options{bounds: bounds{3, 1000}}, "s", "more than 3 units")

	explosion := files{"s/k.yaml": ""}
	for i := range 5 {
		explosion["s/k.yaml"] += kustomization("k"+string(rune('a'+i)), "a", "nameSuffix: -"+string(rune('a'+i)))
	}
	var all strings.Builder
	for i := range 300 {
		all.WriteString("---\n" + cm("c"+strings.Repeat("x", i%200)+string(rune('a'+i/200))))
	}
	explosion["a/a.yaml"] = all.String()
	refused(t, explosion, Options{bounds: bounds{1000, 1000}}, "s", "more than 1000 objects in all")

	refused(t, files{"s/k.yaml": kustomization("k", "../../etc")}, Options{}, "s", "s/k.yaml:2: Kustomization flux-system/k", `path "etc"`)
	refused(t, files{"s/k.yaml": kustomization("k", "./gone")}, Options{}, "s", "s/k.yaml:2: Kustomization flux-system/k: spec.path is wrong", `"gone" does not exist in this repository`)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := Expand(ctx, explosion.snapshot(), []string{"s"}, Options{}); err == nil {
		t.Error("an ended context is no error")
	}
}

func TestFleet(t *testing.T) {
	expandFleet(t, casetest.Dir(t, "../../e2e/testdata/fleet.txtar"), "platform/settings/issuer.yaml", "https://apps.example.com/charts")
}

// expandFleet checks a repository with artifacts and charts for two clusters. issuer is the file of its
// ClusterIssuer, and podinfo the address of that chart's repository.
func expandFleet(t *testing.T, dir, issuer, podinfo string) {
	snap, err := git.Directory(dir)
	if err != nil {
		t.Fatal(err)
	}
	for cluster, version := range map[string]string{"staging": ">=1.0.0-alpha", "production": ">=1.0.0"} {
		t.Run(cluster, func(t *testing.T) {
			fake := &charts{}
			r, err := Expand(context.Background(), snap, []string{"clusters/" + cluster}, Options{charts: fake})
			if err != nil {
				t.Fatal(err)
			}
			same(t, "units", plan(r), "clusters/"+cluster,
				"HelmRelease cert-manager/cert-manager (all)", "HelmRelease envoy-gateway-system/envoy-gateway (all)",
				"Kustomization flux-system/infra-controllers (all)",
				"Kustomization flux-system/infra-configs > Kustomization flux-system/infra-controllers > HelmRelease cert-manager/cert-manager > HelmRelease envoy-gateway-system/envoy-gateway",
				"Kustomization flux-system/apps > Kustomization flux-system/infra-configs (all)",
				"HelmRelease podinfo/podinfo > Kustomization flux-system/infra-configs (all)")
			same(t, "objects", listing(r),
				"Namespace cert-manager < Kustomization flux-system/infra-controllers",
				"Namespace envoy-gateway-system < Kustomization flux-system/infra-controllers",
				"Namespace podinfo < Kustomization flux-system/apps",
				"ClusterIssuer.cert-manager.io letsencrypt < Kustomization flux-system/infra-configs",
				"GatewayClass.gateway.networking.k8s.io envoy < Kustomization flux-system/infra-configs",
				"ConfigMap cert-manager/cert-manager < HelmRelease cert-manager/cert-manager",
				"ConfigMap envoy-gateway-system/envoy-gateway < HelmRelease envoy-gateway-system/envoy-gateway",
				"Gateway.gateway.networking.k8s.io envoy-gateway-system/envoy < Kustomization flux-system/infra-configs",
				"ConfigMap podinfo/podinfo < HelmRelease podinfo/podinfo")
			if o := object(t, r, "ClusterIssuer.cert-manager.io letsencrypt"); o.Origin.File != issuer || o.Origin.Line != 2 {
				t.Errorf("the issuer comes from %s", o.Origin)
			}
			for _, request := range fake.requests {
				if request.ReleaseName == "podinfo" && (request.Source.Repository.Version != version || request.Source.Repository.URL != podinfo) {
					t.Errorf("podinfo: %+v", request.Source.Repository)
				}
				if request.ReleaseName == "cert-manager" && (request.Source.OCI.SemVer != "1.x" || !request.Source.OCI.Copy) {
					t.Errorf("cert-manager: %+v", request.Source.OCI)
				}
			}
			if len(r.Skipped) != 0 {
				t.Errorf("skipped %+v", r.Skipped)
			}
		})
	}
}

func TestBootstrapSecretsAreFoundAndNotApplied(t *testing.T) {
	repo := files{"s/k.yaml": kustomization("a", "a", "postBuild: {substituteFrom: [{kind: Secret, name: values}]}"), "a/a.yaml": strings.Replace(cm("a"), "{key: value}", "\n  key: ${V}", 1)}
	refused(t, repo, Options{}, "s", "s/k.yaml:2: Kustomization flux-system/a: spec.postBuild.substituteFrom[0] needs Secret flux-system/values", "add it to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file")
	r := expanded(t, repo, Options{BootstrapSecrets: []BootstrapSecret{{Kind: "Secret", Namespace: "flux-system", Name: "values", Data: map[string][]byte{"V": []byte(canary)}}}}, "s")
	same(t, "objects", listing(r), "ConfigMap x/a < Kustomization flux-system/a")
	if data := object(t, r, "ConfigMap x/a").Object["data"].(map[string]any); data["key"] != canary {
		t.Errorf("data %v", data)
	}
	if _, err := Expand(context.Background(), repo.snapshot(), []string{"s"}, Options{BootstrapSecrets: []BootstrapSecret{{Kind: "Pod"}}}); err == nil {
		t.Error("a Pod is taken for a bootstrap Secret")
	}
}

// opening is a decryption that removes the encryption marker.
type opening struct{}

func anyKeys(map[string][]byte) (render.Decrypter, error) { return opening{}, nil }

func (opening) File(_ string, content []byte) ([]byte, bool, error) { return content, false, nil }
func (opening) Object(u *unstructured.Unstructured) (bool, error) {
	delete(u.Object, "sops")
	return true, nil
}

func TestAUnitDecryptsItsStatePath(t *testing.T) {
	repo := files{"s/sealed.yaml": cm("sealed") + "sops: {mac: ENC}\n", "s/self.yaml": kustomization("self", "s", "decryption: {provider: sops}")}
	r := expanded(t, repo, Options{decryption: anyKeys}, "s")
	if o := object(t, r, "ConfigMap x/sealed"); o.Object["sops"] != nil {
		t.Errorf("still sealed: %v", o.Object)
	}
	refused(t, repo, Options{}, "s", "s/sealed.yaml:1: ")
	delete(repo, "s/self.yaml")
	refused(t, repo, Options{decryption: anyKeys}, "s", "s/sealed.yaml:1: is encrypted with SOPS, but its sops field cannot be read")
	repo["k/apps.yaml"] = kustomization("apps", "s")
	refused(t, repo, Options{decryption: anyKeys}, "k", "k/apps.yaml:2: ", "spec.decryption is not set, but s/sealed.yaml is encrypted with SOPS")
}

func TestKnownKindsAreApplied(t *testing.T) {
	repo := files{"s/k.yaml": kustomization("apps", "apps"), "apps/a.yaml": cm("a")}
	r := expanded(t, repo, Options{KnownKinds: map[schema.GroupKind]bool{{Group: "kustomize.toolkit.fluxcd.io", Kind: "Kustomization"}: true}}, "s")
	object(t, r, "Kustomization.kustomize.toolkit.fluxcd.io flux-system/apps")
}
