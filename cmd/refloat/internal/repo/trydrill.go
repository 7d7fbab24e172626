package repo

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	sandboxcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/sandbox"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/try"
	"github.com/refloat-dev/refloat/try/workdir"
)

// sandboxOptions returns those of the temporary sandbox.
func (r *tryCall) sandboxOptions() (sandbox.Options, error) {
	r.Progress("") // a first download prints lines
	o, err := sandboxcmd.Options(r.Env, workdir.Sandbox(r.trial.Work), r.version)
	o.Untrusted, o.Nodes, o.Supervisor = true, r.containers, append(o.Supervisor, "--temporary")
	if r.lint.state.offline {
		o.From = &assets.Sources{}
	}
	return o, err
}

// drill drills the clusters that have passed lint.
func (r *tryCall) drill(ctx context.Context) error {
	ctrllog.SetLogger(logr.Discard()) // the controllers for nodes and volumes run in this process
	var planes *sandbox.Planes
	defer func() {
		if planes != nil {
			planes.Close()
		}
	}()
	return r.trial.Drill(ctx, func(ctx context.Context) (try.Planes, string, error) {
		o, err := r.sandboxOptions()
		if err != nil {
			return nil, "", err
		}
		if planes, err = sandbox.OpenPlanes(ctx, o); err != nil {
			return nil, "", fmt.Errorf("the sandbox did not start: %w", err)
		}
		return planes, planes.Version, nil
	})
}

// startManagement starts a whole sandbox with the bootstrap Secrets of a cluster, and returns its version of Kubernetes.
func (r *tryCall) startManagement(ctx context.Context, cluster *try.Cluster) (client.WithWatch, string, error) {
	began := time.Now()
	secrets, err := try.Secrets(r.trial.BootstrapSecrets(cluster))
	if err != nil {
		return nil, "", err
	}
	o, err := r.sandboxOptions()
	if err != nil {
		return nil, "", err
	}
	o.Controller = append(o.Controller, fmt.Sprint("--sandbox-partial=", !r.example),
		fmt.Sprint("--sandbox-offline=", r.example || r.lint.state.offline))
	if os.Getenv("GOGC") == "" { // the sandbox inherits it: it lives for minutes, so time matters more than memory
		_ = os.Setenv("GOGC", "400")
	}
	if err := sandbox.Up(ctx, o); err != nil {
		return nil, "", fmt.Errorf("the sandbox did not start: %w", err)
	}
	settings, err := sandbox.ReadSettings(o.Dir)
	if err != nil {
		return nil, "", err
	}
	r.Access = &cli.Access{Kubeconfig: sandbox.Kubeconfig(o.Dir)}
	c, _, err := r.Connect()
	if err != nil {
		return nil, "", err
	}
	for _, s := range secrets {
		if err := c.Create(ctx, s); err != nil {
			return nil, "", cli.Explain(err, "write bootstrap Secret "+s.Name)
		}
	}
	r.Say("✔ %-10s %7s  Cluster API and Kubernetes %s", "Sandbox", text.Seconds(time.Since(began)), settings.Binaries.Version)
	return c, settings.Binaries.Version, nil
}
