package render

import (
	"fmt"
	"testing"
	"time"
)

// diamonds returns directories that each refer to two others, which both refer to the next one.
// There are 2^levels paths to the last one.
func diamonds(levels int) files {
	f := files{"kustomization.yaml": "resources: [d0]\n", "d" + fmt.Sprint(levels) + "/kustomization.yaml": "resources: []\n"}
	for i := range levels {
		f[fmt.Sprintf("d%d/kustomization.yaml", i)] = "resources: [a, b]\n"
		for _, side := range []string{"a", "b"} {
			f[fmt.Sprintf("d%d/%s/kustomization.yaml", i, side)] = fmt.Sprintf("resources: [../../d%d]\n", i+1)
		}
	}
	return f
}

func TestTooManyBuildsAreRejected(t *testing.T) {
	for _, levels := range []int{12, 60, 300} {
		renderFails(t, diamonds(levels), Options{}, "kustomization.yaml: needs more than 5000 kustomize builds", "/a and by d", "use it in one place")
	}
}

// Shared bases of several overlays must work.
func TestSharedBasesBuild(t *testing.T) {
	f := diamonds(5)
	f["kustomization.yaml"] = "resources: [d0, one, two]\n"
	for _, name := range []string{"one", "two"} {
		f[name+"/kustomization.yaml"] = "resources: [../base]\ncomponents: [../part]\nnamePrefix: " + name + "-\n"
	}
	f["base/kustomization.yaml"] = "resources: [a.yaml]\n"
	f["base/a.yaml"] = cm("a")
	f["part/kustomization.yaml"] = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\ncommonAnnotations: {a: b}\n"
	if res := render(t, f, Options{}); len(res.Objects) != 2 {
		t.Errorf("got %v", listing(res.Objects))
	}
	start := time.Now()
	f = diamonds(10)
	f["a.yaml"], f["kustomization.yaml"] = cm("a"), "resources: [d0, a.yaml]\n"
	render(t, f, Options{})
	t.Logf("about 4,000 kustomizations are built in %v", time.Since(start))
}
