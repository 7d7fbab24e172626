package compat

import (
	"maps"
	"os"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/gitops/releases"
)

func TestRecordedAnswers(t *testing.T) {
	for _, tool := range Tools() {
		cases, err := tool.Cases("testdata")
		if err != nil {
			t.Fatal(err)
		}
		unused := maps.Clone(tool.Deliberate)
		for _, c := range cases {
			delete(unused, c.Name)
			t.Run(tool.Name+"/"+c.Name, func(t *testing.T) {
				dir := t.TempDir()
				if err := c.Write(dir); err != nil {
					t.Fatal(err)
				}
				expected, err := tool.Recorded(dir)
				if err != nil {
					t.Fatal(err)
				}
				switch differences, why := tool.Compare(t.Context(), tool.Case(dir), expected), tool.Deliberate[c.Name]; {
				case why == "" && len(differences) > 0:
					t.Error(strings.Join(differences, "\n"))
				case why != "" && len(differences) == 0:
					t.Error("the case agrees; remove it from the deliberate differences")
				}
			})
		}
		for name := range unused {
			t.Errorf("%s has no case %s; remove it from the deliberate differences", tool.Name, name)
		}
	}
}

func TestThePeersAreTheReleasesThatRefloatFollows(t *testing.T) {
	for peer, want := range map[string]string{
		"flux":   "kustomize-controller v1" + strings.TrimPrefix(releases.NewestFlux, "2") + ".",
		"argocd": "argo-cd/v3 v" + string(releases.NewestArgoCD) + "\n",
	} {
		if text, err := os.ReadFile("peers/" + peer + "/go.mod"); !strings.Contains(string(text), want) {
			t.Errorf("the peer %s does not require %q: %v", peer, want, err)
		}
	}
}
