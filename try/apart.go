package try

import (
	"context"
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/try/entry"
	"github.com/refloat-dev/refloat/try/linter"
)

// stopped returns the faults that kept paths from being rendered. A guessed chart that has no values and renders an
// invalid object counts too.
func stopped(files fs.FS, c checked) []manifests.Problem {
	if c.Report == nil || c.Faults != nil {
		return c.Faults
	}
	awaitsValues := func(p string) bool { return c.target.awaitsValues(files, p) }
	if slices.ContainsFunc(c.target.Paths, awaitsValues) && c.Expanded != nil {
		for _, f := range c.Expanded.Faults {
			if template, ok := errors.AsType[*helm.TemplateError](f.Err); ok && !template.Syntax {
				return []manifests.Problem{f}
			}
		}
	}
	for _, f := range c.Report.Findings {
		inChart := func(p string) bool {
			return len(c.target.Values[p]) == 0 && entry.Within(f.Origin.File, p) && chart.IsChart(files, p)
		}
		invalid := f.Severity == lint.Error && strings.HasPrefix(f.Rule, "invalid-") && !c.unfetched(f.Origin)
		if invalid && slices.ContainsFunc(c.target.Guessed, inChart) {
			return []manifests.Problem{{Origin: f.Origin, Message: f.Message}}
		}
	}
	return nil
}

// unfetched reports whether a definition has failed at a download. The chart that has the definition did render.
func (c checked) unfetched(at manifests.Origin) bool {
	return c.Expanded != nil && slices.ContainsFunc(c.Expanded.Faults, func(f manifests.Problem) bool {
		return f.Origin == at && errors.As(f.Err, new(*manifests.FetchError))
	})
}

// awaitsValues reports whether a path is a guessed chart that has empty values for its installer to set. A root hands
// them down, so the chart that fails without them can be another one.
func (c target) awaitsValues(files fs.FS, p string) bool {
	if !slices.Contains(c.Guessed, p) || len(c.Values[p]) > 0 {
		return false
	}
	content, _ := fs.ReadFile(files, path.Join(p, "values.yaml")) // a chart may have none
	values, _ := helm.ParseValues("values.yaml", content)
	return nested.Any(values, func(value any) bool { return value == nil || value == "" })
}

// checkApart lints a target that does not render as a whole. It leaves out the paths that do not render alone, so that
// they hide nothing. Guessed paths that have an object in common are alternatives, and so make several clusters.
func (t *Trial) checkApart(ctx context.Context, c target, faults []manifests.Problem) (all []checked, err error) {
	var good []checked
	var left []string
	for _, p := range c.Paths {
		one := c
		one.Paths = []string{p}
		alone, err := t.check(ctx, one, nil)
		found := stopped(t.current.FS, alone)
		if ctx.Err() != nil || err != nil && !slices.Contains(c.Guessed, p) {
			return nil, errors.Join(err, ctx.Err())
		} else if err != nil {
			found = []manifests.Problem{{File: p, Message: err.Error()}}
		}
		if found == nil {
			good = append(good, alone)
		} else {
			faults, left = append(faults, t.ofPath(c, p, found)...), append(left, p)
		}
	}
	for _, paths := range compatible(good, c.Guessed) {
		c.Paths = paths
		each, err := t.checkTogether(ctx, c, faults, left)
		if err != nil {
			return nil, err
		}
		all = append(all, each)
	}
	return all, nil
}

// checkTogether lints paths that render alone. If two still define an object differently, such as their Namespace,
// they are applied one after the other or not both, so the later one is left out.
func (t *Trial) checkTogether(ctx context.Context, c target, faults []manifests.Problem, left []string) (checked, error) {
	out, err := t.check(ctx, c, faults)
	if err == nil && len(out.Faults) > 0 && out.Faults[0].Rule == manifests.DuplicateObject && len(c.Paths) > 1 {
		f := out.Faults[0]
		i := slices.IndexFunc(c.Paths, func(p string) bool { return entry.Within(f.File, p) })
		if i < 0 { // it is in a base
			i = len(c.Paths) - 1
		}
		f.Rule, f.Fix = manifests.NotChecked, "Keep one of them, or list the clusters in .refloat.yaml (refloat try --init)."
		f.Message = c.Paths[i] + " was left out, because " + f.Message
		left, c.Paths = append(slices.Clip(left), c.Paths[i]), text.Without(c.Paths, c.Paths[i])
		return t.checkTogether(ctx, c, append(slices.Clip(faults), f), left)
	}
	out.left = left
	hides := func(f manifests.Problem) bool { return f.Hides && !f.Unchecked() }
	if !slices.Contains(out.Gaps, linter.Unfinished) && slices.ContainsFunc(faults, hides) {
		out.Gaps = append(out.Gaps, linter.Unfinished)
	}
	return out, err
}

// ofPath returns the faults to report for a path that does not render. If it is only a guess, they are no errors,
// unless it is a chart that no values can render.
func (t *Trial) ofPath(c target, p string, found []manifests.Problem) []manifests.Problem {
	f, isChart := found[0], chart.IsChart(t.current.FS, p)
	template, ofTemplate := errors.AsType[*helm.TemplateError](f.Err)
	neverRenders := isChart && ofTemplate && template.Syntax
	alternatives := t.survey.Guessed && len(c.Paths) > 1 && f.Rule == manifests.DuplicateObject // files that are applied one by one
	if !slices.Contains(slices.Concat(c.Guessed, c.Beside), p) && !alternatives || f.Unchecked() || neverRenders {
		found[0].Hides = true
		return found
	}
	f.Rule = manifests.NotChecked
	f.Fix = "If a cluster deploys it, correct it. Otherwise delete it, or list the clusters in .refloat.yaml (refloat try --init)."
	if isChart {
		f.Fix = "If the chart needs values, pass them: refloat try --path " + p + " --values FILE."
	}
	f.Message = "it is unknown whether a cluster deploys " + p + ", which does not render: " + f.Message
	return []manifests.Problem{f}
}

// compatible returns the paths of each cluster. Guessed paths with an object in common are in different clusters, and
// all others are in each.
func compatible(paths []checked, guessed []string) [][]string {
	owners := map[manifests.ID][]string{}
	for _, c := range paths {
		for _, o := range c.Objects {
			if p := c.target.Paths[0]; o.Origin.Unit == p && o.GetKind() != "Namespace" {
				owners[o.ID()] = append(owners[o.ID()], p)
			}
		}
	}
	rivals := map[string][]string{}
	for _, same := range owners {
		for _, p := range same {
			if len(same) > 1 && text.Overlap(same, guessed) {
				rivals[p] = append(rivals[p], same...)
			}
		}
	}
	var common []string
	clusters := [][]string{nil}
	for _, c := range paths {
		p := c.target.Paths[0]
		fits := func(others []string) bool {
			return !text.Overlap(others, rivals[p])
		}
		switch i := slices.IndexFunc(clusters, fits); {
		case rivals[p] == nil:
			common = append(common, p)
		case i < 0:
			clusters = append(clusters, []string{p})
		default:
			clusters[i] = append(clusters[i], p)
		}
	}
	for i := range clusters {
		clusters[i] = slices.Sorted(slices.Values(slices.Concat(clusters[i], common)))
	}
	return clusters
}
