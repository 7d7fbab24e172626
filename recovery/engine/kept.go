package engine

import (
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/packed"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

const (
	// mostKept limits the memory of all kept renderings, in bytes.
	mostKept = 128 << 20
	// reuseLimit limits the requests that check a kept rendering. If they fail, a new rendering waits for the
	// same servers, and gives the error.
	reuseLimit = 15 * time.Second
)

// newKeeping returns a cache for the renderings that were used last. They contain Secrets, so they are only in memory.
func newKeeping(most int) *memo.Cache[sharedKey, *gitops.Kept] {
	tally := &packed.Tally{}
	return memo.New[sharedKey]("renderings", most, func(k *gitops.Kept, added bool) int { return k.Count(tally, added) })
}

// keyOfKept leaves out the commit and the pins, because gitops.Kept compares what they lead to.
func keyOfKept(request RenderRequest, s *git.Snapshot, kubernetes string) (sharedKey, error) {
	request.Pins, request.Ref, request.Confirm, request.Record = nil, "", false, false
	return inputsOf(request, fmt.Sprintf("%q %q %q %q %d", s.Ref, s.URL, s.Origin, s.Aliases, len(s.SignedBy)), kubernetes)
}

// expandOrReuse renders the workload manifests, unless a kept rendering has the same inputs. A check renders
// until two results were equal. A replay always renders, because it has to show that a point is complete.
func (e *engine) expandOrReuse(
	ctx context.Context, snapshot *git.Snapshot, request RenderRequest, kubernetes string,
) (*gitops.Result, error) {
	options := func() gitops.Options { return e.expandOptions(request, kubernetes, request.newInputs()) }
	if request.Replay != nil || len(request.Frozen) > 0 {
		return gitops.Expand(ctx, snapshot, request.StatePaths, options())
	}
	of, err := keyOfKept(request, snapshot, kubernetes)
	if err != nil {
		return nil, err
	}
	var earlier *gitops.Result
	if kept, found := e.kept.Get(of); found {
		bounded, cancel := context.WithTimeout(ctx, reuseLimit)
		defer cancel()
		earlier = kept.Reuse(bounded, snapshot, options())
		if earlier != nil && (kept.Steady || !request.Confirm) {
			return earlier, nil
		}
		e.kept.Remove(of)
	}
	result, err := gitops.Expand(ctx, snapshot, request.StatePaths, options())
	if err != nil {
		return nil, err
	}
	kept := gitops.Keep(result, e.pool)
	if kept == nil {
		return result, nil
	}
	kept.Steady = kept.Steady || earlier != nil && earlier.Digest == result.Digest
	e.kept.Add(of, kept)
	shared := kept.Unpack() // with the objects that other plans have, too
	shared.Inputs, shared.OnlyCached = result.Inputs, result.OnlyCached
	return shared, nil
}
