package gitops

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
)

func TestScreen(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	secret := BootstrapSecret{Kind: "Secret", Namespace: "flux-system", Name: "values", Data: map[string][]byte{"WORD": []byte("stable"), "URL": []byte(repositoryURL)}}
	const hasValue, untrusted = "contains the value of a Secret", "base commit does not read"
	for name, c := range map[string]struct {
		url     string
		trusted []string
		skipped string
	}{
		"an address that Git has":     {url: repositoryURL},
		"a value in the address":      {url: "https://charts.example.com/${WORD}", skipped: hasValue},
		"a value as the address":      {url: "${URL}", skipped: hasValue},
		"a source of the base commit": {url: repositoryURL, trusted: []string{repositoryURL}},
		"a new source":                {url: repositoryURL, trusted: []string{}, skipped: untrusted},
	} {
		repo := files{
			"s/k.yaml":    installFlux() + kustomization("apps", "apps", "postBuild: {substituteFrom: [{kind: Secret, name: values}]}"),
			"apps/a.yaml": strings.Replace(withChart()["s/all.yaml"], repositoryURL, `"`+c.url+`"`, 1),
		}
		o := mirrored(server)
		o.BootstrapSecrets, o.Mode, o.Screen = []BootstrapSecret{secret}, Partial, &Screen{Trusted: c.trusted}
		r := expanded(t, repo, o, "s")
		if c.skipped == "" && (len(r.Pins) != 1 || len(r.Screened) != 1) || c.skipped != "" && (len(r.Pins) > 0 || len(r.Skipped) != 1 || !strings.Contains(r.Skipped[0].Error(), c.skipped)) {
			t.Errorf("%s: charts %+v, skipped %+v", name, r.Pins, r.Skipped)
		}
	}
}
