package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// targetOptions are the flags for a cluster and a repository to compare without a plan.
type targetOptions struct {
	git, ref  string
	paths     []string
	simulated bool
	state     stateFlags
}

// targetFlags are the names of these flags.
const targetFlags = "git ref path simulated bootstrap-file mirror known-kind default-namespace argocd-cluster"

func (o *targetOptions) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&o.git, "git", "", "repository to compare with: a directory or URL")
	flags.StringVar(&o.ref, "ref", "", "branch, tag or full commit of --git")
	flags.StringArrayVar(&o.paths, "path", nil, "directory of the repository, for --git or --baseline (repeatable)")
	o.state.addFlags(flags)
	flags.BoolVar(&o.simulated, "simulated", false, "with --git, the cluster runs no containers, so their health is not provable")
}

// compareTarget compares the cluster of the kubeconfig with a repository.
func (o *verifyOptions) compareTarget(ctx context.Context, env terminal, _ []string) error {
	if len(o.target.paths) == 0 {
		return usageError("--git requires --path")
	}
	config, err := env.config()
	if err != nil {
		return err
	}
	if o.target.state.version, err = serverVersion(config); err != nil {
		return fmt.Errorf("read the version of the API server: %w", err)
	}
	v, err := o.verifyTarget(ctx, env, config)
	if err != nil {
		return err
	}
	return o.printResult(env, v.Verification)
}

// serverVersion returns the Kubernetes version of a cluster, which its charts were rendered for.
func serverVersion(config *rest.Config) (string, error) {
	config = rest.CopyConfig(config)
	config.Timeout = 30 * time.Second // the request takes no context
	c, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return "", err
	}
	info, err := c.ServerVersion()
	if err != nil {
		return "", err
	}
	return info.GitVersion, nil
}

// verifyTarget renders the repository and compares it with the cluster.
func (o *verifyOptions) verifyTarget(ctx context.Context, env terminal, config *rest.Config) (*engine.Verified, error) {
	snapshot, err := openRepository(ctx, o.target.git, o.target.ref)
	if err != nil {
		return nil, err
	}
	options, err := o.target.state.options()
	if err != nil {
		return nil, err
	}
	options.Remotes.Own.URL = o.target.git
	o.target.state.forPaths(&options, o.target.paths)
	rendered, err := gitops.Expand(ctx, snapshot, o.target.paths, options)
	if err != nil {
		return nil, badInput(withFlag(err))
	}
	if len(rendered.Objects) == 0 {
		return nil, usageError("no Kubernetes objects found in %s", strings.Join(o.target.paths, ", "))
	}
	warnExpanded(env, rendered)
	env.say("comparing with the cluster at %s", config.Host)
	state := &engine.Rendered{
		Commit:       snapshot.Commit,
		CommitTime:   snapshot.CommitTime,
		Digest:       rendered.Digest,
		State:        rendered.Objects,
		Confidential: rendered.Confidential,
	}
	target := engine.Target{Config: config, Simulated: o.target.simulated, Guard: func(context.Context) error { return nil }}
	return engine.New(engine.Options{}).Verify(ctx, state, target, engine.VerifySettings{Thorough: o.thorough}, progressPrinter(env.Err))
}
