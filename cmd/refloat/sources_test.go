package main

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

const configMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, namespace: x}\n"

// TestSources runs the real command with a Git server over https and a registry, both on the
// loopback interface.
func TestSources(t *testing.T) {
	repo := gittest.NewRepo(t)
	repo.Commit(map[string]string{"deploy/cm.yaml": fmt.Sprintf(configMap, "lib")})
	git := gittest.NewServer(t, map[string]*gittest.Repo{"lib.git": repo})
	git.RequireBasic("reader", "canary")
	registry := charttest.New(t)
	registry.Put(charttest.Artifact{Name: "team/app", Tag: "1.2.0", Layers: []charttest.Layer{{
		MediaType: charttest.FluxLayer, Data: charttest.PackFiles(map[string]string{"deploy/cm.yaml": fmt.Sprintf(configMap, "app")})}}})
	registry.Add(charttest.Pack(map[string]string{
		"Chart.yaml":        "{apiVersion: v2, name: web, version: 2.0.0}",
		"templates/cm.yaml": fmt.Sprintf(configMap, "web") + "data: {version: {{ .Chart.Version }}}\n",
	}))

	kustomization := func(name, kind string) string {
		return "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: " + name + ", namespace: flux-system}\n" +
			"spec: {path: deploy, prune: true, interval: 1h, sourceRef: {kind: " + kind + ", name: " + name + "}}\n---\n"
	}
	object := func(kind, name, spec string) string {
		return "apiVersion: source.toolkit.fluxcd.io/v1\nkind: " + kind + "\nmetadata: {name: " + name + ", namespace: flux-system}\nspec: {interval: 1m, " + spec + "}\n---\n"
	}
	lib := func(branch string) string {
		return kustomization("lib", "GitRepository") + object("GitRepository", "lib", "url: '"+git.URL("lib.git")+"', secretRef: {name: lib}, ref: {branch: "+branch+"}")
	}
	files := map[string]string{
		"repo/clusters/dev/all.yaml": lib("main") + kustomization("app", "OCIRepository") +
			object("OCIRepository", "app", "url: 'oci://registry.example.com/team/app', ref: {semver: 1.x}"),
		"repo/clusters/dev/own.yaml":   fmt.Sprintf(configMap, "own") + "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: x}\n",
		"repo/clusters/wrong/all.yaml": lib("mein"),
		"repo/clusters/chart/all.yaml": object("OCIRepository", "web", "url: 'oci://registry.example.com/charts/web', ref: {tag: 2.0.0}") +
			"apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web, namespace: flux-system}\n" +
			"spec: {interval: 1h, chartRef: {kind: OCIRepository, name: web}}\n",
		"secrets.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: lib, namespace: flux-system}\ndata:\n  username: " + encoded("reader") +
			"\n  password: " + encoded("canary") + "\n  ca.crt: " + encoded(string(git.CA())) + "\n",
	}
	runScripts(scriptT{T: t}, testscript.Params{
		Dir: "testdata/sources",
		Setup: func(env *testscript.Env) error {
			env.Setenv("XDG_CACHE_HOME", env.WorkDir+"/cache")
			env.Setenv("MIRROR", "oci://"+registry.Host())
			env.Setenv("SHORT_DIGEST", strings.TrimPrefix(registry.ManifestDigest("web", "2.0.0"), "sha256:")[:12])
			for name, text := range files {
				full := filepath.Join(env.WorkDir, name)
				if err := os.MkdirAll(filepath.Dir(full), 0o755); err != nil {
					return err
				}
				if err := os.WriteFile(full, []byte(text), 0o600); err != nil {
					return err
				}
			}
			return nil
		},
	})
}

func encoded(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
