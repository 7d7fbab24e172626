package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/ui"
)

// serveUI listens only on loopback, because the page has the rights of the user.
func serveUI(ctx context.Context, env terminal, all bool) error {
	config, err := env.config()
	if err != nil {
		return err
	}
	o := ui.Options{Config: config, Connect: clientFor, Clock: clock.RealClock{}, Preload: true}
	if !all {
		if o.Namespace, _, err = env.loader().Namespace(); err != nil {
			return usageError("read kubeconfig: %w", err)
		}
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return fmt.Errorf("serve the web page: %w", err)
	}
	key := rand.Text()
	page := ui.Local(ctx, o, key)
	env.say("Open this address, and do not share it. Press Ctrl-C to stop.")
	env.print("%s", ui.LocalURL(listener.Addr(), key))
	return ui.Serve(ctx, listener, page)
}

// uiOptions configure the web page of the controller.
type uiOptions struct{ address, certDir string }

func (o *uiOptions) add(flags *pflag.FlagSet) {
	flags.StringVar(&o.address, "ui-addr", "",
		"address of the web page, served with TLS to users who sign in with their own token; empty for none")
	flags.StringVar(&o.certDir, "ui-cert-dir", "", "directory with tls.crt and tls.key for the web page (default: a self-signed certificate)")
}

func (o *uiOptions) setUp(mgr ctrl.Manager, server *rest.Config, namespace string) error {
	if o.address == "" {
		return nil
	}
	// Otherwise the first viewer would wait for these informers, above all on a replica that does not lead.
	for _, kind := range []client.Object{
		&v1beta1.RecoveryPlan{}, &v1beta1.RecoverySchedule{}, &v1beta1.Hold{}, &v1beta1.FailoverPolicy{}, &clusterv1.Cluster{},
		&v1beta1.ClusterRecord{},
	} {
		if _, err := mgr.GetCache().GetInformer(context.Background(), kind); err != nil && !meta.IsNoMatchError(err) { // Cluster API may be older
			return fmt.Errorf("cache %T: %w", kind, err)
		}
	}
	return mgr.Add(onEveryReplica(func(ctx context.Context) error {
		page := ui.Shared(ctx, ui.Options{
			Config:    server,
			Connect:   clientFor,
			Namespace: namespace,
			Clock:     clock.RealClock{},
			Cache:     mgr.GetCache(),
		})
		return ui.ServeTLS(ctx, o.address, o.certDir, page)
	}))
}

// onEveryReplica is a task of the manager that does not wait for the leader election.
type onEveryReplica func(context.Context) error

// Start implements manager.Runnable.
func (f onEveryReplica) Start(ctx context.Context) error { return f(ctx) }

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (onEveryReplica) NeedLeaderElection() bool { return false }
