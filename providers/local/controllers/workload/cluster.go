// Package workload makes a control plane without nodes usable as a cluster. It creates Node objects,
// for which kwok or package nodes then acts, creates storage classes, provisions volumes, and labels
// the cluster as simulated or not.
//
// It runs in the process of the provider, with one small manager per cluster. It has no state, so
// it can continue after a crash.
package workload

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/event"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// fieldOwner is the field manager of this package.
const fieldOwner = client.FieldOwner("refloat-local")

// cacheSyncTimeout is the time limit of the first list requests. If a control plane cannot answer
// them in time, the supervisor retries.
const cacheSyncTimeout = time.Minute

// Options configure a Cluster.
type Options struct {
	// Config gives access to the cluster with all rights.
	Config *rest.Config
	// Log is the logger of the controllers.
	Log logr.Logger
	// NodesChanged is called, from any goroutine, when the result of Nodes changes.
	NodesChanged func()
	// Containers is true if the nodes run containers. Each volume then gets a directory in Volumes.
	Containers bool
	Volumes    string
}

// Cluster manages the nodes and volumes of one cluster.
type Cluster struct {
	options Options
	// wake triggers a reconcile after the pool changed. One pending event is enough, so senders
	// never block.
	wake chan event.GenericEvent

	mu sync.Mutex
	// pool is nil until SetNodes is called. Until then, nodes are not changed.
	pool *Pool
	seen NodeCount
}

// New returns a Cluster. It does nothing before Prepare and Run.
func New(o Options) *Cluster {
	if o.NodesChanged == nil {
		o.NodesChanged = func() {}
	}
	return &Cluster{options: o, wake: make(chan event.GenericEvent, 1)}
}

// Run runs the controllers until ctx ends. If it returns an error, call it again later.
func (c *Cluster) Run(ctx context.Context) error {
	mgr, err := ctrl.NewManager(c.options.Config, ctrl.Options{
		Logger:                  c.options.Log,
		Metrics:                 metricsserver.Options{BindAddress: "0"},
		HealthProbeBindAddress:  "0",
		GracefulShutdownTimeout: new(5 * time.Second),
		// Several clusters in one process have controllers of the same name.
		Controller: config.Controller{SkipNameValidation: new(true), CacheSyncTimeout: cacheSyncTimeout},
		Cache: cache.Options{
			DefaultTransform: cache.TransformStripManagedFields(),
			ByObject:         map[client.Object]cache.ByObject{&corev1.Node{}: {Label: poolSelector()}},
		},
	})
	if err != nil {
		return fmt.Errorf("set up the helpers of the cluster: %w", err)
	}
	if err := (&nodeReconciler{cluster: c, client: mgr.GetClient()}).setup(mgr); err != nil {
		return fmt.Errorf("set up nodes: %w", err)
	}
	if err := setupStorage(mgr, c.options); err != nil {
		return fmt.Errorf("set up storage: %w", err)
	}
	if err := mgr.Start(ctx); err != nil {
		return fmt.Errorf("run the helpers of the cluster: %w", err)
	}
	return nil
}

// connect returns a client without a cache. Its REST mapping is static, so it needs no discovery
// requests.
func (c *Cluster) connect() (client.Client, error) {
	mapper := meta.NewDefaultRESTMapper(scheme.Scheme.PrioritizedVersionsAllGroups())
	mapper.Add(corev1.SchemeGroupVersion.WithKind("Node"), meta.RESTScopeRoot)
	mapper.Add(corev1.SchemeGroupVersion.WithKind("Namespace"), meta.RESTScopeRoot)
	mapper.Add(storagev1.SchemeGroupVersion.WithKind("StorageClass"), meta.RESTScopeRoot)
	direct, err := client.New(c.options.Config, client.Options{Mapper: mapper})
	if err != nil {
		return nil, fmt.Errorf("connect to the cluster: %w", err)
	}
	return direct, nil
}

// SetNodes sets the nodes of the cluster.
func (c *Cluster) SetNodes(pool Pool) {
	pool.Containers = c.options.Containers
	c.mu.Lock()
	changed := !equality.Semantic.DeepEqual(c.pool, &pool)
	c.pool = &pool
	c.mu.Unlock()
	if !changed {
		return
	}
	select {
	case c.wake <- event.GenericEvent{Object: &corev1.Node{}}:
	default:
	}
}

// Nodes returns the last count of nodes. It is zero before the first reconcile.
func (c *Cluster) Nodes() NodeCount {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.seen
}

func (c *Cluster) desired() *Pool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.pool
}

func (c *Cluster) report(seen NodeCount) {
	c.mu.Lock()
	changed := c.seen != seen
	c.seen = seen
	c.mu.Unlock()
	if changed {
		c.options.NodesChanged()
	}
}
