package engine

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// Log returns the commits that the commit of a source adds to base; see git.Log.
func Log(ctx context.Context, src v1beta1.GitSource, access Access, base string) ([]git.LogEntry, bool, error) {
	return git.Log(ctx, SourceOptions(src, access), base)
}

// IsRepository reports whether a URL is that of the source or of one of its mirrors.
func IsRepository(src v1beta1.GitSource, url string) bool {
	return slices.ContainsFunc(knownAs(src), func(known string) bool { return source.CanonicalURL(known) == source.CanonicalURL(url) })
}

// pastPromotion warns if Flux or Argo CD in the cluster can deploy commits that were not promoted.
func pastPromotion(src v1beta1.GitSource, objects []manifests.Object, scrub func(string) string) []string {
	if src.PromotedFrom == nil {
		return nil
	}
	var found []string
	for _, o := range objects {
		if revision := followed(src, o); revision != "" {
			found = append(found, fmt.Sprintf("%s follows %q", o.ID(), scrub(revision)))
		}
	}
	if len(found) == 0 {
		return nil
	}
	if len(found) > 1 {
		found[0] += fmt.Sprintf(" (and %d more)", len(found)-1)
	}
	return []string{scrub(found[0]) + " of this repository, so the cluster can get commits that were not promoted. " +
		"Follow a branch that you keep at the promoted commit"}
}

// pastPromotionInRun warns if the run itself reads another commit of the repository, by a name that
// can move after the promotion. A hash is part of the commit that was verified.
func pastPromotionInRun(src v1beta1.GitSource, read []source.Pin, scrub func(string) string) (warnings []string) {
	for _, pin := range read {
		if src.PromotedFrom == nil || pin.Version != "" || !IsRepository(src, pin.URL) {
			continue
		}
		if pin.Revision != src.Ref.Commit && !strings.HasPrefix(pin.Requested, "commit ") {
			warnings = append(warnings, fmt.Sprintf(
				"the manifests name %s of this repository, so objects come from commit %.12s, which is not the promoted one. "+
					"Name a commit by its full hash",
				scrub(pin.Requested), pin.Revision))
		}
	}
	return warnings
}

var commitHash = regexp.MustCompile(`^[0-9a-f]{7,64}$`)

// followed returns the revision of the source that an object deploys by itself; empty for a commit.
func followed(src v1beta1.GitSource, o manifests.Object) string {
	spec, _ := o.Object["spec"].(map[string]any)
	switch id := o.ID(); {
	case id.Group == "source.toolkit.fluxcd.io" && id.Kind == "GitRepository":
		own := id.Name == flux.Bootstrap || IsRepository(src, nested.String(spec, "url"))
		if !own || spec["suspend"] == true || nested.String(spec, "ref", "commit") != "" {
			return ""
		}
		return cmp.Or(
			nested.String(spec, "ref", "name"),
			nested.String(spec, "ref", "semver"),
			nested.String(spec, "ref", "tag"),
			nested.String(spec, "ref", "branch"),
			"master",
		)
	case id.Group == argocd.Group && id.Kind == argocd.KindApplication:
		return followedByArgo(src, spec)
	case id.Group == argocd.Group && id.Kind == argocd.KindApplicationSet:
		return followedByArgo(src, nested.Map(spec, "template", "spec"))
	}
	return ""
}

func followedByArgo(src v1beta1.GitSource, spec map[string]any) string {
	if automated := nested.Map(spec, "syncPolicy", "automated"); automated == nil || automated["enabled"] == false {
		return ""
	}
	several, _ := spec["sources"].([]any)
	for _, one := range append([]any{spec["source"]}, several...) {
		s, _ := one.(map[string]any)
		if revision := nested.String(s, "targetRevision"); IsRepository(src, nested.String(s, "repoURL")) && !commitHash.MatchString(revision) {
			return cmp.Or(revision, "HEAD")
		}
	}
	return ""
}
