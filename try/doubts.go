package try

import (
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
)

// doubt turns the errors that rest on a guess into warnings with a caveat and further advice. It returns their files.
func (c *checked) doubt(guessed func(lint.Finding) bool, caveat, fix string) (files []string) {
	for i, f := range c.Report.Findings {
		if f.Severity == lint.Error && guessed(f) {
			f.Severity, f.Basis = lint.Warning, ""
			f.Message += "; " + caveat
			f.Fix += " " + fix
			c.Report.Findings[i], files = f, append(files, f.File)
		}
	}
	return files
}

// doubtBeside turns the errors that are only about files beside a root into warnings and a gap. Nothing refers to such a file,
// so it may be an example, a template, or a patch for kubectl. It reports whether there are any.
func (c *checked) doubtBeside() bool {
	loose := func(f lint.Finding) bool {
		deployed := func(o manifests.Object) bool {
			return slices.Contains(f.Also, o.ID()) && !slices.Contains(c.target.Beside, o.Origin.File)
		}
		return slices.Contains(c.target.Beside, f.File) && !slices.ContainsFunc(c.Objects, deployed)
	}
	files := c.doubt(loose, "Refloat only assumes that this file is applied with the root",
		"If you do not apply it, list the paths of the cluster in "+repoconfig.File+".")
	if len(files) > 0 {
		c.Gaps = append(c.Gaps, "it is unknown whether you apply "+some(text.Distinct(files)))
	}
	return len(files) > 0
}

// doubtSpoke turns the errors about CRDs that the cluster of Argo CD has into warnings and a gap. If Git declares no clusters,
// a destination may be another name of that cluster. It reports whether there are any.
func (c *checked) doubtSpoke() bool {
	declares := func(o manifests.Object) bool { return o.GetLabels()["argocd.argoproj.io/secret-type"] == "cluster" }
	inHub := func(f lint.Finding) bool {
		defines := func(o manifests.Object) bool {
			return o.GroupKind() == index.CRD && nested.String(o.Object, "spec", "group") == f.Object.Group
		}
		return f.Rule == manifests.MissingDefinition && slices.ContainsFunc(c.target.hub, defines)
	}
	if slices.ContainsFunc(c.target.hub, declares) {
		return false
	}
	files := c.doubt(inHub, "the cluster of Argo CD has it, and this destination may be that cluster",
		"If it is, name both with --argocd-cluster.")
	if len(files) > 0 {
		c.Gaps = append(c.Gaps, "only if this is the cluster of Argo CD itself")
	}
	return len(files) > 0
}
