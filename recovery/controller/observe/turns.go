package observe

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// turns remembers which runs may start until the cache shows that they have. Otherwise two runs
// could take the same place.
type turns struct {
	mu    sync.Mutex
	taken map[types.UID]time.Time
}

// turnLasts is how long a place is reserved for a run that may start but does not.
const turnLasts = time.Minute

// turn returns what a scheduled run waits for before it starts. The cache lags behind, so the
// places that were given are remembered.
func (r *Observer) turn(ctx context.Context, o recovery.Observation) (string, error) {
	other, _ := queue.AfterOthers(o)
	if o.Run.Spec.Schedule == nil || other.Waiting != "" || o.Shard.Missing != "" || o.Lock.State == recovery.LockMine {
		return "", nil
	}
	t := &r.turns
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.taken == nil {
		t.taken = map[types.UID]time.Time{}
	}
	// Usually the few runs that are under way have all places, so a long queue is not read by each of its runs.
	for _, selected := range []client.ListOption{queue.UnderWay(), queue.Unfinished()} {
		runs := &v1beta1.RecoveryRunList{}
		if err := r.Client.List(ctx, runs, selected, client.UnsafeDisableDeepCopy); err != nil {
			return "", fmt.Errorf("list the runs that wait: %w", err)
		}
		t.drop(runs.Items, o.Now)
		taken := make(map[types.UID]bool, len(t.taken))
		for uid := range t.taken {
			taken[uid] = true
		}
		if behind := queue.Behind(o.Run, runs.Items, taken, r.MaxActive); behind != "" {
			return behind, nil
		}
	}
	if o.Lock.State == recovery.LockFree {
		t.taken[o.Run.UID] = o.Now
	}
	return "", nil
}

// drop frees the places of runs that have started. Other places are freed after turnLasts.
func (t *turns) drop(unfinished []v1beta1.RecoveryRun, now time.Time) {
	for i := range unfinished {
		if unfinished[i].Status.StartedAt != nil {
			delete(t.taken, unfinished[i].UID)
		}
	}
	for uid, at := range t.taken {
		if now.Sub(at) > turnLasts {
			delete(t.taken, uid)
		}
	}
}
