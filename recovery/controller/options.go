// Package controller works on runs: it observes, lets decide.Next choose, carries out one
// action and records it. Decisions use fresh reads, not a cache. Long work, such as fetching, waves
// and verification, runs in the background and is lost with the process; everything else that
// matters is in the status of the run.
package controller

import (
	"fmt"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/hook"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/shard"
	"github.com/refloat-dev/refloat/recovery/teardown/destroyer"
)

// Options are the settings of the controller.
type Options struct {
	// CacheDir keeps the packs of fetched commits, so that a run can continue without its remote.
	// Empty keeps none.
	CacheDir string
	// Points keeps recovery points for as long as Retention says; nil keeps none.
	Points    *point.Library
	Retention point.Retention
	// Clock for limits and times; nil means real time.
	Clock clock.WithTicker
	Log   logr.Logger
	// Engine renders, applies and verifies manifests; nil means the manifests packages.
	Engine engine.Engine
	// Drainer releases the external resources of a cluster; nil means package drain.
	Drainer destroyer.Drainer
	// Post calls the hooks of failovers and hubs; nil means httpclient.Post.
	Post hook.Poster
	// AllowRemoteBases lets kustomizations refer to files by URL.
	AllowRemoteBases bool
	// Partial and Offline are as in engine.Options. With Partial, every run has the drill profile.
	Partial, Offline bool
	// Images sets how the images of plans are checked. The zero value asks no registry.
	Images check.ImageOptions
	// MaxActive is how many runs may work at a time before scheduled ones wait; 0 for no limit.
	MaxActive int
	// Memory is for the work of all runs together, in bytes; 0 for no limit. More work waits for its turn.
	Memory int
	// Role is that of the process among shards. A coordinator reads their Leases in ShardLeasesIn with ShardLeases.
	Role          shard.Role
	ShardLeases   client.Reader
	ShardLeasesIn string
	// System is the controller's own namespace. Its holds can apply everywhere. Empty for none.
	System string
	// Demand is the approval that every deletion needs; nil if the plans decide.
	Demand *recovery.Demand
	// Applier and Destroyer are the credentials for creating and deleting clusters, and Scheduler those for creating
	// runs; nil means the manager's own, which read and record.
	Applier, Destroyer, Scheduler *rest.Config
}

func (o Options) withDefaults() Options {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Engine == nil {
		o.Engine = engine.New(engine.Options{
			CacheDir: o.CacheDir, AllowRemoteBases: o.AllowRemoteBases, Partial: o.Partial, Offline: o.Offline, Clock: o.Clock, Log: o.Log,
		})
	}
	if o.Drainer == nil {
		o.Drainer = destroyer.LiveDrainer{}
	}
	if o.Post == nil {
		o.Post = httpclient.Post
	}
	return o
}

// AddToScheme registers every kind that the controller uses.
func AddToScheme(s *runtime.Scheme) error {
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, v1beta1.AddToScheme, clusterv1.AddToScheme} {
		if err := add(s); err != nil {
			return fmt.Errorf("register kinds: %w", err)
		}
	}
	return nil
}
