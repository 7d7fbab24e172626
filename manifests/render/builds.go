package render

import (
	"context"

	"golang.org/x/sync/semaphore"
	"sigs.k8s.io/kustomize/kyaml/openapi"
)

const (
	// buildsAtOnce limits the builds of kustomize in this process.
	buildsAtOnce = 8
	// largeBuild is the number of objects from which a build takes so long that others must not wait for it. The
	// time grows with the square of that number.
	largeBuild = 2000
)

// builds gives builds their turns. kustomize keeps the OpenAPI schema in global variables, and loads it when a build
// first needs it. So builds can run together only after the built-in schema was loaded, and one with a schema of its
// own runs alone.
var builds = &buildTurns{all: semaphore.NewWeighted(buildsAtOnce), large: semaphore.NewWeighted(1)}

type buildTurns struct {
	all, large *semaphore.Weighted
	// loaded is true while kustomize has the built-in schema. Only a holder of all turns changes it.
	loaded bool
}

// begin waits for a turn, which end gives back.
func (b *buildTurns) begin(ctx context.Context, ownSchema, large bool) (end func(), err error) {
	if !large && !ownSchema { // one that runs alone must not hold up others while it waits for a large one
		return b.take(ctx, ownSchema, false)
	}
	if err := b.awaitLarge(ctx); err != nil {
		return nil, err
	}
	if end, err = b.take(ctx, ownSchema, true); err != nil {
		b.large.Release(1)
		return nil, err
	}
	release := end
	return func() { release(); b.large.Release(1) }, nil
}

type onQueueKey struct{}

// OnQueue returns a context whose renderings call changed with 1 when one of their builds starts to wait for a large
// build, and with -1 when that wait ends. Calls can be concurrent. The function of a parent context is still called.
func OnQueue(ctx context.Context, changed func(by int)) context.Context {
	if outer, ok := ctx.Value(onQueueKey{}).(func(int)); ok {
		return context.WithValue(ctx, onQueueKey{}, func(by int) { outer(by); changed(by) })
	}
	return context.WithValue(ctx, onQueueKey{}, changed)
}

// Queued reports the start of such a wait to the function of OnQueue, if there is one. end reports its end.
func Queued(ctx context.Context) (end func()) {
	changed, ok := ctx.Value(onQueueKey{}).(func(int))
	if !ok {
		return func() {}
	}
	changed(1)
	return func() { changed(-1) }
}

func (b *buildTurns) awaitLarge(ctx context.Context) error {
	if b.large.TryAcquire(1) {
		return nil
	}
	defer Queued(ctx)()
	return b.large.Acquire(ctx, 1)
}

func (b *buildTurns) take(ctx context.Context, ownSchema, share bool) (end func(), err error) {
	one, all := func() { b.all.Release(1) }, func() { b.all.Release(buildsAtOnce) }
	if !ownSchema {
		if !b.all.TryAcquire(1) {
			if share, err = true, b.all.Acquire(ctx, 1); err != nil {
				return nil, err
			}
		}
		if b.loaded {
			return one, nil
		}
		one()
	}
	if err := b.all.Acquire(ctx, buildsAtOnce); err != nil {
		return nil, err
	}
	switch {
	case ownSchema:
		b.loaded = false
		openapi.ResetOpenAPI()
		// A schema that was left behind would silently change how later builds merge lists.
		return func() { openapi.ResetOpenAPI(); all() }, nil
	case !share && !b.loaded: // loading takes longer than most builds, and many do not need it
		return all, nil
	}
	openapi.Schema()
	b.loaded = true
	b.all.Release(buildsAtOnce - 1)
	return one, nil
}

// large reports whether the files of a build have at least largeBuild objects.
func (s *survey) large() bool {
	objects := 0
	for _, o := range s.lines {
		objects += o.objects()
	}
	return objects >= largeBuild
}
