package ctrlopts

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// Direct returns a client without a cache that has the credentials of config, or those of the manager if config is nil.
func Direct(mgr manager.Manager, config *rest.Config) (client.Client, error) {
	return connect(mgr, cmp.Or(config, mgr.GetConfig()), nil)
}

// Cached returns a client that reads from the manager's cache and writes with the credentials of config. If config is nil, it
// is the manager's client.
func Cached(mgr manager.Manager, config *rest.Config) (client.Client, error) {
	if config == nil {
		return mgr.GetClient(), nil
	}
	return connect(mgr, config, &client.CacheOptions{Reader: mgr.GetCache()})
}

func connect(mgr manager.Manager, config *rest.Config, cache *client.CacheOptions) (client.Client, error) {
	c, err := client.NewWithWatch(config, client.Options{Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(), Cache: cache})
	if err != nil {
		return nil, fmt.Errorf("connect to the management cluster: %w", err)
	}
	return c, nil
}

// ListCached lists objects for an event handler, which cannot return an error: it logs the error, and the list stays empty.
// The items are those of the cache and must not be changed.
func ListCached(ctx context.Context, cached client.Reader, list client.ObjectList, options ...client.ListOption) {
	if err := cached.List(ctx, list, append(options, client.UnsafeDisableDeepCopy)...); err != nil {
		log.FromContext(ctx).Error(err, "cannot read the cache")
	}
}
