package engine

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"sync"

	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/render"
)

// sharing lets runs that need the same rendering at the same time wait for one. It must not be changed.
type sharing struct {
	mu       sync.Mutex
	inFlight map[sharedKey]*inFlight
}

// sharedKey identifies a rendering. It is a digest, because the inputs include Secrets and
// credentials.
type sharedKey [sha256.Size]byte

// inFlight is a rendering in progress that other runs wait for.
type inFlight struct {
	// queued is closed when it first has to wait for a large build.
	done, queued chan struct{}
	result       *gitops.Result
	err          error
}

var errOwn = errors.New("the manifests have values that are generated for each cluster")

func newSharing() *sharing {
	return &sharing{inFlight: map[sharedKey]*inFlight{}}
}

func inputsOf(request RenderRequest, commit, kubernetes string) (sharedKey, error) {
	kinds := map[string]bool{}
	for kind, namespaced := range request.KnownKinds {
		kinds[kind.String()] = namespaced
	}
	text, err := json.Marshal([]any{
		commit, kubernetes, request.Namespace, request.Source, request.Access, request.StatePaths, request.PathNamespaces,
		request.PathValues, kinds, request.ArgoCD, request.Optional, request.BootstrapSecrets, request.Mirrors,
		request.Pins, request.Frozen, request.Confirm, request.Ref, request.OnlyForLint, request.Record,
		request.ReplayName, request.KeptSecrets,
	})
	if err != nil {
		return sharedKey{}, fmt.Errorf("digest of the rendering inputs: %w", err)
	}
	return sha256.Sum256(text), nil
}

// expand renders once for all callers with the same inputs.
func (s *sharing) expand(ctx context.Context, of sharedKey, do func(context.Context) (*gitops.Result, error)) (*gitops.Result, error) {
	for {
		other, own := s.enter(of)
		if own != nil {
			return s.lead(ctx, of, own, do)
		}
		if err := other.await(ctx); errors.Is(err, errQueued) {
			return do(ctx)
		} else if err != nil {
			return nil, err
		}
		switch {
		case errors.Is(other.err, errOwn):
			return do(ctx)
		case errors.Is(other.err, context.Canceled) || errors.Is(other.err, context.DeadlineExceeded):
			continue // the run that rendered was cancelled; try again
		}
		return other.result, other.err
	}
}

var errQueued = errors.New("the rendering waits for a large build")

// await waits for the end of the rendering. If that has to queue, so does the caller, unless it is urgent.
func (c *inFlight) await(ctx context.Context) error {
	select {
	case <-ctx.Done():
	case <-c.done:
	case <-c.queued:
		if render.IsUrgent(ctx) {
			return errQueued
		}
		defer render.Queued(ctx)()
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-c.done:
		return nil
	}
}

// enter returns a rendering in progress. Otherwise own is a new one that the caller must render.
func (s *sharing) enter(of sharedKey) (other, own *inFlight) {
	s.mu.Lock()
	defer s.mu.Unlock()
	other = s.inFlight[of]
	if other != nil {
		return other, nil
	}
	own = &inFlight{done: make(chan struct{}), queued: make(chan struct{}), err: context.Canceled} // the result if rendering panics
	s.inFlight[of] = own
	return nil, own
}

func (s *sharing) lead(
	ctx context.Context, of sharedKey, own *inFlight, do func(context.Context) (*gitops.Result, error),
) (*gitops.Result, error) {
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.inFlight, of)
		close(own.done)
	}()
	queued := sync.OnceFunc(func() { close(own.queued) })
	result, err := do(render.OnQueue(ctx, func(int) { queued() }))
	own.result, own.err = result, err
	if err == nil && len(result.Frozen) > 0 {
		own.err = errOwn // two clusters must not have the same generated passwords
	}
	return result, err
}
