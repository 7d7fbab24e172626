//go:build e2e

package stories

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// cluster has the Cluster API manifests of a test repository.
const cluster = `
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: "${CLUSTER_NAME}"}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: LocalCluster, name: "${CLUSTER_NAME}"}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: LocalControlPlane, name: "${CLUSTER_NAME}"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: LocalCluster
metadata: {name: "${CLUSTER_NAME}"}
spec: {nodes: {count: 2}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: LocalControlPlane
metadata: {name: "${CLUSTER_NAME}"}
spec: {version: v1.36.3}
`

// repository is a Git repository for tests.
type repository struct {
	dir string
}

// newRepository commits files. It adds the manifests at cluster/cluster.yaml unless the files
// contain others.
func newRepository(t *testing.T, files map[string]string) *repository {
	t.Helper()
	r := &repository{dir: t.TempDir()}
	r.git(t, "init", "--quiet", "--initial-branch=main")
	if _, own := files["cluster/cluster.yaml"]; !own {
		r.write(t, "cluster/cluster.yaml", cluster)
	}
	r.commit(t, files)
	return r
}

func (r *repository) git(t *testing.T, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "git", append([]string{"-C", r.dir,
		"-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"}, args...)...)
	cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null", "GIT_CONFIG_SYSTEM=/dev/null")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("git %s: %v\n%s", strings.Join(args, " "), err, out)
	}
	return strings.TrimSpace(string(out))
}

func (r *repository) write(t *testing.T, name, content string) {
	t.Helper()
	file := filepath.Join(r.dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

// commit writes files, commits everything and returns the hash.
func (r *repository) commit(t *testing.T, files map[string]string) string {
	t.Helper()
	for name, content := range files {
		r.write(t, name, content)
	}
	r.git(t, "add", "--all")
	r.git(t, "commit", "--quiet", "--allow-empty", "--message", "state")
	return r.git(t, "rev-parse", "HEAD")
}

// filesOf reads a tree into a map under the given prefix.
func filesOf(t *testing.T, root, prefix string) map[string]string {
	t.Helper()
	files := map[string]string{}
	err := fs.WalkDir(os.DirFS(root), ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(filepath.Join(root, path))
		files[prefix+path] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// neverStable is a part of a plan that keeps its runs in Verify until a test ends them.
const neverStable = "  verify: {stableFor: 10m}\n"

// plan writes a plan file for a cluster with this name, with paths of the repository.
func (r *repository) plan(t *testing.T, name string, extra string, paths ...string) string {
	t.Helper()
	var b strings.Builder
	fmt.Fprintf(&b, `apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: %s, namespace: default}
spec:
  source: {url: "file://%s", ref: {branch: main}}
  cluster: {name: %s, path: cluster, ready: {timeout: 6m, minReadyNodes: 2}}
  state:
`, name, r.dir, name)
	for _, p := range paths {
		fmt.Fprintf(&b, "    - path: %s\n", p)
	}
	b.WriteString(extra)
	file := filepath.Join(t.TempDir(), name+".yaml")
	if err := os.WriteFile(file, []byte(b.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

const aNamespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: fine}\n"

const oneConfigMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: default}, data: {a: b}}"

// definition returns a definition without a schema.
func definition(group, version, kind string) string {
	plural := strings.TrimSuffix(strings.ToLower(kind), "y") + "s"
	if strings.HasSuffix(kind, "y") {
		plural = strings.TrimSuffix(plural, "s") + "ies"
	}
	return fmt.Sprintf(`---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[1]s.%[2]s, annotations: {api-approved.kubernetes.io: "unapproved, a stand-in"}}
spec:
  group: %[2]s
  scope: Namespaced
  names: {kind: %[3]s, listKind: %[3]sList, plural: %[1]s, singular: %[4]s}
  versions:
    - name: %[5]s
      served: true
      storage: true
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`, plural, group, kind, strings.ToLower(kind), version)
}

// openKind returns the definition of a kind that accepts all fields. Its objects have a fixed status,
// so that they need no controller.
func openKind(group, version, kind, status string) string {
	return fmt.Sprintf(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %[4]ss.%[1]s, labels: {cluster.x-k8s.io/v1beta2: %[2]s}},
  spec: {group: %[1]s, scope: Namespaced, names: {kind: %[3]s, plural: %[4]ss}, versions: [{name: %[2]s, served: true, storage: true, schema: {openAPIV3Schema:
    {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {status: {type: object, x-kubernetes-preserve-unknown-fields: true, default: %[5]s}}}}}]}}`,
		group, version, kind, strings.ToLower(kind), status)
}

// example returns the manifests of a cluster in examples.
func example(t *testing.T, dir string) string {
	t.Helper()
	manifests, err := os.ReadFile("../../examples/" + dir + "/cluster.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(manifests)
}
