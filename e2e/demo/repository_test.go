//go:build e2e

package demo

import (
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"sync/atomic"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

// repositoryWith returns the directory of a new repository with these files.
func repositoryWith(t *testing.T, files map[string]string) string {
	t.Helper()
	repo := gittest.NewRepo(t)
	repo.Commit(files)
	return repo.Git("rev-parse", "--show-toplevel")
}

// TestDemoOfARepository interrupts the demo of a user's repository after its first build. That
// run is not a drill, but must not call the webhook of production, and must not wait for its node pool.
func TestDemoOfARepository(t *testing.T) {
	t.Parallel()
	var calls atomic.Int32
	production := httptest.NewUnstartedServer(nil)
	production.Config.ConnState = func(net.Conn, http.ConnState) { calls.Add(1) }
	production.StartTLS()
	defer production.Close()
	repo := repositoryWith(t, map[string]string{"state/all.yaml": `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: audit}
webhooks:
  - name: audit.example.com
    clientConfig: {url: "` + production.URL + `"}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [pods, configmaps]}]
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
---
apiVersion: v1
kind: Pod
metadata: {name: pooled, namespace: default, annotations: {argocd.argoproj.io/sync-wave: "1"}}
spec: {nodeSelector: {pool: a}, containers: [{name: c, image: web}]}
`})
	d := startDemo(t, repo)
	d.until(t, "^✔ Verify")
	d.until(t, "^2/6 Night")
	if err := d.cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	d.ends(t, 3)
	if calls.Load() > 0 {
		t.Error("the cluster of the demo connected to the webhook of production")
	}
}

// TestDemoRefusesABrokenRepository checks that errors of lint end the demo before it starts a sandbox.
func TestDemoRefusesABrokenRepository(t *testing.T) {
	t.Parallel()
	repo := repositoryWith(t, map[string]string{"state/a.yaml": "{apiVersion: example.com/v1, kind: Undefined, metadata: {name: a, namespace: default}}\n"})
	d := startDemo(t, repo)
	d.until(t, "state/a.yaml:1: error")
	d.until(t, "the demo needs a cluster that would come up")
	d.ends(t, 1)
}
