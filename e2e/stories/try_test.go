//go:build real

package stories

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// TestTry runs refloat try in a folder of a repository with two uncommitted clusters. One has the
// example, a chart that cannot be fetched, a pod for a node pool, and a Kustomization that needs a ConfigMap
// from --bootstrap-file. The other has an object that only an API server refuses.
func TestTry(t *testing.T) {
	parallel(t)
	repo := newRepository(t, map[string]string{"notes/README.md": "Nothing is deployed from here.\n"})
	files := filesOf(t, "../testdata/shop", "clusters/good/shop/")
	files["clusters/good/flux-system/gotk-sync.yaml"], files["clusters/bad/flux-system/gotk-sync.yaml"] = "", ""
	files["clusters/good/chart.yaml"] = `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: web, namespace: shop}
spec: {interval: 1h, url: "https://charts.example.com"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: shop}
spec: {interval: 1h, chart: {spec: {chart: web, sourceRef: {kind: HelmRepository, name: web}}}}
---
{apiVersion: example.com/v1, kind: FromTheChart, metadata: {name: a, namespace: shop}}
`
	files["clusters/good/apps.yaml"] = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: shop}
spec: {interval: 1h, url: "https://git.example.com/fleet"}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: shop}
spec: {interval: 1h, path: apps, prune: true, sourceRef: {kind: GitRepository, name: flux-system}, postBuild: {substituteFrom: [{kind: ConfigMap, name: vars}]}}
`
	files["clusters/good/pool.yaml"] = "{apiVersion: v1, kind: Pod, metadata: {name: pooled, namespace: shop}, spec: {nodeSelector: {pool: a}, containers: [{name: c, image: web}]}}\n"
	files["apps/a.yaml"] = "{apiVersion: v1, kind: ConfigMap, metadata: {name: substituted, namespace: shop}}\n"
	files["notes/vars.txt"] = "{apiVersion: v1, kind: ConfigMap, metadata: {name: vars, namespace: shop}, data: {a: b}}\n"
	for _, name := range []string{"web", "api"} { // each is valid, so only an API server refuses one
		files["clusters/bad/"+name+".yaml"] = "{apiVersion: v1, kind: Service, metadata: {name: " + name + "}, spec: {clusterIP: 10.43.0.10, ports: [{port: 80}]}}\n"
	}
	for name, content := range files {
		repo.write(t, name, content)
	}
	// The sandbox is below the home of the tests, so that it ends with them.
	work, err := os.MkdirTemp(box.home, "try")
	if err != nil {
		t.Fatal(err)
	}
	reports := t.TempDir()
	cmd := exec.CommandContext(t.Context(), box.refloat, "try", "--offline", "--kubernetes-version", "1.36",
		"--bootstrap-secret", "default/by-hand", "--bootstrap-file", "vars.txt", "--timeout", "10m", "--report-dir", reports, "-o", "json")
	var stderr bytes.Buffer
	cmd.Dir, cmd.Env, cmd.Stderr = filepath.Join(repo.dir, "notes"), append(os.Environ(), "TMPDIR="+work), &stderr
	out, _ := cmd.Output()
	var result struct {
		Clusters []struct {
			Verdict  string
			Gaps     []string
			Findings []struct{ Rule, Message string }
			Drill    struct{ Matched int }
		}
	}
	if err := json.Unmarshal(out, &result); err != nil || len(result.Clusters) != 2 || cmd.ProcessState.ExitCode() != 1 {
		t.Fatalf("%v, %s\n%s\n%s", err, cmd.ProcessState, out, &stderr)
	}
	if bad := result.Clusters[0]; bad.Verdict != "no" || len(bad.Findings) != 1 || bad.Findings[0].Rule != "drill-failed" || !strings.Contains(bad.Findings[0].Message, "already allocated") {
		t.Errorf("the cluster with one address twice: %+v\n%s", bad, &stderr)
	}
	// The drill passes without the resource whose CRD can only come from the chart, so it cannot prove a yes.
	gaps := []string{"nothing that was read has the CRDs of example.com", "1 chart could not be checked"}
	if good := result.Clusters[1]; good.Verdict != "unknown" || !slices.Equal(good.Gaps, gaps) || good.Drill.Matched < 12 {
		t.Errorf("the cluster with the example: %+v\n%s", good, &stderr)
	}
	if _, err := os.Stat(filepath.Join(reports, "drill-good.html")); err != nil {
		t.Error(err)
	}
	if left, _ := os.ReadDir(work); len(left)+len(testenv.ProcessesOf(work)) > 0 {
		t.Errorf("left: %v, %v", left, testenv.ProcessesOf(work))
	}
}

// TestTryWithoutWhatIsOutsideGit drills a root chart with values, whose Application has an encrypted Secret, a
// claim of a class of K3s, and a Role in the namespace of Argo CD. The drill has none of these.
func TestTryWithoutWhatIsOutsideGit(t *testing.T) {
	parallel(t)
	const encrypted = "ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]"
	repo := newRepository(t, map[string]string{
		"root/Chart.yaml": "{apiVersion: v2, name: root, version: 1.0.0}", "root/values-prod.yaml": "path: apps",
		"root/templates/apps.yaml": `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: apps, namespace: argocd}
spec:
  project: default
  source: {repoURL: "https://git.example.com/fleet", path: {{ required "set path" .Values.path }}}
  destination: {server: "https://kubernetes.default.svc", namespace: default}
`,
		"apps/secret.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\ndata:\n  password: " + encrypted + "\nsops:\n  mac: " + encrypted + "\n",
		"apps/dns.yaml":    "{apiVersion: v1, kind: Service, metadata: {name: dns}, spec: {clusterIP: 10.43.0.10, ports: [{port: 53}]}}",
		"apps/role.yaml":   "apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: sync, namespace: argocd}\n",
		"apps/web.yaml": `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: main, image: "web:1", envFrom: [{secretRef: {name: login}}]}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
`,
	})
	work, err := os.MkdirTemp(box.home, "try")
	check(t, err)
	cmd := exec.CommandContext(t.Context(), box.refloat, "try", repo.dir, "--offline", "--kubernetes-version", "1.36", "--timeout", "10m", "--report-dir", t.TempDir())
	cmd.Env = append(os.Environ(), "TMPDIR="+work)
	out, _ := cmd.CombinedOutput()
	for _, want := range []string{
		"Would come up: yes, but encrypted values were not checked without their key\n", "StorageClass.storage.k8s.io local-path, which comes with K3s",
		"7 objects verified", "1 claim used the default StorageClass of the sandbox; encrypted values were placeholders",
	} {
		if !bytes.Contains(out, []byte(want)) || cmd.ProcessState.ExitCode() != 3 {
			t.Fatalf("%s, want %q in:\n%s", cmd.ProcessState, want, out)
		}
	}
}

// TestTryDrillsWhatLintChecked drills what lint reads only with its assumptions. The counts show which objects
// the drill has applied; it adds two of its own.
func TestTryDrillsWhatLintChecked(t *testing.T) {
	parallel(t)
	application := func(name, destination string) string {
		return `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: ` + name + `, namespace: argocd}, spec: {
  project: default, source: {repoURL: "https://git.example.com/fleet", path: ` + name + `}, destination: {namespace: default, ` + destination + `}}}`
	}
	settings := func(name, value string) string {
		return `{apiVersion: v1, kind: ConfigMap, metadata: {name: ` + name + `, namespace: default}, data: {a: "` + value + `"}}`
	}
	const kustomization = `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: apps, namespace: flux-system},
  spec: {interval: 1h, path: apps, prune: true, sourceRef: {kind: GitRepository, name: fleet}`
	for name, c := range map[string]struct {
		files map[string]string
		code  int
		want  []string
	}{
		"spoke": {map[string]string{
			"root/hub.yaml": application("hub", `server: "https://kubernetes.default.svc"`), "root/prod.yaml": application("prod", "name: prod"),
			"hub/a.yaml": settings("a", "hub"), "hub/b.yaml": settings("b", "hub"), "hub/c.yaml": settings("c", "hub"),
			"prod/a.yaml": settings("a", "prod"), "prod/d.yaml": settings("d", "prod"),
		}, 0, []string{"5 objects verified", "4 objects verified"}},
		"source that is not in Git": {map[string]string{
			"root/apps.yaml": kustomization + "}}", "apps/a.yaml": settings("a", "a"), "apps/b.yaml": settings("b", "b"),
		}, 0, []string{"4 objects verified"}},
		"placeholder that is invalid": {map[string]string{
			"root/apps.yaml": kustomization + ", postBuild: {substituteFrom: [{kind: Secret, name: vars}]}}}",
			"root/vars.yaml": `{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: vars, namespace: flux-system}}`,
			"apps/a.yaml":    settings("a", "${COLOR}"),
			"apps/dns.yaml":  `{apiVersion: v1, kind: Service, metadata: {name: dns, namespace: default}, spec: {clusterIP: "${DNS}", ports: [{port: 53}]}}`,
		}, 3, []string{"yes, but", "1 object failed with placeholders for variables"}},
	} {
		t.Run(name, func(t *testing.T) {
			work, err := os.MkdirTemp(box.home, "try")
			check(t, err)
			cmd := exec.CommandContext(t.Context(), box.refloat, "try", newRepository(t, c.files).dir, "--path", "root", "--offline",
				"--known-kind", "external-secrets.io/ExternalSecret", "--kubernetes-version", "1.36", "--timeout", "10m", "--report-dir", t.TempDir())
			cmd.Env = append(os.Environ(), "TMPDIR="+work)
			out, _ := cmd.CombinedOutput()
			for _, want := range c.want {
				if !bytes.Contains(out, []byte(want)) || cmd.ProcessState.ExitCode() != c.code {
					t.Fatalf("%s, want %q in:\n%s", cmd.ProcessState, want, out)
				}
			}
		})
	}
}
