package gitops

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/gitops/releases"
	"github.com/refloat-dev/refloat/manifests/index"
)

// argoImage matches the image of Argo CD in any registry.
var argoImage = regexp.MustCompile(`(?:^|/)argo-?cd:v?(\d+\.\d+\.\d+)`)

// argoRelease returns the release of the repo-server in the manifests; "" if there is none.
func argoRelease(s *state, namespace string) releases.Version {
	for _, o := range s.List(index.Deployment) {
		if !strings.HasSuffix(o.GetName(), "repo-server") || cmp.Or(o.GetNamespace(), namespace) != namespace {
			continue
		}
		for _, container := range nested.Maps(o.Object, "spec", "template", "spec", "containers") {
			if found := argoImage.FindStringSubmatch(fmt.Sprint(container["image"])); found != nil {
				return releases.Version(found[1])
			}
		}
	}
	return ""
}

// report adds the generated Applications and the release of Argo CD to the result.
func (t *argoTool) report(r *Result) {
	if len(t.used) == 0 {
		return
	}
	for _, o := range t.state.List(index.Application) {
		if _, ok := t.generated[o.ID()]; ok {
			r.Generated = append(r.Generated, o)
		}
	}
	others, here := t.destinations()
	r.Elsewhere, r.AllElsewhere = others, len(others) > 0 && !here
	release := cmp.Or(t.settings.Release, releases.NewestArgoCD)
	r.Follows = append(r.Follows, "Argo CD "+string(release)+withHelm(release.Has(releases.ArgoHelm4)))
}

func withHelm(four bool) string {
	if four {
		return " with Helm 4"
	}
	return " with Helm 3"
}
