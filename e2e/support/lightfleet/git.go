package lightfleet

import (
	"context"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/cgi"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"testing/fstest"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/local/assets"
)

// Git serves one repository over HTTP with git http-backend.
type Git struct {
	URL string
	// Requests counts all requests, and Downloads those for a commit.
	Requests, Downloads atomic.Int64
	// Limited makes the server answer that it gets too many requests.
	Limited atomic.Bool

	dir string
}

func (f *Fleet) startGit(ctx context.Context) error {
	git, err := exec.LookPath("git")
	if err != nil {
		return err
	}
	g := &Git{dir: filepath.Join(f.Dir, "fleet")}
	backend := &cgi.Handler{Path: git, Args: []string{"http-backend"}, Env: []string{"GIT_PROJECT_ROOT=" + f.Dir, "GIT_HTTP_EXPORT_ALL=1"}}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if g.Requests.Add(1); g.Limited.Load() {
			w.Header().Set("Retry-After", "5")
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		if r.Method == http.MethodPost {
			g.Downloads.Add(1)
		}
		backend.ServeHTTP(w, r)
	}))
	f.stops = append(f.stops, func() error { server.Close(); return nil })
	f.Git, g.URL = g, server.URL+"/fleet"
	_, err = g.Commit(ctx, map[string]string{"capi/cluster.yaml": cluster})
	return err
}

const cluster = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: "${CLUSTER_NAME}"}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: LocalCluster, name: "${CLUSTER_NAME}"}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: LocalControlPlane, name: "${CLUSTER_NAME}"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: LocalCluster
metadata: {name: "${CLUSTER_NAME}"}
spec: {nodes: {count: 3}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: LocalControlPlane
metadata: {name: "${CLUSTER_NAME}"}
spec: {version: ` + assets.KubernetesVersion + `}
`

// Commit writes files by their paths, and returns the new commit.
func (g *Git) Commit(ctx context.Context, files map[string]string) (commit string, err error) {
	for name, content := range files {
		file := filepath.Join(g.dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			return "", err
		}
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			return "", err
		}
	}
	var out []byte
	for _, args := range [][]string{
		{"init", "--quiet", "--initial-branch=main"}, {"add", "--all"},
		{
			"-c", "user.name=fleet", "-c", "user.email=fleet@example.com",
			"-c", "commit.gpgsign=false", "-c", "gc.auto=0",
			"commit", "--quiet", "--message", "change",
		},
		{"log", "-1", "--format=format:%H"},
	} {
		if out, err = exec.CommandContext(ctx, "git", append([]string{"-C", g.dir}, args...)...).CombinedOutput(); err != nil {
			return "", fmt.Errorf("git %v: %w: %s", args, err, out)
		}
	}
	return string(out), nil
}

// Name returns the name of the nth plan and of its cluster.
func Name(n int) string { return fmt.Sprintf("c%04d", n) }

// Overlay returns the file and the text of the nth overlay. Each has a ConfigMap of its own, and scales a Deployment.
func Overlay(n int, deployment string, replicas int) (file, text string) {
	return "clusters/" + Name(n) + "/kustomization.yaml", fmt.Sprintf("resources: [../../base]\n"+
		"configMapGenerator: [{name: cluster, namespace: default, literals: [name=%s]}]\nreplicas: [{name: %s, count: %d}]\n",
		Name(n), deployment, replicas)
}

// Base is a kustomization that all overlays share.
type Base struct {
	Files fs.FS
	// Deployment is the name of the one that overlays scale.
	Deployment string
}

// SmallBase returns a base with this number of objects, of the kinds in testenv.Mixed.
func SmallBase(objects int) Base {
	var text []byte
	for _, o := range append(testenv.Mixed(objects-1, "base"), testenv.Deployment("base-0", "web", 2)) {
		document, _ := yaml.Marshal(o.Object) // it has only plain values
		text = append(append(text, "---\n"...), document...)
	}
	return Base{
		Deployment: "web",
		Files:      fstest.MapFS{"kustomization.yaml": {Data: []byte("resources: [all.yaml]\n")}, "all.yaml": {Data: text}},
	}
}

// CommitFleet commits a base and n overlays, and returns the commit.
func (g *Git) CommitFleet(ctx context.Context, base Base, n int) (string, error) {
	if err := os.CopyFS(filepath.Join(g.dir, "base"), base.Files); err != nil {
		return "", err
	}
	files := map[string]string{}
	for i := range n {
		file, text := Overlay(i, base.Deployment, 1+i%3)
		files[file] = text
	}
	return g.Commit(ctx, files)
}
