package engine

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/utils/lru"

	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source"
)

const (
	// mostKept limits the memory of all kept renderings, in bytes.
	mostKept = 64 << 20
	// reuseLimit limits the requests that check a kept rendering. If they fail, a new rendering waits for the
	// same servers, and gives the error.
	reuseLimit = 15 * time.Second
)

// keeping has the renderings that were used last, for later runs. They contain Secrets, so they are only in memory.
type keeping struct {
	mu   sync.Mutex
	all  *lru.Cache
	room int
	most int
}

type sized struct {
	*gitops.Kept
	size int
}

func newKeeping(most int) *keeping {
	k := &keeping{room: most, most: most}
	k.all = lru.NewWithEvictionFunc(0, func(_ lru.Key, value any) { k.room += value.(sized).size })
	return k
}

func (k *keeping) get(of sharedKey) *gitops.Kept {
	k.mu.Lock()
	defer k.mu.Unlock()
	value, _ := k.all.Get(of)
	found, _ := value.(sized)
	return found.Kept
}

// put replaces a rendering; nil only removes it.
func (k *keeping) put(of sharedKey, kept *gitops.Kept) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.all.Remove(of)
	if kept == nil {
		return
	}
	if size := kept.Size(); size <= k.most {
		for k.room < size {
			k.all.RemoveOldest()
		}
		k.room -= size
		k.all.Add(of, sized{kept, size})
	}
}

// keyOfKept leaves out the pins, because gitops.Kept compares what they lead to.
func keyOfKept(request RenderRequest, s *source.Snapshot, kubernetes string) (sharedKey, error) {
	request.Charts, request.Sources, request.Ref, request.Confirm, request.Record = nil, nil, "", false, false
	return inputsOf(request, fmt.Sprintf("%q %q %q %q %q %d", s.Commit, s.Ref, s.URL, s.Origin, s.Aliases, len(s.SignedBy)), kubernetes)
}

// expandOrReuse renders the workload manifests, unless a kept rendering has the same inputs. An evaluation and a
// replay always render: one has to show that two renderings are equal, the other that a point is complete.
func (e *engine) expandOrReuse(ctx context.Context, snapshot *source.Snapshot, request RenderRequest, kubernetes string) (*gitops.Result, error) {
	options := func() gitops.Options { return e.expandOptions(request, kubernetes, request.newInputs()) }
	if request.Replay != nil || len(request.Frozen) > 0 {
		return gitops.Expand(ctx, snapshot, request.StatePaths, options())
	}
	of, err := keyOfKept(request, snapshot, kubernetes)
	if err != nil {
		return nil, err
	}
	if kept := e.kept.get(of); kept != nil && !request.Confirm {
		bounded, cancel := context.WithTimeout(ctx, reuseLimit)
		defer cancel()
		if result := kept.Reuse(bounded, options()); result != nil {
			return result, nil
		}
		e.kept.put(of, nil)
	}
	result, err := gitops.Expand(ctx, snapshot, request.StatePaths, options())
	if err == nil {
		e.kept.put(of, gitops.Keep(result))
	}
	return result, err
}
