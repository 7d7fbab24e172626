package verify

import (
	"context"

	"golang.org/x/sync/errgroup"
	"k8s.io/klog/v2"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
)

// verifyUntilMatch compares the objects with the cluster. While they differ, it compares again after each change of
// one of them, for up to Options.MatchTimeout. It returns the last result.
func verifyUntilMatch(ctx context.Context, t *target) (*Report, error) {
	report, err := verifyOnce(ctx, newVerifier(t.objects, t.Options, t.client))
	if t.MatchTimeout <= 0 || err == nil && report.Clean() {
		return report, err
	}
	ctx, cancel := context.WithCancel(klog.NewContext(ctx, t.Log.V(1)))
	group, ctx := errgroup.WithContext(ctx)
	defer func() {
		cancel()
		_ = group.Wait() // the errors are caused by the canceled context
	}()
	changed, failure := t.changes(ctx, group)
	if failure != nil {
		return report, err
	}
	limit := t.Clock.NewTimer(t.MatchTimeout)
	defer limit.Stop()
	if now := t.Clock.Now(); t.Tell != nil {
		t.Tell(Wait{For: "the cluster to match the manifests", Since: now, Until: now.Add(t.MatchTimeout)})
	}
	for err != nil || !report.Clean() {
		select {
		case <-changed:
			report, err = verifyOnce(ctx, newVerifier(t.objects, t.Options, t.client))
		case <-limit.C():
			return report, err
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	return report, nil
}

// changes watches the rendered objects until ctx ends. The start of each watch counts as a change, so none is missed.
func (t *target) changes(ctx context.Context, group *errgroup.Group) (<-chan struct{}, error) {
	if err := t.prepare(ctx); err != nil {
		return nil, err
	}
	watch := &stabilityWatch{target: t, events: make(chan watchEvent)}
	for _, r := range watch.watchable(func(manifests.Object, cluster.Resource) bool { return true }) {
		t.spawn(group, func() error { return watch.look(ctx, r) })
	}
	changed := make(chan struct{}, 1) // changes during a comparison cause only one more
	group.Go(func() error {
		for {
			select {
			case <-watch.events:
			case <-ctx.Done():
				return nil
			}
			select {
			case changed <- struct{}{}:
			default:
			}
		}
	})
	return changed, nil
}
