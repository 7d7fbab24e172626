package git

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"

	"github.com/refloat-dev/refloat/internal/memo"
)

// Memory lets fetches share work: the answer of a remote between those with the same credentials, and a commit
// between those with the same CacheDir. It is safe for concurrent use.
type Memory struct {
	looks   *memo.Cache[lookKey, look]
	commits *memo.Cache[string, *store] // by the file of the pack
	turns   memo.Locks[lookKey]
}

// NewMemory returns an empty Memory.
func NewMemory() *Memory {
	const forLooks, forCommits, perReference = 16 << 20, 128 << 20, 200
	return &Memory{
		looks: memo.New[lookKey]("git-references", forLooks, func(l look, _ bool) int {
			if l.references == nil {
				return 1 << 10
			}
			return 1<<10 + perReference*len(l.references.References)
		}),
		commits: memo.New[string]("git-commits", forCommits, func(s *store, _ bool) int { return s.bytes }),
	}
}

// lookKey identifies a remote with its credentials. It is a digest, because they are secret.
type lookKey [sha256.Size]byte

func (f *fetch) keyOf(r *remote) lookKey {
	return sha256.Sum256(fmt.Appendf(nil, "%q %#v %#v", f.CacheDir, r.endpoint, r.auth))
}

// look is what a remote answered when it was asked for its references.
type look struct {
	// at is when the request began, so the answer has each push before that time.
	at         time.Time
	references *packp.AdvRefs
	err        error
	// quietUntil is the time before which the remote wants no request.
	quietUntil time.Time
}

const (
	// failureLasts is how long a failed request stands in for others.
	failureLasts = 10 * time.Second
	// turnTimeout is how long a caller without Options.Since waits for the download of another.
	turnTimeout = 10 * time.Second
)

// serves reports whether the look stands in for a request at now, of a caller who accepts answers after since.
func (l look) serves(since, now time.Time) bool {
	switch {
	case l.at.After(now): // the clock was set back
		return false
	case since.IsZero(): // a user waits, so the remote is asked even if it wants no request
		return false
	case now.Before(l.quietUntil):
		return true
	}
	return l.at.After(since) && (l.err == nil || now.Sub(l.at) < failureLasts)
}

// recall returns an earlier answer of a remote, if the fetch accepts it.
func (f *fetch) recall(r *remote) (look, bool) {
	if f.Memory == nil {
		return look{}, false
	}
	l, found := f.Memory.looks.Get(f.keyOf(r))
	return l, found && l.serves(f.Since, f.Now())
}

// ask connects to a remote, and remembers its answer.
func (f *fetch) ask(ctx context.Context, r *remote, limits Limits) (*connection, error) {
	began := f.Now()
	c, err := r.open(ctx, limits)
	if err != nil {
		f.remember(ctx, r, look{at: began, err: err})
		return nil, err
	}
	f.remember(ctx, r, look{at: began, references: c.references})
	return c, nil
}

// remember stores the answer to a request that began at a time.
func (f *fetch) remember(ctx context.Context, r *remote, l look) {
	if f.Memory == nil || ctx.Err() != nil { // the end of one caller's time says nothing to the others
		return
	}
	if r.retryAfter > 0 {
		l.quietUntil = f.Now().Add(r.retryAfter)
	}
	f.Memory.looks.Add(f.keyOf(r), l)
}

// turn waits until no other fetch talks to the remote, because it may bring what this one needs. A caller without
// Options.Since does not depend on a connection of another that hangs.
func (f *fetch) turn(ctx context.Context, r *remote) (done func(), err error) {
	if f.Memory == nil {
		return func() {}, nil
	}
	if !f.Since.IsZero() {
		return f.Memory.turns.Lock(ctx, f.keyOf(r))
	}
	bounded, cancel := context.WithTimeout(ctx, turnTimeout)
	defer cancel()
	if done, err = f.Memory.turns.Lock(bounded, f.keyOf(r)); err != nil {
		return func() {}, context.Cause(ctx)
	}
	return done, nil
}

// recalled returns the wanted commit without a request, if an earlier answer names it and the cache has it.
func (f *fetch) recalled(ctx context.Context, r *remote) (got fetched, found bool, err error) {
	l, found := f.recall(r)
	switch {
	case found && l.err != nil:
		return got, false, l.err
	case !f.want.commit.IsZero(): // another fetch may have brought it meanwhile
		got, found = f.pinned(ctx)
		return got, found, nil
	case !found:
		return got, false, nil
	}
	tip, ref, err := r.resolve(l.references, f.want)
	if err != nil {
		return got, false, err
	}
	got = f.held(ctx, l.references, tip, ref)
	return got, got.store != nil, nil
}

// held returns the commit that a reference leads to. It has no store unless the cache has the commit, and the tag
// if the reference is an annotated one.
func (f *fetch) held(ctx context.Context, adv *packp.AdvRefs, tip plumbing.Hash, ref string) fetched {
	got := fetched{commit: tip, ref: ref}
	if commit, annotated := adv.Peeled[ref]; annotated {
		got.commit, got.tags = commit, slices.DeleteFunc(f.packs.loadTags(commit), func(raw []byte) bool {
			tag, err := parseTag(raw)
			return err != nil || tag.target != commit || plumbing.ComputeHash(plumbing.TagObject, raw) != tip
		})
		if len(got.tags) == 0 {
			return got
		}
	}
	got.store = f.packs.load(ctx, got.commit, f.budget)
	return got
}
