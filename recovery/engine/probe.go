package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
)

// Probe implements Engine.
func (e *engine) Probe(ctx context.Context, request RenderRequest, each time.Duration) ([]git.Probed, error) {
	answers, err := git.Probe(ctx, e.fetchOptions(request), each)
	if err != nil {
		return nil, InputFault(v1beta1.ReasonRepositoryUnusable, err)
	}
	return answers, nil
}

// LintPlan tells lint what a plan does for the next cluster. A managed control plane always gets new keys.
func LintPlan(in *lint.Input, plan v1beta1.RecoveryPlanSpec, cluster []template.Source) {
	in.Planned, in.KeepsKeys = true, plan.Cluster.CA == v1beta1.CAKeep && !template.Managed(cluster)
	in.Announces, in.Kept = recovery.Announces(plan), recovery.KeptSecrets(plan)
	in.NodesUnready = recovery.MinReadyNodes(plan) == 0
}

func (e *engine) lint(rendered *Rendered, plan v1beta1.RecoveryPlanSpec, now time.Time) (*lint.Report, error) {
	in := lint.Input{
		Objects:    rendered.State,
		Units:      rendered.Units,
		KnownKinds: rendered.KnownKinds,
		Release:    template.KubernetesVersion(rendered.Cluster),
		Now:        now,
	}
	in.Given, in.Restored, in.Ignore = rendered.given, plan.Data != nil, rendered.ignore
	LintPlan(&in, plan, rendered.Cluster)
	in.Settings = LintSettings(template.Settings(rendered.Cluster))
	if rendered.expanded != nil {
		in.Private = rendered.expanded.Private
		in.AlsoIn, in.Definitions = rendered.expanded.AlsoIn, rendered.expanded.Definitions
		skipped, _ := lint.Pitfalls(rendered.expanded.Warnings, false) // they may have what the others miss
		in.Faults = slices.DeleteFunc(skipped, func(f manifests.Problem) bool { return f.Rule != manifests.NotChecked })
	}
	for _, s := range plan.BootstrapSecrets {
		in.BootstrapSecrets = append(in.BootstrapSecrets, manifests.ID{Kind: "Secret", Namespace: s.Namespace, Name: s.SecretRef.Name})
	}
	in.Sources = LintSources(plan.DependencyMirrors, rendered.Cluster)
	in.Sources.Served = rendered.served
	report, err := lint.Run(in)
	if err != nil {
		return nil, fmt.Errorf("lint the manifests: %w", err)
	}
	return report, nil
}

// LogOfRef returns the commits that the reference of a source has now, and base has not; see git.Log.
func LogOfRef(ctx context.Context, src v1beta1.GitSource, access Access, base string) ([]git.LogEntry, bool, error) {
	const each = 10 * time.Second
	answers, err := git.Probe(ctx, SourceOptions(src, access), each)
	for _, answer := range answers {
		if err = answer.Err; err == nil {
			src.Ref = v1beta1.GitRef{Commit: cmp.Or(answer.Tip, src.Ref.Commit)}
			return Log(ctx, src, access, base)
		}
	}
	return nil, false, err
}
