package gitops

import (
	"fmt"
	"strings"
	"testing"
)

func TestASyncedPathIsReadOnlyAsFluxReadsIt(t *testing.T) {
	repo := files{
		"s/flux-system/gotk-sync.yaml": gitRepository("flux-system", "https://git.example.com/platform/fleet.git", "ignore: old") +
			kustomization("flux-system", "s", "postBuild: {substitute: {HOST: a.b}}"),
		"s/a.yaml": cm("${HOST/./-}"), "s/old/broken.yaml": "kind: [", "s/old/b.yaml": cm("b"), "other/c.yaml": cm("c"),
	}
	same(t, "objects", listing(expanded(t, repo, Options{}, "s", "other")), "ConfigMap x/a-b < Kustomization flux-system/flux-system", "ConfigMap x/c < other")

	repo["s/flux-system/gotk-sync.yaml"] += "  suspend: true\n"
	refused(t, repo, Options{}, "s", "s/old/broken.yaml")
}

func TestACloneIsItsOrigin(t *testing.T) {
	for ref, own := range map[string]bool{"{branch: main}": true, "{tag: v1}": false} {
		snap := files{"a/a.yaml": cm("a"), "s/k.yaml": gitRepository("fleet", "https://git.example.com/fleet", "ref: "+ref) +
			strings.Replace(kustomization("a", "a"), "name: flux-system", "name: fleet", 1)}.snapshot()
		snap.URL, snap.Origin, snap.Ref = "/clone", "git@git.example.com:fleet.git", "HEAD (refs/heads/topic)"
		if _, err := Expand(t.Context(), snap, []string{"s"}, Options{}); (err == nil) != own {
			t.Errorf("%s: %v", ref, err)
		}
	}
}

func TestStepsOfAResourceSetFollowEachOther(t *testing.T) {
	steps := fmt.Sprintf("steps: [{name: one, resourcesTemplate: %q}, {name: two, resourcesTemplate: %q}]", cm("<< inputs.name >>"), cm("second")+kustomization("app", "app"))
	r := expanded(t, files{"app/a.yaml": cm("app"), "s/set.yaml": fluxObject("fluxcd.controlplane.io/v1", "ResourceSet", "set", "inputs: [{name: first}]", steps)}, Options{}, "s")
	if object(t, r, "ConfigMap x/first").Rules.Wave >= object(t, r, "ConfigMap x/second").Rules.Wave || !strings.Contains(fmt.Sprint(plan(r)), "flux-system/app > ResourceSet") {
		t.Errorf("units %q", plan(r))
	}
	rendersText(t, r, "resourceset.fluxcd.controlplane.io/name:set")
}
