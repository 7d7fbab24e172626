//go:build real

package gitops

import (
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// startStock builds a cluster from a case in testdata/stock. It returns the cluster after the tool has deployed one more commit.
func startStock(t *testing.T, tool *tool) *cluster {
	b := start(t, tool)
	stock, err := casetest.Read("testdata/stock/" + tool.name + ".txtar")
	must(t, err)
	b.commitParts("shop", tool.name)
	b.commit(stock.Files)
	c := b.rebuild()
	c.assertNoFinding()
	b.edit("sed -i 's/day: 0/day: 1/; s/^version: 1.0.0/version: 1.0.1/' charts/shop/*.yaml; sed -i 's/day: zero/day: one/' teams/a/all.yaml")
	c.agree()
	return c
}

func (c *cluster) assertNoFinding() {
	c.t.Helper()
	c.Says(0, "", "lint", "--git", c.dir, "--path", c.tool.entry, "--offline")
	c.Says(0, "nothing would be lost", "loss", plan)
	c.Says(0, "", "verify", plan, "--latest")
	c.Says(0, "can be rebuilt", "check", plan, "--now")
}

// argoCLI logs in to Argo CD's API, and returns a function that runs a command of its CLI.
func (c *cluster) argoCLI() func(args ...string) {
	config := filepath.Join(c.t.TempDir(), "config")
	run := func(args ...string) {
		c.t.Helper()
		output, err := exec.CommandContext(c.t.Context(), installed("argocd"), append(args, "--config", config)...).CombinedOutput()
		if err != nil {
			c.t.Fatalf("argocd %s %s: %v\n%s", args[0], args[1], err, output)
		}
	}
	secret, err := c.kube.CoreV1().Secrets("argocd").Get(c.t.Context(), "argocd-initial-admin-secret", metav1.GetOptions{})
	must(c.t, err)
	run("login", c.address+":8080", "--plaintext", "--skip-test-tls", "--username", "admin", "--password", string(secret.Data["password"]))
	return run
}

func (c *cluster) hasJob(namespace, name string) bool {
	c.t.Helper()
	jobs, err := c.kube.BatchV1().Jobs(namespace).List(c.t.Context(), metav1.ListOptions{FieldSelector: "metadata.name=" + name})
	must(c.t, err)
	return len(jobs.Items) > 0
}

func TestStockArgoCD(t *testing.T) {
	c := startStock(t, argoCD)
	if c.hasJob("a", "reset") {
		t.Error("the Job of the manual Application has run")
	}
	argocd := c.argoCLI()
	for _, app := range []string{"a", "shop", "tools"} {
		argocd("app", "sync", app, "--timeout", "240")
		argocd("app", "get", app, "--hard-refresh")
	}
	if c.agree(); !c.hasJob("a", "reset") {
		t.Error("a manual sync has not run the Job")
	}
	c.assertNoFinding()

	argocd("app", "patch-resource", "a", "--kind", "Deployment", "--patch", `{"spec":{"minReadySeconds":1}}`,
		"--patch-type", "application/merge-patch+json")
	argocd("app", "set", "tools", "--directory-exclude", "*.json")
	argocd("proj", "set", "default", "--description", "changed")
	edits := []string{"spec.minReadySeconds", "spec.source.directory.exclude", "AppProject.argoproj.io argocd/default"}
	assertSays(t, c.Run("loss", plan), 1, append(edits, "by hand with argocd-server")...)
	assertSays(t, c.Run("verify", plan, "--latest"), 1, edits...)

	c.commit(map[string]string{"root/login.yaml": `{apiVersion: v1, kind: Secret,
  metadata: {name: login, namespace: argocd, labels: {argocd.argoproj.io/secret-type: repo-creds}},
  stringData: {url: "http://git.example.com/", username: reader, password: outdated}}`})
	c.assertLoginRefused("Application.argoproj.io argocd/a cannot read its repository with Secret argocd/login")
}

func TestStockFlux(t *testing.T) {
	c := startStock(t, flux)
	c.reconcile(kustomizations)
	c.reconcile(helmReleases)
	c.agree()
	c.assertNoFinding()

	c.edit("sed -i 's/^  interval: 24h/&\\n  suspend: true/' root/shop.yaml root/team.yaml")
	c.agree()
	if !slices.ContainsFunc(c.list(helmReleases), suspended) {
		t.Fatal("Flux has not suspended the HelmRelease")
	}
	assertSays(t, c.Run("loss", plan), 1, "Deployment.apps a/web", "Deployment.apps shop/shop", "which is suspended in the repository")
	assertSays(t, c.tryRebuild(), 1, "would be lost")

	c.commit(map[string]string{"root/login.yaml": `{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: flux-system},
  stringData: {username: reader, password: outdated}}`})
	c.edit("sed -i 's/ref: {branch: main}/&, secretRef: {name: login}/' root/flux-system/sync.yaml")
	c.assertLoginRefused("flux-system/flux-system cannot read its repository with Secret flux-system/login")
}

// assertLoginRefused makes the Git server ask for a password that only the plan has.
func (c *cluster) assertLoginRefused(sentence string) {
	c.t.Helper()
	c.gitServer.RequireBasic("reader", "current")
	apply(c.t, c.management, `
{apiVersion: v1, kind: Secret, metadata: {name: git, namespace: default}, stringData: {username: reader, password: current}}
---
{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: prod, namespace: default}, spec: {source: {secretRef: {name: git}}}}`)
	c.Says(1, sentence, "check", plan, "--now")
}
