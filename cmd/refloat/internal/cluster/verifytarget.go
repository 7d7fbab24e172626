package cluster

import (
	"context"
	"fmt"
	"time"

	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// compareTarget compares the cluster of the kubeconfig with a repository.
func (o *verifyOptions) compareTarget(ctx context.Context, env cli.Env, _ []string) error {
	if len(o.target.Paths) == 0 {
		return cli.UsageError("--git requires --path")
	}
	config, err := env.Config()
	if err != nil {
		return err
	}
	version, err := serverVersion(config)
	if err != nil {
		return fmt.Errorf("read the version of the API server: %w", err)
	}
	state, err := o.target.Render(ctx, env, version)
	if err != nil {
		return err
	}
	env.Say("comparing with the cluster at %s", config.Host)
	target := engine.Target{Config: config, Simulated: o.target.Simulated, Guard: func(context.Context) error { return nil }}
	v, err := engine.New(engine.Options{}).Verify(ctx, state, target, engine.VerifySettings{Thorough: o.thorough}, progressPrinter(env.Err))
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
