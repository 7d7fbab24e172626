package engine

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/certtest"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

func TestLintSeesDatesOfBootstrapSecrets(t *testing.T) {
	fleet := gittest.NewRepo(t)
	fleet.Commit(map[string]string{
		"capi/cluster.yaml": "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: dev}\n",
		"state/all.yaml":    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one, namespace: default}\n",
	})
	server := gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": fleet})
	end := time.Date(2031, time.March, 1, 0, 0, 0, 0, time.UTC)
	secret := BootstrapSecret{Namespace: "web", Secret: &corev1.Secret{
		Name: "vault", Annotations: map[string]string{keys.AnnotationExpires: "2032-03-01"},
		Data: map[string][]byte{"ca.crt": []byte(certtest.CA(t, "ca", end).PEM)},
	}}
	e := New(Options{CacheDir: t.TempDir()})
	rendered, err := e.Render(t.Context(), RenderRequest{
		Source: v1beta1.GitSource{URL: server.URL("fleet.git")}, Access: Access{Auth: git.Auth{CABundle: server.CA()}},
		ClusterPath: "capi", ClusterName: "dev", Namespace: "fleet", StatePaths: []string{"state"},
		BootstrapSecrets: []gitops.BootstrapSecret{secret.Expandable()},
	})
	if err != nil {
		t.Fatal(err)
	}
	report, err := e.Lint(rendered, v1beta1.RecoveryPlanSpec{}, end)
	if err != nil {
		t.Fatal(err)
	}
	if got := report.Expiries; len(got) != 2 || got[0].Subject != "certificate in bootstrap Secret web/vault (ca.crt)" || got[1].Subject != "credential in bootstrap Secret web/vault" {
		t.Errorf("expiries %+v", got)
	}
}
