package lint

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// gitopsTool is a GitOps tool that can be installed from outside of the repository.
type gitopsTool struct{ name, install string }

var (
	fluxTool = &gitopsTool{flux.Tool, "the directory of flux bootstrap (flux-system)"}
	argoTool = &gitopsTool{"Argo CD", "the directory that installs Argo CD"}
)

// uninstalled returns the tool that a kind belongs to if the repository does not install it, or
// nil. Refloat then applies the manifests that the tool's objects declare, but not these
// objects.
func (s *state) uninstalled(gk schema.GroupKind) *gitopsTool {
	_, defined := s.Definition(gk)
	_, known := s.known[gk]
	switch {
	case defined || known || s.subscribed(gk.Group):
		return nil
	case flux.Owns(gk) && len(s.OfKind(index.FluxInstance)) == 0: // the Flux Operator would install it
		return fluxTool
	case gk == index.Application, gk == index.ApplicationSet, gk == index.AppProject:
		return argoTool
	}
	return nil
}

// mayBeHome reports whether the namespace of an object may come with its tool, which is installed from outside of the repository.
func mayBeHome(c *checker, it *item) bool {
	tool := c.uninstalled(it.ID.GroupKind())
	if tool == fluxTool && c.Find(index.FluxKustomization, flux.Bootstrap, flux.Bootstrap) != nil {
		return it.ID.Namespace == flux.Bootstrap
	}
	return tool != nil && !c.leavesHome(it)
}

// leavesHome reports whether an Application has put an object into another namespace than its own, which is that of Argo CD.
func (s *state) leavesHome(it *item) bool {
	parent := s.units[it.Origin.Unit].Definition
	return parent.Group == index.Application.Group && argoNamespace.MatchString(parent.Namespace) && parent.Namespace != it.ID.Namespace
}

// stopAt marks a finding about what Refloat can apply, and the tool cannot.
func (t *gitopsTool) stopAt(f *Finding) {
	f.Outlook, f.Gap = Stuck, t.name+" alone would be stuck"
}

// absent returns the finding for a missing tool. There is one finding for all its objects.
func (t *gitopsTool) absent() finding {
	return finding{
		rule: "missing-definition", severity: Warning, subject: t.name, scope: allUnits,
		message: fmt.Sprintf("%s, which reads {}, is missing: Refloat applies the workloads, "+
			"but a new cluster does not sync from Git until %s is installed", t.name, t.name),
		why: fmt.Sprintf("%s was installed on the running cluster from outside of these paths.", t.name),
		fix: fmt.Sprintf("Add %s to the paths. If something else installs %s on a new cluster, "+
			"use --known-kind or spec.knownKinds of a RecoveryPlan.", t.install, t.name),
	}
}

// unasked reports whether only a missing tool uses the reference, for example for credentials
// or for the source of this repository.
func unasked(c *checker, r reference) bool {
	tool := c.uninstalled(r.from.ID.GroupKind())
	return tool != nil && (r.running || tool == fluxTool && r.to.Group == sourceGroup && r.to.Name == flux.Bootstrap)
}

// findPatches returns the objects that lack required fields, and may be merged into one that is taken for granted: they have
// a sign of that, or the name of what comes with Argo CD or the distribution. A run would have nothing to merge them into.
//
// Foreign text: the validation of Kubernetes returns only messages.
func findPatches(c *checker) map[manifests.ID]bool {
	patches := map[manifests.ID]bool{}
	for _, p := range c.in.Invalid {
		it := c.Get(p.Object)
		if it == nil || c.in.Assume == nil {
			continue
		}
		if it.ID.Group == "apps" {
			patches[it.ID] = it.Spec["selector"] == nil && mayPreexist(c, it)
		} else if strings.Contains(p.Message, "Required value") {
			patches[it.ID] = mayPreexist(c, it)
		}
	}
	return patches
}

func mayPreexist(c *checker, it *item) bool {
	hasClass := func(p kinds.Platform) bool { return contains(p.StorageClasses, it.ID.Name) }
	switch {
	case it.Is(index.StorageClass) && slices.ContainsFunc(platforms(c), hasClass):
		return true
	case strings.HasPrefix(it.ID.Name, "argocd-") && c.uninstalled(index.Application) != nil:
		return true
	case it.ID.Group == "apps" && it.ID.Namespace == "kube-system":
		return true
	}
	return strings.Contains(it.Annotations["argocd.argoproj.io/sync-options"], "Validate=false")
}
