package shard

import (
	"context"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// NewClient is the client.NewClientFunc for the manager of the process.
//
// A run may depend on a plan or a run of another shard, and must not take that for missing. So a shard reads plans, runs
// and schedules from the API server. Only Get finds the shard's own plans in the cache. As without shards, they can be
// stale, so no deletion may depend on them.
func (r Role) NewClient(config *rest.Config, options client.Options) (client.Client, error) {
	if !r.IsShard() || options.Cache == nil {
		return client.New(config, options)
	}
	options.Cache = &client.CacheOptions{
		Reader:     options.Cache.Reader,
		DisableFor: []client.Object{&v1beta1.RecoveryPlan{}, &v1beta1.RecoveryRun{}, &v1beta1.RecoverySchedule{}},
	}
	live, err := client.New(config, options)
	if err != nil {
		return nil, err
	}
	return planCachingClient{Client: live, cache: options.Cache.Reader}, nil
}

// planCachingClient saves a request in each step of a run.
type planCachingClient struct {
	client.Client
	cache client.Reader
}

// Get implements client.Reader.
func (c planCachingClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if _, isPlan := o.(*v1beta1.RecoveryPlan); isPlan && c.cache.Get(ctx, key, o, options...) == nil {
		return nil
	}
	return c.Client.Get(ctx, key, o, options...)
}
