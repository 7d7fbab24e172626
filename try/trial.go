package try

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
	infrav1 "github.com/refloat-dev/refloat/providers/local/api/infrastructure/v1alpha1"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
	"github.com/refloat-dev/refloat/try/entry"
	"github.com/refloat-dev/refloat/try/linter"
)

// Trial lints and drills the clusters of a working tree. Call Lint first.
type Trial struct {
	Tree *worktree.Tree
	// Work is the temporary directory for the copy of the working tree.
	Work string
	// Paths are those of one cluster. Without any, the clusters are those of .refloat.yaml, or are detected.
	Paths []string
	// Values are values files for the paths that are charts. Like Paths, they are relative to the directory of the tree.
	Values []string
	// Named is true if the user named the directory of the tree, and Rendered if it has the output of another tool.
	Named, Rendered bool
	// FirstOnly ignores all clusters but the first.
	FirstOnly bool
	// Explain prints all warnings of the renderings.
	Explain bool
	// Base is a commit, branch or tag whose findings are not new. It is optional.
	Base string
	// Options and Namespace, which is for objects that have none, configure the rendering.
	Options   gitops.Options
	Namespace string
	Linter    linter.Linter
	Sandbox   Sandbox
	// Timeout is the time for one object to become ready.
	Timeout time.Duration
	// Say reports progress.
	Say func(format string, args ...any)
	// Progress shows what a drill waits for, in place of the last such text.
	Progress func(string)
	// Done reports a step that has ended, such as the lint of a cluster.
	Done func(string)

	// Clusters are the results.
	Clusters []*Cluster
	// Account says what became of each file.
	Account Account
	// Trusted are the sources that the base commit reads.
	Trusted []string

	// drills has a request for each cluster in which lint found no error.
	drills map[*Cluster]Request
	config repoconfig.Config
	// found are the clusters that are to be checked.
	found []target
	// guessed has a gap for each address that may be another repository.
	guessed  []string
	warnings []string
	survey   *entry.Survey
	// current has the working tree, and base the commit of Base; it may be nil.
	current, base *git.Snapshot
}

// Lint commits the working tree, finds its clusters and lints them.
func (t *Trial) Lint(ctx context.Context) error {
	t.drills = map[*Cluster]Request{}
	if err := t.open(ctx); err != nil {
		return err
	}
	targets, err := t.targets()
	if t.FirstOnly && len(targets) > 1 {
		t.Say("Using the first of %d clusters. For another one, add --path %s", len(targets), strings.Join(targets[1].Paths, " --path "))
		targets = targets[:1]
	}
	t.found = targets
	if err := cmp.Or(err, t.lintAll(ctx, targets)); err != nil {
		return err
	}
	// Paths with variables can make a cluster seem to use the directory that the user asked for.
	if dir := t.Tree.Dir; len(t.Paths) == 0 && dir != "." && !slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.covers(dir) }) {
		alone := t.survey.Alone(dir)
		if len(alone) > 0 {
			t.Say("No cluster deploys %s, so it is checked alone.", dir)
			t.Clusters, t.drills, t.found = nil, map[*Cluster]Request{}, t.withValues(alone)
			err = t.lintAll(ctx, t.found)
		} else if t.Named && !slices.ContainsFunc(t.survey.Unread, func(u entry.Unread) bool { return entry.Within(u.File, dir) }) {
			return nothingFound(t.Tree)
		}
	}
	t.warn()
	t.account()
	return err
}

// open reads the working tree, its configuration and the base commit.
func (t *Trial) open(ctx context.Context) (err error) {
	if t.current, err = commitTree(ctx, t.Tree, t.repository()); err != nil {
		return err
	}
	if t.config, err = repoconfig.Read(t.current.FS); err != nil {
		return err
	}
	t.assume()
	remotes := t.Tree.Addresses()
	t.survey = entry.Find(t.current.FS, t.Tree.Dir, remotes)
	for _, alias := range t.survey.Aliases {
		shown := redact.Printable(redact.URL(alias))
		t.Say("The manifests name %s, which is read from the working tree.", shown)
		if t.survey.Unsure(alias, remotes) {
			t.guessed = append(t.guessed, shown+" was taken for this repository (confirm that with git remote add upstream URL)")
		}
	}
	if all := append(remotes, t.survey.Aliases...); len(all) > 0 {
		t.current.Origin, t.current.Aliases = all[0], all[1:]
		if err := worktree.SetAddresses(t.repository(), all); err != nil {
			return fmt.Errorf("record the addresses of the repository: %w", err)
		}
	}
	if t.base, err = baseCommit(ctx, t.Tree, t.Base, t.current); err != nil {
		return fmt.Errorf("--base %s: %w", t.Base, err)
	}
	return nil
}

func (t *Trial) repository() string { return filepath.Join(t.Work, "repository") }

// Name returns a name for the cluster with this path.
func (t *Trial) Name(p string) string { return Name(filepath.Base(filepath.Join(t.Tree.Root, p))) }

// uniqueName adds a number if a cluster with the same name is drilled before, because they share the sandbox.
func (t *Trial) uniqueName(p string) string {
	name, n := t.Name(p), 1
	for _, r := range t.drills {
		if t.Name(r.Paths[0]) == name {
			n++
		}
	}
	if n > 1 {
		return fmt.Sprint(name, "-", n)
	}
	return name
}

// Plan returns the plan for a cluster in which lint found no error, and the number of objects that its
// drills leave out. version is that of Kubernetes in the sandbox.
func (t *Trial) Plan(c *Cluster, version string) (plan *v1beta1.RecoveryPlan, omitted int) {
	runtime := infrav1.RuntimeSimulated
	if t.Sandbox.Containers {
		runtime = infrav1.RuntimeContainers
	}
	request := t.drills[c]
	request.URL, request.Timeout, request.Egress = "file://"+t.repository(), t.Timeout, t.Sandbox.Egress
	request.Cluster = v1beta1.ClusterTemplate{
		Path: ClusterFile,
		Variables: map[string]string{
			"KUBERNETES_VERSION": version,
			"NODE_RUNTIME":       string(runtime),
			"SERVICE_RANGES":     `["` + strings.Join(servicesOf(request.Objects).Ranges, `", "`) + `"]`,
		},
	}
	return Plan(request)
}

// BootstrapSecrets returns those of the plan for a cluster.
func (t *Trial) BootstrapSecrets(c *Cluster) []gitops.BootstrapSecret {
	return t.drills[c].Options.BootstrapSecrets
}

// Drill drills the clusters in which lint found no error, one by one. If there are any, it calls open, which also returns
// the version of Kubernetes. Drill returns an error only if it is interrupted: the findings of lint are useful without a drill.
func (t *Trial) Drill(ctx context.Context, open func(context.Context) (Planes, string, error)) error {
	if len(t.drills) == 0 {
		return nil
	}
	planes, version, failure := open(ctx)
	for _, c := range t.Clusters {
		if _, ok := t.drills[c]; !ok {
			continue
		}
		err := failure
		if err == nil {
			err = t.untilDiskIsFull(ctx, func(ctx context.Context) error { return t.drill(ctx, planes, c, version) })
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			c.Undrilled(err.Error())
		}
	}
	return nil
}

// Interrupted adds to the results what an interrupt has kept from being checked: the clusters that lint has not finished, and
// the drills, if there were to be any.
func (t *Trial) Interrupted(withDrills bool) {
	for c := range t.drills {
		if withDrills && c.awaitsDrill() {
			c.Gaps = append(c.Gaps, "its drill was interrupted")
		}
	}
	for _, found := range t.found {
		isIts := func(c *Cluster) bool {
			return c.target.Name == found.Name && text.Overlap(slices.Concat(c.Paths, c.Left), found.Paths)
		}
		if len(found.Paths) > 0 && !slices.ContainsFunc(t.Clusters, isIts) {
			t.Clusters = append(t.Clusters, &Cluster{Paths: found.Paths, Verdict: Unknown, Report: &lint.Report{}, unreached: true})
		}
	}
}

func (t *Trial) drill(ctx context.Context, planes Planes, c *Cluster, version string) error {
	began := time.Now()
	plan, omitted := t.Plan(c, version)
	c.Sandbox = t.Sandbox
	c.Sandbox.Services = servicesOf(t.drills[c].Objects)
	run := &drillRun{trial: t, plan: plan, options: t.drills[c].Options, planes: planes, ranges: c.Sandbox.Services.Ranges}
	run.guessed = withPlaceholders(t.drills[c].Objects)
	c.DrillReport = run.run(ctx)
	if err := cmp.Or(context.Cause(ctx), planes.Remove(ctx, plan.Name)); err != nil {
		return err
	}
	c.Sandbox.Keyless = c.keyless() &&
		slices.ContainsFunc(t.drills[c].Objects, func(o manifests.Object) bool { return render.Sealed(o.Object) })
	c.Sandbox.Placeholders = c.Sandbox.Placeholders || c.Sandbox.Keyless || len(t.config.Assume.Secrets) > 0
	c.addGuessed(c.DrillReport, run.guessed)
	c.Drilled(c.DrillReport, version, omitted)
	t.done(marks[c.Verdict], "Drill", began, c.Name())
	return nil
}

var marks = map[Verdict]string{Yes: "✔", Probably: "✔", Unknown: "?", Unlikely: "?", Stuck: "?", No: "✗"}

func (t *Trial) done(mark, step string, began time.Time, detail string) {
	t.Done(fmt.Sprintf("%s %-10s %7s  %s", mark, step, text.Seconds(time.Since(began)), redact.Printable(text.Line(detail, 2000))))
}

// untilDiskIsFull ends a drill when its nodes stop for lack of space. The drill would wait for them, and
// then report the workloads as the reason.
func (t *Trial) untilDiskIsFull(ctx context.Context, drill func(context.Context) error) error {
	if !t.Sandbox.Containers {
		return drill(ctx)
	}
	err := controlplane.UntilDiskIsFull(ctx, filepath.Dir(t.Work), drill)
	if _, full := errors.AsType[*controlplane.FullDiskError](err); full {
		return fmt.Errorf("%w. Free some space, or set TMPDIR to another disk", err)
	}
	return err
}
