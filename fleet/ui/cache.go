package ui

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/watchcache"
)

// checkedCache is the only way from a viewer to the cache of the controller. It answers a list from that cache
// only if the API server has just let the viewer list the same resource in the same namespace.
type checkedCache struct {
	// Reader has the credentials of the viewer. It gets every request that the cache does not answer.
	client.Reader
	cache client.Reader
	// only is the namespace that the cache is limited to; empty if it has all.
	only string
}

// List implements client.Reader.
func (c checkedCache) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	namespace := (&client.ListOptions{}).ApplyOptions(options).Namespace
	if c.only != "" && namespace != c.only {
		return c.Reader.List(ctx, list, options...)
	}
	// Without selectors, the API server stops at the first object, and the right covers all of them.
	first, _ := list.DeepCopyObject().(client.ObjectList)
	if err := c.Reader.List(ctx, first, client.InNamespace(namespace), client.Limit(1)); err != nil {
		return err
	}
	if c.cache.List(ctx, list, options...) != nil { // such as for a version that the cluster does not serve
		return c.Reader.List(ctx, list, options...)
	}
	items, err := meta.ExtractList(list)
	if err != nil {
		return fmt.Errorf("sort a cached list: %w", err)
	}
	return watchcache.SetSorted(list, items)
}
