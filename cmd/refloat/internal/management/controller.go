package management

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	authentication "k8s.io/client-go/kubernetes/typed/authentication/v1"
	authorization "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/internal/jsonlog"
	"github.com/refloat-dev/refloat/internal/metricsauth"
	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/internal/serverclock"
	"github.com/refloat-dev/refloat/manifests/check/images"
	notifiers "github.com/refloat-dev/refloat/notifications/controller"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/check/periodic"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/runmetrics"
	"github.com/refloat-dev/refloat/recovery/queue"
)

type controllerOptions struct {
	controller.Options

	sandboxDir  string
	healthAddr  string
	metricsAddr string
	webhookAddr string
	elect       bool
	accountsIn  string
	approval    approvalOptions
	store       storeOptions
	ui          uiOptions
	only        string // the namespace to reconcile; empty for all
}

func newControllerCommand(env cli.Env) *cobra.Command {
	o := &controllerOptions{}
	cmd := &cobra.Command{
		Use:   "controller",
		Short: "Run the Refloat controller",
		Long: `Run the Refloat controller. 'refloat sandbox up' starts it in a sandbox. --namespace limits
it to the plans and runs of one namespace.`,
		Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if (o.Partial || o.Offline) && o.sandboxDir == "" {
				return cli.UsageError("--sandbox-partial and --sandbox-offline require --sandbox-dir")
			}
			if err := checkRole(o.Role); err != nil {
				return err
			}
			o.only = env.Namespace
			return runController(cmd.Context(), env, o)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.sandboxDir, "sandbox-dir", "", "run for the sandbox in this directory")
	flags.StringVar(&o.CacheDir, "cache-dir", "", "cache of fetched commits and charts (default: the user's cache directory)")
	flags.StringVar(&o.healthAddr, "health-addr", "0", "address of /healthz and /readyz, 0 for none")
	flags.StringVar(&o.metricsAddr, "metrics-addr", "0", "address of /metrics, served with TLS to users who may get it; 0 for none")
	flags.StringVar(&o.webhookAddr, "webhook-addr", "", "address for the webhooks that Git servers send after a push; empty for none")
	flags.BoolVar(&o.elect, "leader-elect", true, "elect a leader, so that only one of several controllers is active")
	flags.StringVar(&o.accountsIn, "act-as-accounts-in", "",
		"namespace of the service accounts "+deploy.Planner+", "+deploy.Applier+", "+deploy.Destroyer+" and "+deploy.Scheduler+
			" to impersonate (default: the user of the kubeconfig)")
	flags.IntVar(&o.MaxActive, "max-active-runs", 0, "maximum concurrent scheduled runs; 0 = unlimited. Manual runs are not limited")
	addRole(flags, &o.Role)
	o.approval.add(flags)
	o.store.add(flags)
	o.ui.add(flags)
	flags.BoolVar(&o.AllowRemoteBases, "allow-remote-bases", false, "allow remote kustomize bases")
	flags.BoolVar(&o.Partial, "sandbox-partial", false,
		"for refloat demo: skip charts, sources and images that cannot be read, and give every run the drill profile")
	flags.BoolVar(&o.Offline, "sandbox-offline", false, "for refloat demo: fetch no charts and other sources")
	_, _ = flags.MarkHidden("sandbox-partial"), flags.MarkHidden("sandbox-offline") // the flags exist
	return cmd
}

func runController(ctx context.Context, env cli.Env, o *controllerOptions) error {
	var err error
	if o.Demand, err = o.approval.demand(); err != nil {
		return err
	}
	if o.Log, err = jsonlog.Setup(env.Verbose()); err != nil {
		return err
	}
	own, err := o.config(env)
	if err != nil {
		return err
	}
	if err := o.election(env); err != nil {
		return err
	}
	if o.Points, err = o.store.open(ctx, o.Log, o.sandboxDir); err != nil {
		return err
	}
	wall := serverclock.New(clock.RealClock{})
	own.Wrap(wall.Observe)
	own.QPS = -1                  // priority and fairness of the API server limits the requests
	own.DisableCompression = true // the API server is near, and gzip was a quarter of the cost of a long list
	roles := rolesOf(own, o.accountsIn)
	mgr, err := o.manager(roles)
	if err != nil {
		return err
	}
	if o.CacheDir, err = o.cache(); err != nil {
		return err
	}
	o.Retention = o.store.retention
	o.Clock = wall
	o.System = o.system()
	o.Applier, o.Destroyer, o.Scheduler = roles.applier, roles.destroyer, roles.scheduler
	o.Images = o.images(wall.Now)
	o.Memory = workMemory(debug.SetMemoryLimit(-1))
	if o.ShardLeases, err = client.New(own, client.Options{Mapper: mgr.GetRESTMapper()}); err != nil {
		return fmt.Errorf("reach the management cluster at %s: %w", own.Host, err)
	}
	if err := errors.Join(controller.SetupWithManager(mgr, o.Options), runmetrics.Caches(mgr)); err != nil {
		return fmt.Errorf("set up the run controller: %w", err)
	}
	if !o.Role.IsShard() {
		if err := o.setUpForAllPlans(mgr, roles); err != nil {
			return err
		}
	}
	o.Log.Info("starting", "version", release.Version(), "management", own.Host)
	if err := mgr.Start(ctx); err != nil && !errors.Is(err, context.Canceled) {
		return fmt.Errorf("run the controller: %w", err)
	}
	return nil
}

// setUpForAllPlans adds the controllers that no shard has.
func (o *controllerOptions) setUpForAllPlans(mgr ctrl.Manager, roles roles) error {
	if err := controller.SetupHeartbeat(mgr, o.Options); err != nil {
		return fmt.Errorf("set up the heartbeat: %w", err)
	}
	if err := o.setUpSchedules(mgr, roles); err != nil {
		return fmt.Errorf("set up the schedule controller: %w", err)
	}
	if err := o.setUpFailover(mgr, roles); err != nil {
		return fmt.Errorf("set up the failover controller: %w", err)
	}
	if o.webhookAddr != "" {
		webhook := &periodic.Webhook{Client: mgr.GetClient(), Reader: mgr.GetAPIReader(), Clock: o.Clock}
		if err := mgr.Add(webhook.Server(o.webhookAddr)); err != nil {
			return fmt.Errorf("set up the webhook for Git servers: %w", err)
		}
	}
	if err := o.ui.setUp(mgr, roles.own, o.only); err != nil {
		return fmt.Errorf("set up the web page: %w", err)
	}
	if err := errors.Join(notifiers.SetupWithManager(mgr, o.Clock, o.ui.url), mgr.Add(runmetrics.New(mgr.GetCache()))); err != nil {
		return fmt.Errorf("set up notifications: %w", err)
	}
	return nil
}

// images returns how images are checked. refloat try reports the pulls of its nodes instead.
func (o *controllerOptions) images(now func() time.Time) check.ImageOptions {
	if o.Partial || o.Offline {
		return check.ImageOptions{}
	}
	return check.ImageOptions{Registries: images.NewRegistries(now), Offline: assets.Offline(), Simulated: o.sandboxDir != ""}
}

// system returns the namespace whose holds can apply to all namespaces: that of the controller's
// accounts, if it reconciles all namespaces.
func (o *controllerOptions) system() string {
	if o.only != "" {
		return ""
	}
	return o.accountsIn
}

func (o *controllerOptions) config(env cli.Env) (*rest.Config, error) {
	if o.sandboxDir == "" {
		return env.Config()
	}
	o.accountsIn = deploy.Namespace
	config, err := clientcmd.BuildConfigFromFlags("", sandbox.ControllerKubeconfig(o.sandboxDir))
	if err != nil {
		return nil, cli.UsageError("read the kubeconfig of the sandbox: %w", err)
	}
	return config, nil
}

// ownNamespace is the file with the name of the pod's namespace.
const ownNamespace = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"

// election sets the namespace for the Lease of the leader election: that of the accounts, of the pod or
// of the context. Without the Lease, two controllers would take over each other's runs.
func (o *controllerOptions) election(env cli.Env) (err error) {
	o.elect = o.elect && o.sandboxDir == ""
	o.ShardLeasesIn = o.accountsIn // the Leases of the leader and of the shards are in one namespace
	if o.Role.IsShard() && !o.elect {
		return cli.UsageError("--shard needs leader election, because its Lease shows that the shard has a controller")
	}
	if o.ShardLeasesIn != "" {
		return nil
	}
	if own, err := os.ReadFile(ownNamespace); err == nil {
		o.ShardLeasesIn = strings.TrimSpace(string(own))
		return nil
	}
	o.ShardLeasesIn, err = env.CurrentNamespace()
	return err
}

func (o *controllerOptions) cache() (string, error) {
	if o.CacheDir != "" {
		return o.CacheDir, nil
	}
	if o.sandboxDir != "" {
		return sandbox.ControllerCache(o.sandboxDir), nil
	}
	return cli.UserCache()
}

func (o *controllerOptions) manager(access roles) (ctrl.Manager, error) {
	scheme := runtime.NewScheme()
	if err := controller.AddToScheme(scheme); err != nil {
		return nil, fmt.Errorf("register API types: %w", err)
	}
	caches, err := o.caches(access.planner)
	if err != nil {
		return nil, fmt.Errorf("reach the management cluster at %s: %w", access.own.Host, err)
	}
	mgr, err := ctrl.NewManager(access.planner, ctrl.Options{
		Scheme:                        scheme,
		Cache:                         caches,
		NewClient:                     o.Role.NewClient,
		Metrics:                       metricsFor(o.metricsAddr, access.own),
		HealthProbeBindAddress:        o.healthAddr,
		LeaderElection:                o.elect,
		LeaderElectionConfig:          access.own,
		LeaderElectionID:              o.Role.Lease(),
		LeaderElectionNamespace:       o.ShardLeasesIn,
		LeaderElectionReleaseOnCancel: true,
		// This is how often the Lease is renewed and checked. It costs as much as the heartbeats of
		// twenty nodes, and lets another controller continue a run within two seconds after the
		// Lease expires.
		RetryPeriod: new(500 * time.Millisecond),
	})
	if err != nil {
		return nil, fmt.Errorf("reach the management cluster at %s: %w", access.own.Host, err)
	}
	if err := queue.Index(context.Background(), mgr.GetFieldIndexer()); err != nil {
		return nil, err
	}
	if err := errors.Join(mgr.AddHealthzCheck("ping", healthz.Ping), mgr.AddReadyzCheck("synced", ctrlopts.Synced(mgr))); err != nil {
		return nil, fmt.Errorf("set up health checks: %w", err)
	}
	return mgr, nil
}

// metricsFor returns a server for /metrics that lets the API server authenticate and authorize each
// request.
func metricsFor(address string, own *rest.Config) server.Options {
	return server.Options{
		BindAddress: address, SecureServing: true,
		FilterProvider: func(*rest.Config, *http.Client) (server.Filter, error) {
			tokens, err := authentication.NewForConfig(own)
			if err != nil {
				return nil, fmt.Errorf("set up access to metrics: %w", err)
			}
			access, err := authorization.NewForConfig(own)
			if err != nil {
				return nil, fmt.Errorf("set up access to metrics: %w", err)
			}
			return metricsauth.New(tokens.TokenReviews().Create, access.SubjectAccessReviews().Create, clock.RealClock{}).Filter, nil
		},
	}
}

// caches limits the caches to the shard and the namespace of the controller, if it has them.
func (o *controllerOptions) caches(config *rest.Config) (cache.Options, error) {
	options := cache.Options{DefaultTransform: cache.TransformStripManagedFields()}
	if o.only != "" {
		options.DefaultNamespaces = map[string]cache.Config{o.only: {}}
	}
	var err error
	options.ByObject, err = o.Role.Cached(config)
	return options, err
}
