package gitops

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/packed"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// Packed is a Result that takes little memory. It contains Secrets, and is safe for concurrent use.
type Packed struct {
	// result has no objects.
	result  Result
	objects *packed.List
	// generated and definitions are where these lists of the Result begin in objects.
	generated, definitions int
}

// Pack returns a packed copy of the result.
func (r *Result) Pack(pool *packed.Pool) *Packed {
	p := &Packed{result: *r, generated: len(r.Objects), definitions: len(r.Objects) + len(r.Generated)}
	p.objects = pool.Pack(slices.Concat(r.Objects, r.Generated, r.Definitions))
	p.result.Objects, p.result.Generated, p.result.Definitions = nil, nil, nil
	return p
}

// Unpack returns the result. Other results share its objects, so they must not be changed.
func (p *Packed) Unpack() *Result {
	r, objects := p.result, p.objects.Objects()
	r.Objects = slices.Clip(objects[:p.generated])
	r.Generated = slices.Clip(objects[p.generated:p.definitions])
	r.Definitions = objects[p.definitions:]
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
	if !r.repeatable || r.read == nil || len(r.Frozen) > 0 || r.Skipped.Has(manifests.NotChecked) {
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
	items := 1 + len(r.Units) + len(r.Warnings) + len(r.AlsoIn) + len(r.asked)
	releases := 0
	for _, h := range r.Handovers {
		releases += h.Release.Size()
	}
	return tally.Count(k.objects, added) + items*perItem + releases + r.read.Size() + r.Confidential.Size() + r.Private.Size()
}

// Reuse returns what Expand would, or nil if that may have changed. It compares what the expansion has read of its
// commit with the snapshot. Then it makes each other request again, and compares the answers. The caller must know
// that the repository, the paths and the options are the same, except for the pins and for Inputs.
func (k *Kept) Reuse(ctx context.Context, snap *git.Snapshot, o Options) *Result {
	resolver := newCharts(o, nil).resolver
	if o.Offline || !k.result.read.SameIn(snap) || !resolver.Repeat(ctx, k.result.asked) {
		return nil
	}
	r := k.Unpack()
	r.Inputs, r.OnlyCached = o.Inputs, resolver.OnlyCached
	return r
}

// readsOf returns what a result depends on in a snapshot that records it. Messages and the names of hooks can have
// the beginning of the commit's hash.
func readsOf(r *Result, snap *git.Snapshot) *git.Reads {
	texts := manifests.Lines(r.Warnings)
	for _, s := range r.Skipped {
		texts = append(texts, s.Message)
	}
	for _, o := range r.Objects {
		texts = append(texts, o.GetName())
	}
	if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, fmt.Sprintf("%.7s", snap.Commit)) }) {
		snap.UsesCommit()
	}
	return snap.Reads()
}
