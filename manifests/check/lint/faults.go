package lint

import (
	"cmp"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// Encrypted returns a message about the objects that were checked without their values. It is
// empty if there are none.
func Encrypted(objects []manifests.Object) string {
	var names []string
	for _, o := range objects {
		if nested.Map(o.Object, "sops") != nil {
			names = append(names, o.ID().String())
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "encrypted, so only names and keys were checked: " + text.List(names, 5, ", ")
}

// fileFaults adds the faults of files as findings.
func fileFaults(c *checker) {
	for _, f := range c.in.Faults {
		name := cmp.Or(f.Rule, "invalid-manifest")
		obstacle := manifests.ObstacleOf(f.Err)
		fetch, unfetched := errors.AsType[*manifests.FetchError](f.Err)
		if unfetched && mirroredAddress(c, fetch.URL) {
			name = manifests.NotChecked // lint does not have the credentials of a plan's mirror
		}
		out := withoutObject(name, f.Origin, strings.ReplaceAll(f.Message, "\n", " "))
		out.Subject = cmp.Or(f.Subject, sharedCauses[obstacle])
		if unfetched && out.Subject == "" {
			out.Subject = c.private.Scrub(fetch.Err.Error())
		}
		out.Missing = f.Missing
		for err := f.Err; err != nil; err = errors.Unwrap(err) {
			out.reason = err.Error()
		}
		out.chart = errors.Is(f.Err, errChartSkipped)
		if errors.Is(f.Err, errTolerated) {
			out.Severity, out.Gap = Warning, "of two definitions of an object, only one was checked"
		}
		if name == manifests.LateDecryption || name == manifests.OrderDeadlock {
			out.Severity = Warning
			fluxTool.stopAt(&out)
		}
		switch {
		case name == manifests.MissingDependency && slices.ContainsFunc(c.Items, func(it *item) bool {
			return it.Origin.File == f.File && len(fluxDependencies(it)) > 0
		}):
			continue // dependsOn reports it with the object
		case f.Fix != "":
			out.Fix = f.Fix
		case name == manifests.NotChecked:
			out.Fix = cmp.Or(uncheckedFixes[obstacle], out.Fix)
		case errors.As(f.Err, new(*render.MissingPathError)):
			out.Why, out.Fix = "A new cluster would get nothing from this path.", "Correct the path, or commit its files."
		case unfetched:
			out.Fix = "Check the address, name and version of the chart, and its credentials."
		case errors.As(f.Err, new(*helm.TemplateError)):
			out.Fix = "Correct the template, or set the value that it needs. helm template shows the same error."
		case name == "invalid-manifest" && strings.HasPrefix(strings.ToLower(path.Base(f.File)), "kustomization"):
			out.Fix = "Make kustomize build " + path.Dir(f.File) + " work, and add all files that it reads with git add."
		}
		c.found = append(c.found, out)
	}
}
