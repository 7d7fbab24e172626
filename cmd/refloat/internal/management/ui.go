package management

import (
	"context"
	"fmt"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/ui"
	"github.com/refloat-dev/refloat/internal/text"
)

// uiOptions configure the web page of the controller.
type uiOptions struct{ address, certDir, url string }

func (o *uiOptions) add(flags *pflag.FlagSet) {
	flags.StringVar(&o.address, "ui-addr", "",
		"address of the web page, served with TLS to users who sign in with their own token; empty for none")
	flags.StringVar(&o.url, "ui-url", "", "URL at which users open the web page; notifications link to it")
	flags.StringVar(&o.certDir, "ui-cert-dir", "", "directory with tls.crt and tls.key for the web page (default: a self-signed certificate)")
}

func (o *uiOptions) setUp(mgr ctrl.Manager, server *rest.Config, namespace string) error {
	if o.url != "" && !text.HasAnyPrefix(o.url, "https://", "http://") {
		return cli.UsageError("--ui-url %q is not a URL. Use the form https://refloat.example.com", o.url)
	}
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
			Connect:   cli.ClientFor,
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
