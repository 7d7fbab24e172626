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
var builds = newBuildTurns()

type buildTurns struct {
	// all has a turn for each build. A large one first needs the turn of large, or that of urgent.
	all, large, urgent *semaphore.Weighted
	// entry lets one build at a time ask for turns of all, and guards loaded.
	entry *semaphore.Weighted
	// loaded is true while kustomize has the built-in schema. Otherwise a build that runs has all turns.
	loaded bool
	// alone is true while a build with a schema of its own has all turns, or waits for them.
	alone atomic.Bool
}

func newBuildTurns() *buildTurns {
	one := func() *semaphore.Weighted { return semaphore.NewWeighted(1) }
	return &buildTurns{all: semaphore.NewWeighted(buildsAtOnce), large: one(), urgent: one(), entry: one()}
}

// begin waits for a turn, which end gives back.
func (b *buildTurns) begin(ctx context.Context, ownSchema, large bool) (end func(), err error) {
	switch {
	case ownSchema: // it holds up no others while it waits for large builds
		return holding(ctx, b.large, func() (func(), error) {
			return holding(ctx, b.urgent, func() (func(), error) { return b.takeAll(ctx) })
		})
	case !large:
		return b.take(ctx, false)
	case IsUrgent(ctx):
		return holding(ctx, b.urgent, func() (func(), error) { return b.take(ctx, true) })
	}
	return holding(ctx, b.large, func() (func(), error) { return b.take(ctx, true) })
}

// holding waits for the turn of a queue, and then for next. end gives both back.
func holding(ctx context.Context, queue *semaphore.Weighted, next func() (func(), error)) (end func(), err error) {
	if err := acquire(ctx, queue, 1, true); err != nil {
		return nil, err
	}
	release, err := next()
	if err != nil {
		queue.Release(1)
		return nil, err
	}
	return func() { release(); queue.Release(1) }, nil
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

// take waits for the turn of a build with the built-in schema.
func (b *buildTurns) take(ctx context.Context, large bool) (end func(), err error) {
	if err := acquire(ctx, b.entry, 1, b.alone.Load()); err != nil {
		return nil, err
	}
	defer b.entry.Release(1)
	one := func() { b.all.Release(1) }
	if b.loaded {
		return one, b.all.Acquire(ctx, 1)
	}
	if !large && b.all.TryAcquire(buildsAtOnce) { // loading takes longer than most builds, and many do not need it
		return func() { b.all.Release(buildsAtOnce) }, nil
	}
	if err := acquire(ctx, b.all, buildsAtOnce, b.alone.Load()); err != nil {
		return nil, err
	}
	openapi.Schema()
	b.loaded = true
	b.all.Release(buildsAtOnce - 1)
	return one, nil
}

// takeAll waits for the turn of a build with a schema of its own.
func (b *buildTurns) takeAll(ctx context.Context) (end func(), err error) {
	b.alone.Store(true)
	if err = b.entry.Acquire(ctx, 1); err == nil {
		defer b.entry.Release(1)
		err = b.all.Acquire(ctx, buildsAtOnce)
	}
	if err != nil {
		b.alone.Store(false)
		return nil, err
	}
	b.loaded = false
	openapi.ResetOpenAPI()
	return func() {
		openapi.ResetOpenAPI() // a schema that was left behind would silently change how later builds merge lists
		b.alone.Store(false)
		b.all.Release(buildsAtOnce)
	}, nil
}

type (
	urgentKey  struct{}
	onLargeKey struct{}
	onQueueKey struct{}
)

// Urgent returns a context whose large builds wait only for other urgent ones.
func Urgent(ctx context.Context) context.Context { return context.WithValue(ctx, urgentKey{}, true) }

// IsUrgent reports whether a context comes from Urgent.
func IsUrgent(ctx context.Context) bool { return ctx.Value(urgentKey{}) != nil }

// OnLarge returns a context whose renderings call begins with a description of each large build, before it waits for its
// turn, and end when it is over. Calls can be concurrent.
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

// size returns how many objects a build has. kustomize builds a directory again for each reference to it.
func (s *survey) size() int {
	once := 0
	for _, o := range s.resources.lines { // with those of charts
		once += o.objects()
	}
	return max(once, s.sizeOf(s.dir, map[string]int{}))
}

func (s *survey) sizeOf(name string, known map[string]int) int {
	if n, ok := known[name]; ok {
		return n
	}
	known[name] = 0 // kustomize reports a cycle
	sum := s.resources.lines[name].objects()
	for _, target := range slices.Concat(s.names[name], s.files[name]) {
		sum += s.sizeOf(target, known)
	}
	known[name] = sum
	return sum
}

// announce describes a build, and reports a large one to the function of OnLarge.
func announce(ctx context.Context, root string, size int) (build string, end func()) {
	if size < largeBuild {
		return root + ": kustomize build", func() {}
	}
	build, end = fmt.Sprintf("the kustomize build of %s (%d objects; split it to make it faster)", root, size), func() {}
	if begins, ok := ctx.Value(onLargeKey{}).(func(string) func()); ok {
		end = begins(build)
	}
	return build, end
}
