package render

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"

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
	// alone is true while a build with a schema of its own has all turns, or waits for them.
	alone atomic.Bool
}

// begin waits for a turn, which end gives back.
func (b *buildTurns) begin(ctx context.Context, ownSchema, large bool) (end func(), err error) {
	// One that runs alone also takes the turn of a large build, so that it holds up no others while it waits for one.
	if !ownSchema && (!large || ctx.Value(urgentKey{}) != nil) {
		return b.take(ctx, ownSchema, large)
	}
	if err := acquire(ctx, b.large, 1, true); err != nil {
		return nil, err
	}
	b.alone.Store(ownSchema)
	leave := func() { b.alone.Store(false); b.large.Release(1) }
	release, err := b.take(ctx, ownSchema, true)
	if err != nil {
		leave()
		return nil, err
	}
	return func() { release(); leave() }, nil
}

type (
	urgentKey  struct{}
	onLargeKey struct{}
	onQueueKey struct{}
)

// Urgent returns a context whose large builds do not wait for other large builds.
func Urgent(ctx context.Context) context.Context { return context.WithValue(ctx, urgentKey{}, true) }

// OnLarge returns a context whose renderings call begins with a description of each large build, and end when it is over.
// Calls can be concurrent.
func OnLarge(ctx context.Context, begins func(build string) (end func())) context.Context {
	return context.WithValue(ctx, onLargeKey{}, begins)
}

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

// acquire waits for turns. It reports the wait if that can be long.
func acquire(ctx context.Context, of *semaphore.Weighted, turns int64, long bool) error {
	if of.TryAcquire(turns) {
		return nil
	}
	if long {
		defer Queued(ctx)()
	}
	return of.Acquire(ctx, turns)
}

func (b *buildTurns) take(ctx context.Context, ownSchema, share bool) (end func(), err error) {
	one, all := func() { b.all.Release(1) }, func() { b.all.Release(buildsAtOnce) }
	if !ownSchema {
		if !b.all.TryAcquire(1) {
			if share, err = true, acquire(ctx, b.all, 1, b.alone.Load()); err != nil {
				return nil, err
			}
		}
		if b.loaded {
			return one, nil
		}
		one()
	}
	if err := acquire(ctx, b.all, buildsAtOnce, !ownSchema && b.alone.Load()); err != nil {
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

// size returns how many objects a build has. kustomize builds a directory again for each reference to it.
func (s *survey) size() int {
	once := 0
	for _, o := range s.lines { // with those of charts
		once += o.objects()
	}
	return max(once, s.sizeOf(s.dir, map[string]int{}))
}

func (s *survey) sizeOf(name string, known map[string]int) int {
	if n, ok := known[name]; ok {
		return n
	}
	known[name] = 0 // kustomize reports a cycle
	sum := s.lines[name].objects()
	for _, target := range slices.Concat(s.names[name], s.files[name]) {
		sum += s.sizeOf(target, known)
	}
	known[name] = sum
	return sum
}

// announce describes a build, and reports a large one to the function of OnLarge.
func announce(ctx context.Context, root string, size int) (build string, end func()) {
	build, end = root+": kustomize build", func() {}
	if size < largeBuild {
		return build, end
	}
	build += fmt.Sprintf(" of %d objects (split it, because twice as many take four times as long)", size)
	if begins, ok := ctx.Value(onLargeKey{}).(func(string) func()); ok {
		end = begins(build)
	}
	return build, end
}
