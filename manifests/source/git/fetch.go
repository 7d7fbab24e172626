package git

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// maxMirrors limits the mirrors of one fetch.
const maxMirrors = 16

// fetch is the state of one fetch.
type fetch struct {
	Options
	// remotes are tried in order. The repository itself comes first.
	remotes  []*remote
	want     target
	verifier *verifier
	packs    packCache
	// above lists the repositories that contain this one as a submodule, outermost first.
	above []string
	// budget is shared with all submodules.
	budget *budget
}

func newFetch(o Options) (*fetch, error) {
	o.Limits = o.Limits.withDefaults()
	if o.Now == nil {
		o.Now = time.Now
	}
	f := &fetch{Options: o}
	if len(o.Mirrors) > maxMirrors {
		return nil, fmt.Errorf("%d mirrors, more than %d", len(o.Mirrors), maxMirrors)
	}
	for _, m := range append([]Mirror{{URL: o.URL, Auth: o.Auth}}, o.Mirrors...) {
		r, err := parseRemote(m.URL, m.Auth)
		if err != nil {
			return nil, err
		}
		f.remotes = append(f.remotes, r)
	}
	var err error
	if f.want, err = o.want(); err == nil {
		f.verifier, err = newVerifier(o.Verify, f.want, f.main().display)
	}
	if err != nil {
		return nil, fmt.Errorf("repository %s: %w", f.main().display, err)
	}
	f.packs = packCache{dir: o.CacheDir, url: f.main().identity, limits: o.Limits, memory: o.Memory}
	f.budget = &budget{bytes: o.Limits.PackBytes, modules: o.Limits.Submodules}
	return f, nil
}

func (f *fetch) main() *remote { return f.remotes[0] }

// scrub removes the credentials of all remotes from an error.
func (f *fetch) scrub(ctx context.Context, err error) error {
	for _, r := range f.remotes {
		err = r.scrub(ctx, err)
	}
	return err
}

// run finds and verifies the commit and returns the snapshot.
func (f *fetch) run(ctx context.Context) (*Snapshot, error) {
	got, warnings, err := f.find(ctx)
	if err != nil {
		return nil, err
	}
	snap := &Snapshot{
		URL: f.main().display, Ref: got.ref, Commit: got.commit.String(), From: got.from, FetchedAt: got.at, Warnings: warnings,
	}
	snap.Origin, snap.Aliases = f.main().clonedFrom()
	if snap.SignedBy, err = f.verifier.check(got); err != nil {
		return nil, err
	}
	below, err := f.submodules(ctx, got)
	if err != nil {
		return nil, err
	}
	tree, err := newTree(got.store, got.commit, below, f.Limits)
	if err != nil {
		return nil, fmt.Errorf("repository %s, commit %s: %w", f.main().display, got.commit, err)
	}
	snap.FS, snap.CommitTime, snap.Author = tree, tree.time, tree.author
	snap.PackBytes = f.Limits.PackBytes - f.budget.bytes
	snap.Warnings = append(snap.Warnings, tree.warnings...)
	return snap, nil
}

// findRemote returns a pinned commit from the cache, else asks the remotes in order. The warnings
// explain why a mirror was used.
func (f *fetch) findRemote(ctx context.Context) (_ fetched, warnings []string, _ error) {
	if got, ok := f.pinned(ctx); ok {
		return got, nil, nil
	}
	var failures []error
	for i, r := range f.remotes {
		got, err := f.from(ctx, r)
		if err == nil {
			for _, failure := range failures {
				warnings = append(warnings, fmt.Sprintf("%v; mirror %s was used instead", failure, r.display))
			}
			return got, warnings, nil
		}
		failures = append(failures, f.scrub(ctx, err))
		if !tryNext(err) || ctx.Err() != nil {
			if i == 0 {
				return fetched{}, nil, err
			}
			break
		}
	}
	return fetched{}, nil, combined(f.main().display, failures)
}

// pinned returns a commit from the cache if it was requested by its hash.
func (f *fetch) pinned(ctx context.Context) (fetched, bool) {
	if f.want.commit.IsZero() {
		return fetched{}, false
	}
	got := fetched{commit: f.want.commit, ref: f.want.String(), from: f.main().display}
	got.tags = f.packs.loadTags(f.want.commit)
	if f.verifier.needsTag() && !f.want.leads(got.tags) {
		return fetched{}, false
	}
	got.store = f.packs.load(ctx, f.want.commit, f.budget)
	if got.store == nil {
		return fetched{}, false
	}
	if rec, ok := f.packs.commitRecord(f.want.commit); ok {
		got.from, got.at = rec.From, rec.FetchedAt
	}
	return got, true
}

// from reads one remote within its share of the time.
func (f *fetch) from(ctx context.Context, r *remote) (fetched, error) {
	share := f.Limits.Duration / time.Duration(len(f.remotes))
	tooLong := fmt.Errorf("fetching took longer than %s: %w", text.Duration(share), context.DeadlineExceeded)
	ctx, cancel := context.WithTimeoutCause(ctx, share, tooLong)
	defer cancel()
	got, err := f.read(ctx, r)
	if err != nil && context.Cause(ctx) != nil {
		return fetched{}, fmt.Errorf("repository %s: %w", r.display, context.Cause(ctx))
	}
	return got, err
}

func (f *fetch) read(ctx context.Context, r *remote) (fetched, error) {
	done, err := f.turn(ctx, r)
	if err != nil {
		return fetched{}, err
	}
	defer done()
	limits := f.Limits
	limits.PackBytes = f.budget.bytes
	if r.local() {
		got, err := f.fetchLocal(ctx, r, limits)
		if err != nil {
			return fetched{}, err
		}
		return f.keep(got, r)
	}
	got, found, err := f.recalled(ctx, r)
	if err == nil && !found {
		got, err = f.download(ctx, r, limits)
	}
	if err != nil {
		return fetched{}, err
	}
	if got.pack != nil { // the cache checks its own
		if err := got.store.complete(ctx, got.commit, limits); err != nil {
			return fetched{}, fmt.Errorf("repository %s: commit %s is incomplete: %w", r.display, got.commit, err)
		}
	}
	return f.keep(got, r)
}

// keep stores a fetched commit in the cache.
func (f *fetch) keep(got fetched, r *remote) (fetched, error) {
	got.from, got.at = r.display, f.Now().UTC()
	f.budget.bytes -= int64(len(got.pack))
	if got.pack == nil { // it is from the cache, or there is none
		return got, nil
	}
	if err := f.packs.save(got); err != nil {
		return fetched{}, fmt.Errorf("store commit %s in the cache: %w", got.commit, err)
	}
	return got, nil
}

// tryNext reports whether another remote may have the requested commit. Commits are the same
// everywhere. A missing branch or tag is a final answer.
func tryNext(err error) bool {
	var (
		unreachable *manifests.UnreachableError
		missing     *CommitNotFoundError
	)
	return errors.As(err, &unreachable) || errors.As(err, &missing) || errors.Is(err, context.DeadlineExceeded)
}

// combined returns one error for several failed remotes.
func combined(url string, failures []error) error {
	if len(failures) == 1 {
		return failures[0]
	}
	all := &manifests.UnreachableError{URL: url, Why: manifests.NoAnswer}
	texts := make([]string, len(failures))
	var final *scrubbedError
	for i, err := range failures {
		texts[i] = err.Error()
		if one, ok := errors.AsType[*manifests.UnreachableError](err); ok {
			texts[i] = one.URL + ": " + one.Reason
			if !one.Silent() {
				all.Why = one.Why
			}
		} else if kind := kindOf(err); !errors.Is(err, context.DeadlineExceeded) && final == nil {
			final = &scrubbedError{kind: kind}
		}
	}
	all.Reason = strings.Join(texts, "; ")
	if final != nil {
		// Errors that are not about reaching a remote decide what callers do.
		final.message = fmt.Sprintf("repository %s cannot be read from any remote: %s", url, all.Reason)
		return final
	}
	return all
}
