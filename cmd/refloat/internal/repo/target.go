package repo

import (
	"context"
	"strings"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// Target has the flags of verify --git, which compares a cluster with a repository without a plan.
type Target struct {
	Git, ref  string
	Paths     []string
	Simulated bool
	state     stateFlags
}

// TargetFlags are the names of these flags.
const TargetFlags = "git ref path simulated bootstrap-file mirror known-kind default-namespace argocd-cluster"

// AddFlags adds the flags of TargetFlags.
func (o *Target) AddFlags(flags *pflag.FlagSet) {
	flags.StringVar(&o.Git, "git", "", "repository to compare with: a directory or URL")
	flags.StringVar(&o.ref, "ref", "", "branch, tag or full commit of --git")
	flags.StringArrayVar(&o.Paths, "path", nil, "directory of the repository, for --git or --baseline (repeatable)")
	o.state.addFlags(flags)
	flags.BoolVar(&o.Simulated, "simulated", false, "with --git, the cluster runs no containers, so their health is not provable")
}

// Render renders the repository for a cluster with a version of Kubernetes.
func (o *Target) Render(ctx context.Context, env cli.Env, version string) (*engine.Rendered, error) {
	o.state.version = version
	snapshot, err := openRepository(ctx, o.Git, o.ref)
	if err != nil {
		return nil, err
	}
	options, err := o.state.options(specFor(o.Git, o.Paths))
	if err != nil {
		return nil, err
	}
	rendered, err := expand(ctx, env, snapshot, o.Paths, options)
	if err != nil {
		return nil, err
	}
	if len(rendered.Objects) == 0 {
		return nil, cli.UsageError("no Kubernetes objects found in %s", strings.Join(o.Paths, ", "))
	}
	warnExpanded(env, rendered)
	return &engine.Rendered{
		Commit:       snapshot.Commit,
		CommitTime:   snapshot.CommitTime,
		Digest:       rendered.Digest,
		State:        rendered.Objects,
		Confidential: rendered.Confidential,
	}, nil
}
