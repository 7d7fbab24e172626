// Package linter renders a repository as far as that is possible, and applies the rules of lint to it.
// refloat lint and refloat try share it.
package linter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/subprocess"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/retired"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// Linter has what the rules need to know besides the repository.
type Linter struct {
	// Release is the Kubernetes version of the new cluster. It is optional.
	Release string
	// Now is the time of the rebuild to check.
	Now time.Time
	// ImageMirrors are those of the nodes.
	ImageMirrors []imagemirror.Mirror
	// Plan is empty if there is none.
	Plan v1beta1.RecoveryPlanSpec
	// Cluster has the Cluster API manifests of the plan; nil if there is none, or if they have ClusterFaults.
	Cluster       *template.Manifests
	ClusterFaults []manifests.Problem
	// Unread are the faults for files that were not rendered, and may have objects of the cluster.
	Unread []manifests.Problem
	// Ignore and Assume are as in lint.Input. Assume also sets gitops.Options.Assume.
	Ignore []lint.Ignore
	Assume *lint.Assumptions
}

// Result is the result of a check.
type Result struct {
	Objects []manifests.Object
	// Expanded is nil if errors stopped the rendering.
	Expanded *gitops.Result
	Report   *lint.Report
	Warnings []string
	// Gaps describe the unchecked parts that no finding of the rule not-checked names.
	Gaps []string
	// Faults are the errors that stopped the rendering.
	Faults []manifests.Problem
}

// Check renders the paths and applies the rules.
func (l Linter) Check(ctx context.Context, snapshot *git.Snapshot, paths []string, options gitops.Options) (Result, error) {
	var out Result
	options.Assume = l.Assume != nil
	in, err := out.input(ctx, snapshot, paths, options)
	if err != nil {
		return Result{}, err
	}
	in.BootstrapSecrets, in.KnownKinds = gitops.IDs(options.BootstrapSecrets), options.KnownKinds
	if out.Expanded != nil && out.Expanded.Detected != nil {
		in.KnownKinds = out.Expanded.Detected
	}
	in.Release, in.Now, in.Restored = l.Release, l.Now, l.Plan.Data != nil
	if l.Cluster != nil {
		engine.LintPlan(&in, l.Plan, l.Cluster.Sources())
		in.Release = cmp.Or(in.Release, template.KubernetesVersion(l.Cluster.Sources()))
		in.Settings = engine.LintSettings(l.Cluster.Settings())
	}
	in.Sources = l.sources(options)
	in.Faults, in.Ignore, in.Assume = slices.Concat(in.Faults, l.ClusterFaults), l.Ignore, l.Assume
	for _, part := range l.Unread {
		if repeats(part, in.Objects) {
			out.Warnings = append(out.Warnings, Skipped+part.Message+"; Flux or Argo CD deploys the same releases")
		} else {
			in.Faults = append(in.Faults, part)
		}
	}
	if in.Restored && out.Expanded != nil && len(out.Expanded.Skipped) == 0 { // a part that was skipped could have the tool
		if plan, err := data.Find(in.Objects); err != nil {
			in.Faults = append(in.Faults, manifests.Problem{Message: err.Error()})
		} else {
			_, lost := plan.Describe()
			out.Warnings = append(out.Warnings, lost...)
		}
	}
	out.Objects = in.Objects
	if out.Expanded != nil {
		for _, pin := range out.Expanded.Pins {
			in.Sources.Served[retired.Normalize(pin.URL)] = !options.Offline
		}
		subprocess.StopIdle() // the helper needs their memory
		objects := manifests.Optional(in.Objects, options.Optional)
		in.Stripped = out.Expanded.Stripped
		in.Invalid, err = validate.Offline(ctx, objects, validate.Options{Release: in.Release, Confidential: out.Expanded.Confidential})
		if err != nil {
			in.Faults = append(in.Faults, unvalidated(ctx, err))
		}
	}
	out.Report, err = lint.Run(in)
	return out, err
}

// repeats reports whether a part that was not read adds nothing, because Flux or Argo CD deploys its charts to its namespaces.
func repeats(part manifests.Problem, objects []manifests.Object) bool {
	only, _ := errors.AsType[*manifests.Confined](part.Err)
	if only == nil || only.Charts == nil {
		return false
	}
	wanted := sets.New[string]()
	for _, chart := range only.Charts {
		wanted.Insert(path.Base(chart))
	}
	charts, namespaces := sets.New[string](), sets.New("default")
	for _, o := range objects {
		namespace := cmp.Or(valuesOf(o, "spec.targetNamespace", "spec.destination.namespace", "metadata.namespace")...)
		for _, chart := range valuesOf(o, "spec.chart.spec.chart", "spec.url", "spec.source.chart", "spec.sources.chart") {
			if name := path.Base(chart); wanted.Has(name) && slices.Contains(only.Namespaces, namespace) {
				charts.Insert(name)
				namespaces.Insert(namespace)
			}
		}
	}
	return charts.Equal(wanted) && namespaces.HasAll(only.Namespaces...)
}

func valuesOf(o manifests.Object, fields ...kinds.Path) (all []string) {
	for _, field := range fields {
		all = append(all, field.Strings(o.Object)...)
	}
	return all
}

// sources returns what lint needs to find sources that are gone.
func (l Linter) sources(options gitops.Options) lint.Sources {
	var objects []template.Source
	if l.Cluster != nil {
		objects = l.Cluster.Sources()
	}
	out := engine.LintSources(l.Plan.DependencyMirrors, objects)
	out.Served = map[string]bool{}
	for _, m := range options.Sources.Mirrors {
		out.Mirrors = append(out.Mirrors, m.From)
	}
	for _, m := range l.ImageMirrors {
		out.Mirrors = append(out.Mirrors, "oci://"+m.From)
	}
	return out
}

// Skipped begins the warning about a definition that disables itself.
const Skipped = "skipped: "

// Unfinished is the gap for errors that stop a rendering. They can hide other errors.
const Unfinished = "errors kept some manifests from being checked"

// input renders the manifests and records warnings and gaps. Errors in single files become findings.
// Other errors are returned.
func (r *Result) input(ctx context.Context, snapshot *git.Snapshot, paths []string, o gitops.Options) (lint.Input, error) {
	rendered, err := gitops.Expand(ctx, snapshot, paths, o)
	if err != nil {
		faults := render.Problems(err)
		if len(faults) == 0 {
			return lint.Input{}, err
		}
		r.Faults = faults
		r.Warnings, r.Gaps = []string{"Fix these errors first; other checks were skipped."}, []string{Unfinished}
		if !slices.ContainsFunc(faults, func(f manifests.Problem) bool { return f.Rule != manifests.NotChecked }) {
			r.Warnings, r.Gaps = []string{"Nothing was checked, because a kustomization was not rendered."}, nil
		}
		return lint.Input{Faults: faults}, nil
	}
	pitfalls, warnings := lint.Pitfalls(rendered.Warnings, o.Offline)
	in := lint.Input{
		Objects:       rendered.Objects,
		Units:         rendered.Units,
		Faults:        pitfalls,
		OpaqueSecrets: OpaqueSecrets(o.BootstrapSecrets),
		Private:       rendered.Private,
	}
	in.Given, in.Empty = o.BootstrapSecrets, rendered.Empty
	in.AlsoIn, in.Definitions = rendered.AlsoIn, rendered.Definitions
	for _, s := range rendered.Skipped {
		if s.Unchecked() {
			in.Unread = append(in.Unread, s)
			continue
		}
		if o.Assume { // it is suspended, or for another cluster
			in.Idle = append(in.Idle, s.Object)
		}
		if !o.Assume || !slices.Contains(rendered.Elsewhere, s.Subject) { // otherwise that cluster is checked too, or a gap names it
			warnings = append(warnings, Skipped+s.Error())
		}
	}
	if closed := lint.Encrypted(rendered.Objects); closed != "" {
		warnings = append(warnings, closed)
	}
	in.Faults = append(in.Faults, rendered.Faults...)
	if rendered.Unfinished && slices.ContainsFunc(in.Faults, func(f manifests.Problem) bool { return f.Rule == "" }) {
		r.Gaps = append(r.Gaps, Unfinished)
	}
	if gap := OtherClusters(rendered, o); gap != "" {
		r.Gaps = append(r.Gaps, gap)
	}
	r.Warnings, r.Expanded = warnings, rendered
	return in, nil
}

// OtherClusters returns the gap for Applications that deploy to other clusters. If the user named
// this cluster and it has Applications, the others are left out on purpose.
func OtherClusters(rendered *gitops.Result, o gitops.Options) string {
	const shown = 3
	switch names := rendered.Elsewhere; {
	case rendered.AllElsewhere:
		return "no Application deploys to this cluster (name it with --argocd-cluster)"
	case len(names) == 0 || len(o.ArgoCD.Clusters) > 0:
		return ""
	case len(names) > shown:
		return fmt.Sprintf("the Applications for %d other clusters were not checked (choose a cluster with --argocd-cluster)", len(names))
	default:
		return "the Applications for " + strings.Join(names, ", ") + " were not checked (choose a cluster with --argocd-cluster)"
	}
}

// OpaqueSecrets returns the bootstrap Secrets of which only the name is known.
func OpaqueSecrets(secrets []gitops.BootstrapSecret) []manifests.ID {
	return gitops.IDs(slices.DeleteFunc(slices.Clone(secrets), func(s gitops.BootstrapSecret) bool { return s.Data != nil }))
}

// unvalidated returns the problem for an error of validate.Offline.
func unvalidated(ctx context.Context, err error) manifests.Problem {
	fix := "Install " + helper.Name + " beside refloat."
	if ctx.Err() != nil {
		// With the obstacle wrapped, this finding would absorb those about sources, and hide their names.
		err, fix = errors.New("it "+string(manifests.Interrupted)), "Run the command again."
	}
	p := manifests.ProblemAt(manifests.NotChecked, manifests.Origin{}, fmt.Errorf("the API server's validation is missing: %w", err))
	p.Fix = fix
	return p
}
