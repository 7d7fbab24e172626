package gitops

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/packed"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
)

// exchange is a request of an expansion for something outside of its commit.
type exchange struct {
	// request is a helm.Ref, a flux.GitRequest, a flux.OCIReference or unrepeatable.
	request any
	// answer identifies the content, or is the error.
	answer string
}

// unrepeatable is a request that only a new expansion can answer: for a remote file or for the time.
type unrepeatable struct{}

// exchanges lists the requests of one expansion in order. A nil list records nothing.
type exchanges struct {
	mu  sync.Mutex
	all []exchange
}

func (e *exchanges) note(request any, err error, content func() any) {
	if e == nil {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if err != nil {
		e.all = append(e.all, exchange{request, "error: " + err.Error()})
	} else {
		e.all = append(e.all, exchange{request, fmt.Sprintf("%#v", content())})
	}
}

// fetch downloads a chart, or returns the pinned one.
func (c *Charts) fetch(ctx context.Context, ref helm.Ref) (*helm.Fetched, error) {
	got, err := c.fetchOnce(ctx, ref)
	if stageOf(ctx) == complete {
		c.asked.note(ref, err, func() any { return got.Pinned })
	}
	return got, err
}

// Fetch implements flux.Git.
func (r *remotes) Fetch(ctx context.Context, q flux.GitRequest) (*source.Snapshot, error) {
	if stageOf(ctx) != complete { // the driver would wait for it, and after a failure once more
		return nil, errStarted
	}
	got, err := r.fetchOnce(ctx, q)
	r.asked.note(q, err, func() any { return append([]string{got.Commit}, got.Warnings...) })
	return got, err
}

// Pull implements flux.OCI.
func (r *remotes) Pull(ctx context.Context, q flux.OCIReference) (*flux.OCIArtifact, error) {
	if stageOf(ctx) != complete { // the driver would wait for it, and after a failure once more
		return nil, errStarted
	}
	got, err := r.pullOnce(ctx, q)
	r.asked.note(q, err, func() any { return got.Digest })
	return got, err
}

// Packed is a Result that takes little memory. It contains Secrets, and is safe for concurrent use.
type Packed struct {
	// result has no objects.
	result  Result
	objects *packed.List
	// generated is where Result.Generated begins in objects.
	generated int
}

// Pack returns a packed copy of the result.
func (r *Result) Pack(pool *packed.Pool) *Packed {
	p := &Packed{result: *r, objects: pool.Pack(slices.Concat(r.Objects, r.Generated)), generated: len(r.Objects)}
	p.result.Objects, p.result.Generated = nil, nil
	return p
}

// Unpack returns the result. Other results share its objects, so they must not be changed.
func (p *Packed) Unpack() *Result {
	r, objects := p.result, p.objects.Objects()
	r.Objects, r.Generated = objects[:p.generated:p.generated], objects[p.generated:]
	return &r
}

// Kept is a Result that can stand in for a later expansion.
type Kept struct {
	*Packed
	// Steady is true if it is known that another expansion of the same inputs gives the same result.
	Steady bool
}

// Keep returns a copy of a result for Reuse. It returns nil if the same files, options and sources might give
// another result: with generated values, the time, remote files, or definitions that could not be expanded.
func Keep(r *Result, pool *packed.Pool) *Kept {
	if r.asked == nil || r.read == nil || len(r.Frozen) > 0 || slices.ContainsFunc(r.Skipped, func(s Skipped) bool { return !s.OnPurpose }) ||
		slices.ContainsFunc(r.asked.all, func(e exchange) bool { return e.request == any(unrepeatable{}) }) {
		return nil
	}
	// Only templates can call a function whose result varies.
	templated := r.templated || slices.ContainsFunc(r.Units, func(u manifests.Unit) bool {
		return u.Definition != manifests.ID{} && u.Definition.Kind != "Kustomization"
	})
	k := &Kept{Packed: r.Pack(pool), Steady: !templated && len(r.Generated) == 0}
	k.result.Inputs, k.result.OnlyCached = nil, nil
	return k
}

// Count adds k to a tally or removes it, and returns by how many bytes that changes the memory of all kept results.
func (k *Kept) Count(tally *packed.Tally, added bool) int {
	const perItem = 1 << 10
	r := &k.result
	items := 1 + len(r.Units) + len(r.Warnings) + len(r.asked.all)
	releases := 0
	for _, h := range r.Handovers {
		releases += h.Release.Size()
	}
	return tally.Count(k.objects, added) + items*perItem + releases + r.read.Size() + r.Confidential.Size() + r.Private.Size()
}

// Reuse returns what Expand would, or nil if that may have changed. It compares what the expansion has read of its
// commit with the snapshot. Then it makes each other request again, and compares the answers. The caller must know
// that the repository, the paths and the options are the same, except for the pins and for Inputs.
func (k *Kept) Reuse(ctx context.Context, snap *source.Snapshot, o Options) *Result {
	o.Bounds = o.Bounds.withDefaults()
	charts := o.newCharts()
	elsewhere := o.connect(charts)
	if elsewhere == nil || !k.result.read.SameIn(snap) {
		return nil
	}
	for i, was := range k.result.asked.all {
		switch request := was.request.(type) { // the answers are noted, also the errors
		case helm.Ref:
			_, _ = charts.fetch(ctx, request)
		case flux.GitRequest:
			_, _ = elsewhere.Fetch(ctx, request)
		case flux.OCIReference:
			_, _ = elsewhere.Pull(ctx, request)
		}
		if charts.asked.all[i].answer != was.answer {
			return nil
		}
	}
	r := k.Unpack()
	r.Inputs, r.OnlyCached = o.Inputs, elsewhere.onlyCached
	return r
}

// readsOf returns what a result depends on in a snapshot that records it. Messages and the names of hooks can have
// the beginning of the commit's hash.
func readsOf(r *Result, snap *source.Snapshot) *source.Reads {
	texts := manifests.Lines(r.Warnings)
	for _, s := range r.Skipped {
		texts = append(texts, s.Reason)
	}
	for _, o := range r.Objects {
		texts = append(texts, o.GetName())
	}
	if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, fmt.Sprintf("%.7s", snap.Commit)) }) {
		snap.UsesCommit()
	}
	return snap.Reads()
}
