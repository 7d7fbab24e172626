package try

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
	infrav1 "github.com/refloat-dev/refloat/providers/local/api/infrastructure/v1alpha1"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/try/linter"
)

// Trial lints and drills the clusters of a working tree. Call Lint first.
type Trial struct {
	Tree *worktree.Tree
	// Work is the temporary directory for the copy of the working tree.
	Work string
	// Paths are those of one cluster. Without any, the clusters are detected.
	Paths []string
	// FirstOnly ignores all clusters but the first.
	FirstOnly bool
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

	// Clusters are the results.
	Clusters []*Cluster
	// Trusted are the sources that the base commit reads.
	Trusted []string

	// drills has a request for each cluster in which lint found no error.
	drills map[*Cluster]Request
}

// Driller runs drills in a sandbox.
type Driller interface {
	// Start starts the sandbox, and returns its version of Kubernetes.
	Start(ctx context.Context) (version string, err error)
	// Drill creates a plan, drills it and returns the report.
	Drill(ctx context.Context, plan *v1alpha1.RecoveryPlan) (*report.Report, error)
}

// Lint commits the working tree, finds its clusters and lints them.
func (t *Trial) Lint(ctx context.Context) error {
	t.drills = map[*Cluster]Request{}
	snapshot, err := commitTree(ctx, t.Tree, t.repository())
	if err != nil {
		return err
	}
	base, err := baseCommit(ctx, t.Tree, t.Base, snapshot)
	if err != nil {
		return fmt.Errorf("--base %s: %w", t.Base, err)
	}
	entries, err := entryPoints(t.Tree, snapshot.FS, t.Paths)
	if t.FirstOnly && len(entries) > 1 {
		t.Say("Using the first of %d clusters. For another one, add --path %s", len(entries), strings.Join(entries[1], " --path "))
		entries = entries[:1]
	}
	for _, paths := range entries {
		if err := t.lintCluster(ctx, snapshot, base, paths); err != nil {
			return err
		}
	}
	return err
}

func (t *Trial) repository() string { return filepath.Join(t.Work, "repository") }

// Name returns a name for the cluster with this path.
func (t *Trial) Name(p string) string { return Name(filepath.Base(filepath.Join(t.Tree.Root, p))) }

// options returns the options for rendering some paths.
func (t *Trial) options(paths []string) gitops.Options {
	options := t.Options
	options.PathNamespaces = map[string]string{}
	for _, p := range paths {
		options.PathNamespaces[p] = t.Namespace
	}
	return options
}

func (t *Trial) lintCluster(ctx context.Context, snapshot, base *source.Snapshot, paths []string) error {
	began := time.Now()
	var before *lint.Report
	options := t.options(paths)
	if base != nil {
		existing := slices.DeleteFunc(slices.Clone(paths), func(p string) bool { _, err := fs.Stat(base.FS, p); return err != nil })
		if len(existing) > 0 {
			old, _ := t.Linter.Check(ctx, base, existing, t.options(existing)) // if it cannot be read, all findings are new
			if before = old.Report; old.Expanded != nil {
				t.Trusted = append(t.Trusted, old.Expanded.Screened...)
			}
		}
		options.Screen = &gitops.Screen{Trusted: append([]string{}, t.Trusted...)}
	}
	now, err := t.Linter.Check(ctx, snapshot, paths, options)
	if err := cmp.Or(err, now.Unreadable); err != nil {
		return err
	}
	c := Linted(paths, now.Report, before, append(now.Gaps, notCopied(t.Tree, len(t.Paths) > 0, paths, now.Report)...)...)
	t.Clusters = append(t.Clusters, c)
	mark := "✗"
	if c.Verdict != No {
		mark, t.drills[c] = "✔", Request{Name: t.uniqueName(paths[0]), Paths: paths, Objects: now.Objects}
	}
	t.Say("%s %-10s %7s  %s", mark, "Lint", text.Seconds(time.Since(began)), redact.Printable(text.Line(c.Name(), 2000)))
	for _, warning := range now.Warnings {
		t.Say("warning: %s", warning)
	}
	return nil
}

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
func (t *Trial) Plan(c *Cluster, version string) (plan *v1alpha1.RecoveryPlan, omitted int) {
	runtime := infrav1.RuntimeSimulated
	if t.Sandbox.Containers {
		runtime = infrav1.RuntimeContainers
	}
	request := t.drills[c]
	request.URL, request.Options, request.Timeout, request.Egress = "file://"+t.repository(), t.options(c.Paths), t.Timeout, t.Sandbox.Egress
	request.Cluster = v1alpha1.ClusterTemplate{Path: ClusterFile, Variables: map[string]string{"KUBERNETES_VERSION": version, "NODE_RUNTIME": string(runtime)}}
	return Plan(request)
}

// Drill starts a sandbox and drills the clusters in which lint found no error, one by one. It returns an
// error only if it is interrupted: the findings of lint are useful without a drill.
func (t *Trial) Drill(ctx context.Context, d Driller) error {
	if len(t.drills) == 0 {
		return nil
	}
	version, failure := d.Start(ctx)
	for _, c := range t.Clusters {
		if _, ok := t.drills[c]; !ok {
			continue
		}
		err := failure
		if err == nil {
			err = t.untilDiskIsFull(ctx, func(ctx context.Context) error { return t.drill(ctx, d, c, version) })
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

func (t *Trial) drill(ctx context.Context, d Driller, c *Cluster, version string) error {
	if len(t.Clusters) > 1 {
		t.Say("drill of %s", c.Name())
	}
	plan, omitted := t.Plan(c, version)
	r, err := d.Drill(ctx, plan)
	if err != nil {
		return err
	}
	c.Sandbox = t.Sandbox
	c.Drilled(r, version, omitted)
	return nil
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
