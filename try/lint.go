package try

import (
	"context"
	"errors"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
	"github.com/refloat-dev/refloat/try/entry"
	"github.com/refloat-dev/refloat/try/linter"
)

// checked is the result of lint for some paths, with the files that it read.
type checked struct {
	linter.Result
	target target
	read   *recorder
	// left are the paths that were left out, because they do not render.
	left []string
}

// check lints a target in the working tree. faults are those of its paths that were left out.
func (t *Trial) check(ctx context.Context, c target, faults []manifests.Problem) (out checked, err error) {
	options, l, snapshot := t.options(c), t.Linter, *t.current
	if t.base != nil {
		options.Screen = &gitops.Screen{Trusted: append([]string{}, t.Trusted...)}
	}
	out = checked{target: c, read: &recorder{FS: snapshot.FS}}
	snapshot.FS, l.Unread = out.read, faults
	if len(c.Paths) == 0 {
		out.Report, err = lint.Run(lint.Input{Faults: faults, Ignore: l.Ignore})
		return out, err
	}
	out.Result, err = l.Check(ctx, &snapshot, c.Paths, options)
	return out, err
}

func (t *Trial) lintAll(ctx context.Context, targets []target) error {
	for _, c := range targets {
		began, before, unread := time.Now(), t.atBase(ctx, c), t.unreadFaults(c)
		now, err := t.check(ctx, c, unread)
		all := []checked{now}
		divisible := len(t.Paths) == 0 && (len(c.Paths) > 1 || len(c.Guessed) > 0)
		if ctx.Err() == nil && divisible && (err != nil || stopped(t.current.FS, now) != nil) {
			all, err = t.checkApart(ctx, c, unread)
		}
		if err != nil && ctx.Err() == nil && (len(targets) > 1 || c.spoke != "") { // the other clusters still get an answer
			all, err = unrendered(t.current.FS, c, err)
		}
		if err != nil {
			return err
		}
		for _, each := range all {
			if err := t.addWithSpokes(ctx, each, before, began); err != nil {
				return err
			}
		}
	}
	return nil
}

// unrendered returns the result for a cluster whose rendering has failed without a finding.
func unrendered(files fs.FS, c target, reason error) ([]checked, error) {
	fault := manifests.ProblemAt(manifests.NotChecked, manifests.Origin{File: c.Paths[0]}, reason)
	fault.Fix = "Remove the cause in the message."
	report, err := lint.Run(lint.Input{Faults: []manifests.Problem{fault}})
	return []checked{{Report: report, target: c, read: &recorder{FS: files}}}, err
}

// mostSpokes limits the other clusters of Argo CD that are checked unless the user names one. Each takes a rendering.
const mostSpokes = 8

// addWithSpokes records the result for a cluster, and checks the other clusters that its Applications deploy to.
func (t *Trial) addWithSpokes(ctx context.Context, hub checked, before *lint.Report, began time.Time) error {
	var spokes []target
	options := t.options(hub.target)
	if x := hub.Expanded; x != nil && len(options.ArgoCD.Clusters) == 0 && len(x.Elsewhere) <= mostSpokes && !t.FirstOnly {
		hub.Gaps = text.Without(hub.Gaps, linter.OtherClusters(x, options))
		for _, name := range x.Elsewhere {
			spoke := hub.target
			spoke.spoke = name
			spokes = append(spokes, spoke)
		}
	}
	if len(spokes) == 0 || !onlyDefinitions(hub.Objects) || hub.Report.Worst(lint.Error) {
		t.add(hub, before, began)
	}
	return t.lintAll(ctx, spokes)
}

// onlyDefinitions reports whether objects only tell Flux or Argo CD what to deploy.
func onlyDefinitions(objects []manifests.Object) bool {
	others := []schema.GroupKind{index.Application, index.ApplicationSet, index.AppProject, index.Namespace}
	return !slices.ContainsFunc(objects, func(o manifests.Object) bool {
		return !flux.Owns(o.GroupKind()) && !slices.Contains(others, o.GroupKind())
	})
}

// atBase returns the findings of the base commit. It is nil if there is none or it cannot be read, and then all are new.
func (t *Trial) atBase(ctx context.Context, c target) *lint.Report {
	if t.base == nil {
		return nil
	}
	existing := slices.DeleteFunc(slices.Clone(c.Paths), func(p string) bool { _, err := fs.Stat(t.base.FS, p); return err != nil })
	if len(existing) == 0 {
		return nil
	}
	old, _ := t.Linter.Check(ctx, t.base, existing, t.options(c))
	if old.Expanded != nil {
		t.Trusted = append(t.Trusted, old.Expanded.Screened...)
	}
	return old.Report
}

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

// add records the result for a cluster, and prepares its drill.
func (t *Trial) add(now checked, before *lint.Report, began time.Time) {
	paths := now.target.Paths
	if t.Rendered && now.Faults == nil {
		findSkipped(t.current.FS, now)
	}
	for _, s := range t.config.Assume.Secrets {
		now.Report.Needs = append(now.Report.Needs, lint.Need{What: "Secret " + s + ", as " + repoconfig.File + " says"})
	}
	noteEmpty(now, t.current.FS, t.survey)
	doubted := now.doubtBeside()
	stuck := slices.ContainsFunc(now.Report.Findings, func(f lint.Finding) bool { return f.Rule == lint.BesideRelease })
	if stuck && len(t.survey.Unread) == 0 { // another tool may install the CRD first
		now.Gaps = append(now.Gaps, "Flux alone would be stuck")
	}
	if slices.ContainsFunc(now.Report.Findings, func(f lint.Finding) bool { return f.Rule == lint.TooLargeForArgoCD }) {
		now.Gaps = append(now.Gaps, "Argo CD alone would be stuck")
	}
	tolerated := func(f lint.Finding) bool { return f.Rule == manifests.DuplicateObject && f.Severity != lint.Error }
	if slices.ContainsFunc(now.Report.Findings, tolerated) {
		now.Gaps = append(now.Gaps, "of two definitions of an object, only one was checked")
	}
	lacksProject := func(f lint.Finding) bool { return f.Missing.GroupKind() == index.AppProject && !f.Excusable }
	if slices.ContainsFunc(now.Report.Findings, lacksProject) {
		now.Gaps = append(now.Gaps, "Argo CD needs an AppProject that is not in the repository")
	}
	c := Linted(paths, now.Report, before, slices.Concat(now.Gaps, t.guessed, notCopied(t.Tree, len(t.Paths) > 0, paths, now.Report))...)
	c.Ignored = append(c.Ignored, t.ignoredFiles()...)
	c.target, c.read, c.Left = now.target, now.read, now.left
	c.Spoke, c.Expanded, c.Options = now.target.spoke, now.Expanded, t.options(now.target)
	if c.blank = c.Objects == 0 || onlyDefinitions(now.Objects) && len(c.Gaps) > 0; c.blank && c.Verdict != No {
		c.Verdict = Unknown
	}
	for _, p := range paths {
		c.Values = append(c.Values, now.target.Values[p]...)
	}
	t.Clusters = append(t.Clusters, c)
	if c.Verdict == Probably && !doubted { // the drill would fail at those files
		t.drills[c] = Request{Name: t.uniqueName(paths[0]), Paths: paths, Objects: now.Objects, Options: forDrill(t.options(now.target), now)}
	}
	t.done(marks[c.Verdict], "Lint", began, c.Name())
	t.warnings = append(t.warnings, now.Warnings...)
}

// doubtBeside turns the invalid objects in files beside a root into warnings and a gap. Nothing refers to such a file, so it
// may be an example, a template, or a patch for kubectl. It reports whether there are any.
func (c *checked) doubtBeside() bool {
	var files []string
	for i, f := range c.Report.Findings {
		if f.Severity == lint.Error && slices.Contains(c.target.Beside, f.File) && strings.HasPrefix(f.Rule, "invalid-") {
			f.Severity, f.Basis = lint.Warning, ""
			f.Message += "; Refloat only assumes that this file is applied with the root"
			f.Fix += " If you do not apply it, list the paths of the cluster in " + repoconfig.File + "."
			c.Report.Findings[i], files = f, append(files, f.File)
		}
	}
	if len(files) > 0 {
		c.Gaps = append(c.Gaps, "it is unknown whether you apply "+some(text.Distinct(files)))
	}
	return len(files) > 0
}

// content matches a line of YAML that is more than a comment or a separator.
var content = regexp.MustCompile(`(?m)^\s*[^\s#-]`)

// findSkipped reports the rendered files that gave no object. A repository has other YAML too, but a tool's output does not.
func findSkipped(files fs.FS, now checked) {
	used := map[string]bool{}
	for _, o := range now.Objects {
		used[o.Origin.File] = true
	}
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error { // the rendering has reported errors
		if ext := path.Ext(name); (ext == ".yaml" || ext == ".yml") && !used[name] && !strings.HasPrefix(path.Base(name), "kustomization.") {
			if data, _ := fs.ReadFile(files, name); content.Match(data) {
				now.Report.Add(manifests.NotChecked, lint.Warning, manifests.Origin{File: name}, "no object was read from this file")
				at := slices.IndexFunc(now.Report.Findings, func(f lint.Finding) bool { return f.Origin.File == name })
				now.Report.Findings[at].Fix = "Check the command that wrote it."
			}
		}
		return nil
	})
}

// warn prints the first warnings about what the renderings skipped, and counts the others, unless Explain is set. The
// findings have what can keep a cluster from coming up.
func (t *Trial) warn() {
	const most = 3
	shown, hidden := 0, 0
	for _, warning := range text.Distinct(t.warnings) {
		if t.Explain || strings.HasPrefix(warning, linter.Skipped) && shown < most {
			t.Say("warning: %s", text.Line(warning, 2000))
			shown++
		} else {
			hidden++
		}
	}
	if hidden > 0 {
		t.Say("The rendering has %s; -v prints all.", text.Count(hidden, "minor warning"))
	}
}

// forDrill gives a drill what lint has assumed: Secrets without content, and one in each namespace that the manifests
// use and do not create, because a run creates the namespaces of its bootstrap Secrets.
func forDrill(options gitops.Options, now checked) gitops.Options {
	for _, need := range now.Report.Needs {
		if need.Object.Kind == "Secret" {
			options.BootstrapSecrets = gitops.WithSecrets(options.BootstrapSecrets, need.Object)
		}
	}
	exists := map[string]bool{"": true}
	for _, o := range now.Objects {
		if o.GetKind() == "Namespace" {
			exists[o.GetName()] = true
		}
	}
	for _, s := range options.BootstrapSecrets {
		exists[s.Namespace] = exists[s.Namespace] || s.Kind == "Secret" // a plan has no bootstrap ConfigMaps
	}
	for _, o := range now.Objects {
		if ns := o.GetNamespace(); !exists[ns] && !builtin.Namespace(ns) && !isDefinition(o.GroupKind()) {
			exists[ns] = true
			options.BootstrapSecrets = gitops.WithSecrets(options.BootstrapSecrets, manifests.ID{Kind: "Secret", Namespace: ns, Name: "refloat-try"})
		}
	}
	return options
}
