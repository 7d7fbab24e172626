package gitops

import (
	"bytes"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
)

// kustomize sets a namespace on every kind that it does not know. An API server removes it again.
func TestClusterScopedKindsLoseTheNamespaceFromKustomize(t *testing.T) {
	issuer := "apiVersion: example.com/v1\nkind: Issuer\nmetadata: {name: ca}\n"
	repo := files{
		"s/k.yaml": kustomization("ca", "ca", "targetNamespace: shop", "healthChecks: [{apiVersion: example.com/v1, kind: Issuer, name: ca, namespace: shop}]"), "ca/issuer.yaml": issuer,
		"plain/kustomization.yaml": "namespace: shop\nresources: [i.yaml]\n", "plain/i.yaml": strings.Replace(issuer, "name: ca", "name: plain", 1),
	}
	defined := repo.with(files{"s/crd.yaml": strings.Replace(crd("example.com", "Issuer"), "scope: Namespaced", "scope: Cluster", 1)})
	r := expanded(t, defined, Options{}, "s", "plain")
	object(t, r, "Issuer.example.com ca")
	object(t, r, "Issuer.example.com plain")
	same(t, "units", plan(r), "s", "plain", "Kustomization flux-system/ca (Issuer.example.com ca)")
}

// Users who run kustomize build --enable-helm by hand pass the directory itself.
func TestChartsOfAStatePathAreInflated(t *testing.T) {
	o := Options{PathNamespaces: map[string]string{"overlay": "shop"}}
	object(t, expanded(t, inflated(), o, "overlay"), "ConfigMap shop/p-rel-cm")
	far := files{"s/kustomization.yaml": "resources: [a.yaml]\nhelmCharts: [{name: web, repo: https://charts.example.com, version: 1.0.0, releaseName: w}]\n", "s/a.yaml": cm("a")}
	offline := Options{Mode: Partial, Offline: true}
	r := expanded(t, far, offline, "s")
	object(t, r, "ConfigMap x/a")
	warned(t, r, "a chart of helmCharts is skipped: it needs chart web 1.0.0 of https://charts.example.com")
	offline.Mode = Strict
	refused(t, far, offline, "s", "s/kustomization.yaml:2: helmCharts cannot be rendered", "is not fetched offline")
}

// withKey decrypts everything.
type withKey struct{ opening }

func (withKey) File(_ string, content []byte) ([]byte, bool, error) {
	return bytes.ReplaceAll(content, []byte("ENC[port]"), []byte("8080")), true, nil
}

func TestFilesThatArgoCDPluginsDecrypt(t *testing.T) {
	repo := files{
		"s/argo.yaml": installArgo() + application("web", "web", "source: {repoURL: "+fleet+", path: web, targetRevision: main, "+
			"helm: {valueFiles: [\"secrets://sealed.yaml\", \"secrets+age-import:///keys/age.txt?more.yaml\"]}}") + application("db", "db"),
		"web/Chart.yaml":         "apiVersion: v2\nname: web\nversion: 1.0.0\n",
		"web/values.schema.json": `{"properties": {"port": {"type": "integer"}}}`,
		"web/sealed.yaml":        "port: ENC[port]\nsops: {mac: x}\n",
		"web/more.yaml":          "host: plain\n",
		"web/templates/c.yaml":   "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {port: '{{ .Values.port }}', host: '{{ .Values.host }}'}\n",
		"db/kustomization.yaml":  "generators: [secrets.yaml]\nnamePrefix: a-\n",
		"db/secrets.yaml":        "apiVersion: viaduct.ai/v1\nkind: ksops\nmetadata: {name: g}\nfiles: [./password.yaml]\n",
		"db/password.yaml":       "apiVersion: v1\nkind: Secret\nmetadata: {name: password}\nstringData: {a: b}\nsops: {mac: x}\n",
		"own/operated.yaml":      "apiVersion: isindir.github.com/v1alpha3\nkind: SopsSecret\nmetadata: {name: own, namespace: x}\nsops: {mac: x}\n",
	}
	repo["s/argo.yaml"] = strings.Replace(repo["s/argo.yaml"], "source: {repoURL: "+fleet+", path: web, targetRevision: main}\n  ", "", 1)
	r := expanded(t, repo, Options{Decrypt: withKey{}}, "s", "own")
	if got := object(t, r, "ConfigMap shop/web").Object["data"].(map[string]any); got["port"] != "8080" || got["host"] != "plain" {
		t.Errorf("%v", got)
	}
	if o := object(t, r, "Secret shop/a-password"); o.Object["sops"] != nil {
		t.Error("the Secret stays encrypted")
	}
	r = expanded(t, repo, Options{}, "own")
	if o := object(t, r, "SopsSecret.isindir.github.com x/own"); o.Object["sops"] == nil {
		t.Error("an object that its operator decrypts was decrypted")
	}
	refused(t, repo, Options{}, "s", "the values file web/sealed.yaml is encrypted with SOPS, and the key is missing")
}

// Directories of other repositories are fetched and pinned like the sources of Flux, wherever a
// kustomization names them.
func TestRemoteBasesAreOtherRepositories(t *testing.T) {
	other := files{"deploy/kustomization.yaml": "resources: [x.yaml]\n", "deploy/x.yaml": cm("x")}.snapshot()
	o := Options{sources: elsewhere{"https://github.com/org/repo v1": other}, AllowRemoteBases: true}
	remote := "resources:\n- github.com/org/repo/deploy?ref=v1\n"
	object(t, expanded(t, files{"s/kustomization.yaml": remote}, o, "s"), "ConfigMap x/x")
	object(t, expanded(t, files{"s/k.yaml": kustomization("apps", "apps"), "apps/kustomization.yaml": remote}, o, "s"), "ConfigMap x/x")
}

// Users run kubectl create namespace before they apply such a repository, which does not contain
// the namespace.
func TestTheNamespaceOfAPathIsCreated(t *testing.T) {
	repo := files{"s/a.yaml": strings.Replace(cm("a"), "\n  namespace: x", "", 1), "ns/x.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop, labels: {a: b}}\n"}
	o := Options{PathNamespaces: map[string]string{"./s": "shop"}}
	made := object(t, expanded(t, repo, o, "./s"), "Namespace shop")
	if made.Rules == nil || made.Rules.Write != manifests.WriteCreate {
		t.Errorf("a namespace that exists would be changed: %v", made.Rules)
	}
	if own := object(t, expanded(t, repo, o, "./s", "ns"), "Namespace shop"); own.GetLabels()["a"] != "b" {
		t.Error("the repository's own namespace is lost")
	}
	repo["s/hook.yaml"] = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: h, annotations: {argocd.argoproj.io/hook: PreSync, argocd.argoproj.io/sync-wave: '-2'}}\n"
	if early := object(t, expanded(t, repo, o, "./s"), "Namespace shop").Rules; early.Phase != manifests.PhaseBefore || early.Wave != -2 {
		t.Errorf("the namespace goes after what is in it: %+v", early)
	}
	delete(repo, "s/hook.yaml")
	o.PathNamespaces["./s"] = "default"
	if r := expanded(t, repo, o, "./s"); len(r.Objects) != 1 {
		t.Errorf("got %v", r.Objects)
	}
}

// In mode Lint, the result contains all errors that a plan would return, except for what was not
// fetched.
func TestDefinitionsWithoutTheirToolAreFaults(t *testing.T) {
	repo := files{"s/argo.yaml": application("web", "web", "source: {repoURL: "+fleet+", path: web, targetRevision: main, plugin: {name: vault}}"), "s/a.yaml": cm("a"), "web/a.yaml": cm("b")}
	repo["s/argo.yaml"] = strings.Replace(repo["s/argo.yaml"], "source: {repoURL: "+fleet+", path: web, targetRevision: main}\n  ", "", 1)
	refused(t, repo, Options{}, "s", "config management plugin", "the manifests do not install Argo CD")
	look := Options{Mode: Lint}
	if r := expanded(t, repo, look, "s"); len(r.Faults) != 1 || r.Faults[0].Rule != manifests.MissingDefinition || len(r.Skipped) != 0 {
		t.Errorf("faults %v, skipped %v", r.Faults, r.Skipped)
	}
	look.Offline = true
	if r := expanded(t, repo, look, "s"); len(r.Faults) != 0 || len(r.Skipped) != 1 {
		t.Errorf("offline: faults %v, skipped %v", r.Faults, r.Skipped)
	}
	far := Options{Mode: Lint}
	r := expanded(t, files{"s/a.yaml": cm("a") + "---\n" + helmRelease("web", "chart: {spec: {chart: web, sourceRef: {kind: HelmRepository, name: r}}}") +
		fluxObject("source.toolkit.fluxcd.io/v1", "HelmRepository", "r", "url: http://127.0.0.1:1/charts")}, far, "s")
	if len(r.Faults) != 0 || len(r.Skipped) != 1 || !strings.Contains(r.Skipped[0].Error(), "is skipped: chart repository http://127.0.0.1:1/charts cannot be read") {
		t.Errorf("unreachable: faults %v, skipped %v", r.Faults, r.Skipped)
	}
}

func TestFaultsOfDefinitionsHaveALocation(t *testing.T) {
	repo := files{"s/argo.yaml": application("web", "web", "source: {repoURL: "+fleet+", path: nowhere, targetRevision: main}"), "s/a.yaml": cm("a")}
	repo["s/argo.yaml"] = strings.Replace(repo["s/argo.yaml"], "source: {repoURL: "+fleet+", path: web, targetRevision: main}\n  ", "", 1)
	r := expanded(t, repo, Options{Mode: Lint}, "s")
	if len(r.Faults) != 1 || r.Faults[0].File != "s/argo.yaml" {
		t.Errorf("%v", r.Faults)
	}
}
