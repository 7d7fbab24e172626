package onboard

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

func TestSettingsOfTheRepository(t *testing.T) {
	repo := gittest.NewRepo(t)
	repo.Commit(map[string]string{".refloat.yaml": `
clusters: [{name: prod, state: [{path: other}]}, {name: dev, state: [{path: root, valuesFiles: [dev.yaml]}]}]
assume: {secrets: [shop/prod-kubeconfig], kinds: [{group: example.com, kind: Widget}]}
`})
	d := &Draft{Plan: &v1beta1.RecoveryPlan{}}
	d.Plan.Spec.Source.URL, d.Plan.Spec.Cluster.Name = "file://"+repo.Git("rev-parse", "--show-toplevel"), "dev"
	New(nil, "fleet", Options{}).fromRepository(t.Context(), d)
	plan, err := d.YAML()
	if text := string(plan); err != nil || !strings.Contains(text, "- dev.yaml") || !strings.Contains(text, "kind: Widget") || strings.Contains(text, "other") {
		t.Errorf("%v:\n%s", err, plan)
	}
	// A commit must not choose which Secrets leave the management cluster.
	if len(d.Plan.Spec.BootstrapSecrets) > 0 || !strings.Contains(strings.Join(d.Notes, "\n"), "assumes Secret shop/prod-kubeconfig") {
		t.Errorf("the Secrets are %v, and the notes %q", d.Plan.Spec.BootstrapSecrets, d.Notes)
	}
}
