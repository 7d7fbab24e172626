package try

import (
	"context"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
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
	for i, c := range targets {
		began, before, unread := time.Now(), t.atBase(ctx, c), t.unreadFaults(c)
		now, err := t.check(ctx, c, unread)
		if len(c.Stages) > 1 && c.spoke == "" && err == nil && slices.ContainsFunc(now.Report.Findings, isDuplicate) {
			return t.lintAll(ctx, append(t.withValues(c.Stages), targets[i+1:]...))
		}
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

func isDuplicate(f lint.Finding) bool { return f.Rule == manifests.DuplicateObject }

// isPatch reports whether lint has excused an invalid object, because it may be merged into one that is not in Git.
func isPatch(f lint.Finding) bool { return f.Rule == manifests.InvalidObject && f.Gap != "" }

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
			spoke.spoke, spoke.hub = name, hub.Objects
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
	beside, ofHub := now.doubtBeside(), now.doubtSpoke()
	doubted := beside || ofHub || slices.ContainsFunc(now.Report.Findings, isPatch)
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
	if c.awaitsDrill() && !doubted { // the drill would fail at those files
		t.drills[c] = Request{Name: t.uniqueName(paths[0]), Paths: paths, Objects: now.Objects, Options: forDrill(t.options(now.target), now)}
	}
	t.done(marks[c.Verdict], "Lint", began, c.Name())
	t.warnings = append(t.warnings, now.Warnings...)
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
