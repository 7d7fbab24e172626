package main

import (
	"context"
	"errors"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	watchtools "k8s.io/client-go/tools/watch"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/watchcache"
)

// watchObjects prints the objects of a kind, then each change, until ctx ends. When the API server
// ends a watch or restarts, it lists again and prints what changed in between.
func watchObjects(ctx context.Context, t terminal, c client.WithWatch, kind *listedKind, o getOptions) error {
	if o.output.structured() {
		return usageError("--watch cannot be used with -o json or yaml")
	}
	table, printed := newTable(t.Out, kind, o), map[types.UID]string{}
	related := watchcache.New(ctx, c, clock.RealClock{}) // a change of one plan must not list all others again
	show := func(items ...client.Object) error {
		items = slices.DeleteFunc(items, func(item client.Object) bool {
			known := printed[item.GetUID()] == item.GetResourceVersion()
			printed[item.GetUID()] = item.GetResourceVersion()
			return known || o.name != "" && item.GetName() != o.name
		})
		if len(items) == 0 {
			return nil
		}
		return table.print(ctx, related, items...)
	}
	for {
		err := watchObjectsOnce(ctx, c, kind, o, show)
		if ctx.Err() != nil {
			return nil
		}
		if err != nil && (len(printed) == 0 || !passing(err)) {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(tryAgain): // no event tells that an API server is back
		}
	}
}

func watchObjectsOnce(ctx context.Context, c client.WithWatch, kind *listedKind, o getOptions, show func(...client.Object) error) error {
	items, version, err := kind.objects(ctx, c, o)
	if err != nil {
		return err
	}
	if err := show(items...); err != nil {
		return err
	}
	events, err := c.Watch(ctx, kind.list(), &client.ListOptions{Namespace: o.namespace, Raw: &metav1.ListOptions{ResourceVersion: version}})
	if err != nil {
		return explain(err, "watch "+kind.plural)
	}
	_, err = watchtools.UntilWithoutRetry(ctx, events, func(event watch.Event) (bool, error) {
		if item, ok := event.Object.(client.Object); ok && (event.Type == watch.Added || event.Type == watch.Modified) {
			return false, show(item)
		}
		return false, nil
	})
	if errors.Is(err, watchtools.ErrWatchClosed) {
		return nil
	}
	return err
}
