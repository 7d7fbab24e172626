// Package controller works on runs: it observes, lets decide.Next choose, carries out one
// action and records it. Decisions use fresh reads, not a cache. Long work, such as fetching, waves
// and verification, runs in the background and is lost with the process; everything else that
// matters is in the status of the run.
package controller

import (
	"fmt"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/active"
	"github.com/refloat-dev/refloat/recovery/controller/budget"
	"github.com/refloat-dev/refloat/recovery/controller/cakeys"
	"github.com/refloat-dev/refloat/recovery/controller/evaluate"
	"github.com/refloat-dev/refloat/recovery/controller/history"
	"github.com/refloat-dev/refloat/recovery/controller/hooks"
	"github.com/refloat-dev/refloat/recovery/controller/lock"
	"github.com/refloat-dev/refloat/recovery/controller/observe"
	"github.com/refloat-dev/refloat/recovery/controller/preflight"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// Options are the settings of the controller.
type Options struct {
	// CacheDir keeps the packs of fetched commits, so that a run can continue without its remote.
	// Empty keeps none.
	CacheDir string
	// Clock for limits and times; nil means real time.
	Clock clock.WithTicker
	Log   logr.Logger
	// Engine renders, applies and verifies manifests; nil means the manifests packages.
	Engine engine.Engine
	// Drainer releases the external resources of a cluster; nil means package drain.
	Drainer Drainer
	// Post calls the hooks of failovers; nil means httpclient.Post.
	Post hooks.Poster
	// AllowRemoteBases lets kustomizations refer to files by URL.
	AllowRemoteBases bool
	// ApplyConcurrency limits the parallel requests of a run while it applies manifests; 0 means 32.
	ApplyConcurrency int
	// ExternalDrivers are additional CSI drivers that store data outside of every cluster.
	ExternalDrivers []string
	// Version of Refloat, for attestations.
	Version string
	// MaxConcurrent is how many runs are reconciled at a time; 0 means 16. Most of them wait for an
	// API server.
	MaxConcurrent int
	// Limits is how many runs may work at a time before scheduled ones wait.
	Limits queue.Limits
	// System is the controller's own namespace. Its holds can apply everywhere. Empty for none.
	System string
	// Demand is the approval that every deletion needs; nil if the plans decide.
	Demand *recovery.Demand
	// Applier and Destroyer are the credentials for creating and deleting clusters; nil means the
	// manager's own, which read and record.
	Applier, Destroyer *rest.Config
}

func (o Options) withDefaults() Options {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Log.GetSink() == nil {
		o.Log = logr.Discard()
	}
	if o.MaxConcurrent <= 0 {
		o.MaxConcurrent = 16
	}
	if o.Engine == nil {
		o.Engine = engine.New(engine.Options{CacheDir: o.CacheDir, AllowRemoteBases: o.AllowRemoteBases, Version: o.Version, Clock: o.Clock, Log: o.Log})
	}
	if o.Drainer == nil {
		o.Drainer = drainer{}
	}
	if o.Post == nil {
		o.Post = httpclient.Post
	}
	return o
}

// AddToScheme registers every kind that the controller uses.
func AddToScheme(s *runtime.Scheme) error {
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, v1alpha1.AddToScheme, clusterv1.AddToScheme} {
		if err := add(s); err != nil {
			return fmt.Errorf("register kinds: %w", err)
		}
	}
	return nil
}

// Reconciler carries out the actions of runs, and is the only writer of their status.
type Reconciler struct {
	*access.Access
	Engine  engine.Engine
	Drainer Drainer
	Events  events.EventRecorder
	// ApplyConcurrency is the same as in Options.
	ApplyConcurrency int

	actions map[recovery.Action]action
	work    *work.Pool
	claims  *work.Claims

	observer  *observe.Observer
	checker   *preflight.Checker
	evaluator *evaluate.Evaluator
	renderer  *rendering.Renderer
	locks     *lock.Locks
	budgets   *budget.Budgets
	caKeys    *cakeys.Store
	active    *active.Records
	hooks     *hooks.Caller
	history   *history.Store
}

// newReconciler connects the parts of a Reconciler. spawn starts long work, and notify wakes a run.
func newReconciler(c client.Client, reader client.Reader, clusters *capi.Clusters, o Options, recorder events.EventRecorder, spawn func(func()), notify func(run client.ObjectKey)) *Reconciler {
	a, pool := access.New(c, reader, clusters), work.NewPool(o.Clock, spawn, notify)
	a.DrainRights = o.Drainer.Rights
	r := &Reconciler{
		Access: a, Engine: o.Engine, Drainer: o.Drainer, Events: recorder, ApplyConcurrency: o.ApplyConcurrency,
		work:     pool,
		claims:   work.NewClaims(),
		renderer: &rendering.Renderer{Access: a, Engine: o.Engine},
		locks:    &lock.Locks{Access: a, Notify: notify},
		budgets:  &budget.Budgets{Access: a},
		caKeys:   &cakeys.Store{Access: a},
		active:   &active.Records{Access: a},
		hooks:    &hooks.Caller{Access: a, Post: o.Post, Work: pool},
		history:  &history.Store{Access: a},
	}
	r.observer = &observe.Observer{
		Access: a, Work: pool, Claims: r.claims, Locks: r.locks, Budgets: r.budgets, Active: r.active, History: r.history,
		System: o.System, Demand: o.Demand, Limits: o.Limits,
	}
	r.checker = &preflight.Checker{
		Access: a, Engine: o.Engine, Renderer: r.renderer, CAKeys: r.caKeys, Active: r.active, Hooks: r.hooks, Work: pool,
		Demand: o.Demand, ExternalDrivers: o.ExternalDrivers,
	}
	r.evaluator = &evaluate.Evaluator{Access: a, Checker: r.checker, History: r.history, Survey: o.Drainer.Survey}
	r.actions = r.actionTable()
	return r
}

func (r *Reconciler) event(run *v1alpha1.RecoveryRun, reason, format string, args ...any) {
	kind := corev1.EventTypeNormal
	switch reason {
	case "Failed", "CouldNotFence", "Warning", "CleanupLate", "DeletionBlocked":
		kind = corev1.EventTypeWarning
	}
	note := fmt.Sprintf(format, args...)
	if len(note) > maxNote {
		note = note[:maxNote]
	}
	r.Events.Eventf(run, nil, kind, reason, "Recover", "%s", note)
}

// maxNote is the maximum length of an event's note, with room for a broken character.
const maxNote = 1000
