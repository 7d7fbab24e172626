package engine

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// TestCachesHideNoSource changes a remote file, and deletes a repository whose commit is cached.
func TestCachesHideNoSource(t *testing.T) {
	lib, fleet := gittest.NewRepo(t), gittest.NewRepo(t)
	commit := lib.Commit(map[string]string{"deploy/cm.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one, namespace: default}\n"})
	server := gittest.NewServer(t, map[string]*gittest.Repo{"lib.git": lib})
	own := gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": fleet})
	var downloads atomic.Int64
	files := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: file%d, namespace: default}\n", downloads.Add(1))
	}))
	defer files.Close()
	fleet.Commit(map[string]string{
		"capi/cluster.yaml":        "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: dev}\n",
		"state/kustomization.yaml": "resources: [all.yaml, '" + files.URL + "/cm.yaml?token=canary']\n",
		"state/all.yaml": "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: lib, namespace: flux-system}\n" +
			"spec: {path: deploy, prune: true, interval: 1h, sourceRef: {kind: GitRepository, name: lib}}\n---\n" +
			"apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\nmetadata: {name: lib, namespace: flux-system}\n" +
			"spec: {interval: 1m, url: '" + server.URL("lib.git") + "', secretRef: {name: lib}, ref: {commit: '" + commit + "'}}\n",
	})
	e := New(Options{CacheDir: t.TempDir(), AllowRemoteBases: true})
	render := func() *Rendered {
		r, err := e.Render(t.Context(), RenderRequest{
			Source: v1beta1.GitSource{URL: own.URL("fleet.git")}, Access: Access{Auth: git.Auth{CABundle: own.CA()}},
			ClusterPath: "capi", ClusterName: "dev", Namespace: "fleet", StatePaths: []string{"state"}, Confirm: true,
			BootstrapSecrets: []gitops.BootstrapSecret{{Kind: "Secret", Namespace: "flux-system", Name: "lib", Data: map[string][]byte{"ca.crt": server.CA()}}},
		})
		if err != nil || len(r.Pins) != 2 {
			t.Fatalf("%+v, %v", r, err)
		}
		return r
	}
	first := render()
	server.Instead(http.NotFoundHandler())
	second := render()
	if len(first.OnlyCached) != 0 || len(second.OnlyCached) != 1 || !strings.Contains(second.OnlyCached[0], "lib.git is only in the cache") {
		t.Errorf("only cached: first %q, then %q", first.OnlyCached, second.OnlyCached)
	}
	if was, is := first.Pins[0], second.Pins[0]; is.URL != files.URL+"/cm.yaml" || is.Requested != source.RequestedFile || is.Revision == was.Revision {
		t.Errorf("the file was %+v, and is %+v", was, is)
	}
}

// The plan reads its repository without credentials, and Flux would send some.
func TestRenderingHasTheLoginsOfTheTool(t *testing.T) {
	fleet := gittest.NewRepo(t)
	server := gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": fleet})
	fleet.Commit(map[string]string{
		"capi/cluster.yaml": "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: dev}\n",
		"state/all.yaml": "apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\nmetadata: {name: fleet, namespace: default}\n" +
			"spec: {interval: 1m, url: '" + server.URL("fleet.git") + "', secretRef: {name: key}}\n",
	})
	request := RenderRequest{
		Source: v1beta1.GitSource{URL: server.URL("fleet.git")}, Access: Access{Auth: git.Auth{CABundle: server.CA()}},
		ClusterPath: "capi", ClusterName: "dev", Namespace: "fleet", StatePaths: []string{"state"},
		KnownKinds: KnownKinds{{Group: "source.toolkit.fluxcd.io", Kind: "GitRepository"}: true},
	}
	e := New(Options{CacheDir: t.TempDir()})
	for _, password := range []string{"first", "rotated"} { // a kept rendering must not hide the second one
		data := map[string][]byte{"username": []byte("flux"), "password": []byte(password)}
		request.BootstrapSecrets = []gitops.BootstrapSecret{{Kind: "Secret", Namespace: "default", Name: "key", Data: data}}
		r, err := e.Render(t.Context(), request)
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Logins) != 1 || r.Logins[0].Auth.Password != password {
			t.Errorf("with the password %q, the logins are %+v", password, r.Logins)
		}
	}
}
