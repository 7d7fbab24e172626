package action

import (
	"context"
	"slices"
	"sync"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
)

// These estimate the memory of work with manifests. docs/scale.md has the measurements.
const (
	// toRender is for manifests whose size is not known yet.
	toRender = 24 << 20
	// toQueue is for a large build that waits for its turn. kustomize has not read its objects yet.
	toQueue = 2 << 20
	// toConnect is for the connections and watches of a cluster.
	toConnect = 2 << 20
	// CopiesHeld is how often work that only holds the objects has them in memory.
	CopiesHeld = 1
	// CopiesCompared is that for a comparison, which also reads them from the cluster, with their managedFields.
	CopiesCompared = 3
)

// MemoryFor estimates the bytes of work that has this many copies of the objects of a run. If this process does not
// have them, the work has to render them.
func (e *Env) MemoryFor(run *v1beta1.RecoveryRun, copies int) int {
	held, err := rendering.Held(e.Work, run.UID)
	if err != nil {
		return toRender
	}
	return toConnect + copies*held.Packed.Size()
}

// ForRendering returns the context for an attempt that renders. The run shows its large builds and its waits for them.
func (e *Env) ForRendering(ctx context.Context, a Attempt) context.Context {
	if recovery.IntentOf(a.Run).Urgent {
		ctx = render.Urgent(ctx)
	}
	builds := &largeBuilds{tell: a.Tell, resize: func(bytes int) { e.Work.Resize(a.Key, bytes) }}
	return render.OnLarge(render.OnQueue(ctx, builds.queue), builds.begin)
}

// largeBuilds follows the large builds of one run. While they all wait for their turn, the limit of its phase is paused,
// and others get most of its memory.
type largeBuilds struct {
	tell   func(work.Progress)
	resize func(bytes int)

	mu      sync.Mutex
	waiting int
	begun   []string
}

func (b *largeBuilds) queue(by int) { b.change(func() { b.waiting += by }) }

func (b *largeBuilds) begin(build string) (end func()) {
	b.change(func() { b.begun = append(b.begun, build) })
	return func() {
		b.change(func() {
			i := slices.Index(b.begun, build) // only one, because a run can build a kustomization twice
			b.begun = slices.Delete(b.begun, i, i+1)
		})
	}
}

func (b *largeBuilds) change(do func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	do()
	progress, bytes := work.Progress{}, toRender
	switch {
	case len(b.begun) > b.waiting:
		progress.Waiting = b.begun[0]
	case len(b.begun) > 0:
		bytes = toQueue // small builds keep theirs, because they would all need it again at once
		fallthrough
	case b.waiting > 0:
		progress.Reason = v1beta1.ReasonLargeBuild
		progress.Waiting = "its turn after a kustomization that is large or has its own OpenAPI schema"
	}
	b.resize(bytes)
	b.tell(progress)
}
