// Command refloat-sandbox is the Cluster API provider of the sandbox. 'refloat sandbox up' starts it.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/internal/jsonlog"
	"github.com/refloat-dev/refloat/providers/local/controllers"
	"github.com/refloat-dev/refloat/providers/local/nodes"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
)

func main() {
	if child := nodes.Child(os.Args); child != nil {
		if err := child(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	dir := flag.String("dir", "", "directory of the sandbox")
	health := flag.String("health-addr", "0", "address of /readyz, 0 for none")
	flag.Parse()
	if err := run(ctrl.SetupSignalHandler(), *dir, *health); err != nil {
		fmt.Fprintln(os.Stderr, "refloat-sandbox:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, dir, health string) error {
	if dir == "" {
		return errors.New("--dir is required. To start a sandbox: refloat sandbox up")
	}
	log, err := jsonlog.Setup(false)
	if err != nil {
		return err
	}
	settings, err := sandbox.ReadSettings(dir)
	if err != nil {
		return err
	}
	options := controllers.Options{StateDir: dir, Binaries: settings.Binaries, Log: log}
	if settings.Nodes != nil {
		if options.Nodes, err = nodes.Process(*settings.Nodes, settings.Binaries.Node); err != nil {
			return err
		}
	}
	options.InMemory.Public, options.InMemory.Private = sandbox.InMemoryHosts(dir)
	if settings.Audit {
		options.AuditPolicy = sandbox.AuditPolicy
	}
	if err := os.MkdirAll(filepath.Join(dir, "clusters"), 0o700); err != nil {
		return fmt.Errorf("create the directory for clusters: %w", err)
	}
	mgr, err := newManager(sandbox.Kubeconfig(dir), health)
	if err != nil {
		return err
	}
	if err := controllers.SetupWithManager(ctx, mgr, options); err != nil {
		return err
	}
	return mgr.Start(ctx)
}

func newManager(kubeconfig, health string) (ctrl.Manager, error) {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig of the sandbox: %w", err)
	}
	config.QPS = -1 // priority and fairness of the API server limits the requests
	scheme := runtime.NewScheme()
	if err := controllers.AddToScheme(scheme); err != nil {
		return nil, fmt.Errorf("register API types: %w", err)
	}
	options := ctrl.Options{Scheme: scheme, Metrics: server.Options{BindAddress: "0"}, HealthProbeBindAddress: health}
	mgr, err := ctrl.NewManager(config, options)
	if err != nil {
		return nil, fmt.Errorf("reach the management cluster at %s: %w", config.Host, err)
	}
	return mgr, mgr.AddReadyzCheck("synced", ctrlopts.Synced(mgr))
}
