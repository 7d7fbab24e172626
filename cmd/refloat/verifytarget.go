package main

import (
	"context"
	"strings"

	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// targetOptions are the flags for a cluster and a repository to compare without a plan.
type targetOptions struct {
	kubeconfig, context string
	git, ref            string
	paths               []string
	simulated           bool
	state               stateFlags
}

func (o *targetOptions) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&o.kubeconfig, "target-kubeconfig", "", "kubeconfig of the cluster to compare with --git")
	flags.StringVar(&o.context, "target-context", "", "context of --target-kubeconfig (default its current one)")
	flags.StringVar(&o.git, "git", "", "repository to compare with: a directory or URL")
	flags.StringVar(&o.ref, "ref", "", "branch, tag or full commit of --git")
	flags.StringArrayVar(&o.paths, "path", nil, "directory of --git with the manifests (repeatable)")
	o.state.addFlags(flags)
	flags.BoolVar(&o.simulated, "target-simulated", false, "the cluster runs no containers, so their health is not provable")
}

func (o *targetOptions) check() error {
	if o.git == "" || len(o.paths) == 0 {
		return usageError("--target-kubeconfig requires --git and --path")
	}
	return nil
}

// verifyTarget renders the repository and compares it with the cluster.
func (o *verifyOptions) verifyTarget(ctx context.Context, t terminal, key *attestation.SigningKey) (*engine.Verified, error) {
	if err := o.target.check(); err != nil {
		return nil, err
	}
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(
		&clientcmd.ClientConfigLoadingRules{ExplicitPath: o.target.kubeconfig},
		&clientcmd.ConfigOverrides{CurrentContext: o.target.context}).ClientConfig()
	if err != nil {
		return nil, usageError("--target-kubeconfig: %w", err)
	}
	snapshot, err := openRepository(ctx, o.target.git, o.target.ref)
	if err != nil {
		return nil, err
	}
	options, err := o.target.state.options()
	if err != nil {
		return nil, err
	}
	if options.Remotes != nil {
		options.Remotes.Own.URL = o.target.git
	}
	options.PathNamespaces = o.target.state.namespaces(o.target.paths)
	rendered, err := gitops.Expand(ctx, snapshot, o.target.paths, options)
	if err != nil {
		return nil, badInput(withFlag(err))
	}
	if len(rendered.Objects) == 0 {
		return nil, usageError("no Kubernetes objects found in %s", strings.Join(o.target.paths, ", "))
	}
	for _, warning := range rendered.Warnings {
		say(t.Err, "warning: %s", warning)
	}
	for _, s := range rendered.Skipped {
		say(t.Err, "skipped: %s", s.Reason)
	}
	state := &engine.Rendered{Commit: snapshot.Commit, CommitTime: snapshot.CommitTime, Digest: rendered.Digest, State: rendered.Objects, Confidential: rendered.Confidential}
	e := engine.New(engine.Options{Version: release.Version()})
	return e.Verify(ctx, state, engine.Target{
		Config: config, Simulated: o.target.simulated, Guard: func(context.Context) error { return nil },
	}, engine.VerifySettings{
		Thorough: o.thorough, StableFor: o.stableFor, Key: key, Unmatched: true,
		Facts: attestation.Facts{
			Cluster: attestation.Cluster{Name: config.Host}, Repository: attestation.Repository{URL: repositoryURL(o.target.git)}, ExtraDiffers: !o.allowExtra,
		},
	}, teller(t.Err))
}

// repositoryURL returns the URL of the repository for an attestation. It is empty for a URL with
// credentials, and for a directory, which only exists on this machine.
func repositoryURL(git string) string {
	if !strings.Contains(git, "://") || strings.Contains(git, "@") {
		return ""
	}
	return git
}
