package verify

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/klog/v2"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
)

// compareDelay is the time between comparisons if no event can be expected.
const compareDelay = 2 * time.Second

// verifyUntilMatch compares the objects with the cluster. While they differ, it compares again after each change of
// one of them, for up to Options.MatchTimeout. It returns the last result.
func verifyUntilMatch(ctx context.Context, t *target) (*Report, error) {
	report, err := verifyOnce(ctx, t)
	if t.MatchTimeout <= 0 || err == nil && report.Clean() {
		return report, err
	}
	ctx, cancel := context.WithCancel(klog.NewContext(ctx, t.Log.V(1)))
	group, ctx := errgroup.WithContext(ctx)
	defer func() {
		cancel()
		_ = group.Wait() // the errors are caused by the canceled context
	}()
	changed, _ := t.changes(ctx, group) // without watches, the timers cause the comparisons
	if now := t.Clock.Now(); t.Tell != nil {
		t.Tell(Wait{For: "the cluster to match the manifests", Since: now, Until: now.Add(t.MatchTimeout)})
	}
	compare := func() (*Report, error) { return verifyOnce(ctx, t) }
	return t.compareAgain(ctx, compare, changed, err)
}

// compareAgain compares until the result is clean, and a last time at the limit, because not every difference ends with
// an event. err is that of the comparison before. changed is nil if nothing is watched.
func (o Options) compareAgain(ctx context.Context, compare func() (*Report, error), changed <-chan struct{}, err error) (*Report, error) {
	limit := o.Clock.NewTimer(o.MatchTimeout)
	defer limit.Stop()
	for {
		var retry <-chan time.Time
		if err != nil || changed == nil {
			retry = o.Clock.After(compareDelay)
		}
		select {
		case <-changed:
		case <-retry:
		case <-limit.C():
			return compare()
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
		var report *Report
		if report, err = compare(); err == nil && report.Clean() {
			return report, nil
		}
	}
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
