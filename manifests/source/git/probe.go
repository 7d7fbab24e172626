package git

import (
	"context"
	"fmt"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"

	"github.com/refloat-dev/refloat/internal/text"
)

// Probed is the result for one remote.
type Probed struct {
	// URL is the address without credentials.
	URL string
	// Tip is the object that the reference points to: a commit or an annotated tag. It is empty if
	// a commit was requested by its hash.
	Tip string
	// Err is the reason why the remote could not be read, without credentials.
	Err error
}

// Probe asks the repository and each mirror where the wanted reference points. It downloads and
// writes nothing. Each remote gets the time in each. An error means that the options are invalid.
func Probe(ctx context.Context, o Options, each time.Duration) ([]Probed, error) {
	f, err := newFetch(o)
	if err != nil {
		return nil, err
	}
	answers := make([]Probed, 0, len(f.remotes))
	for _, r := range f.remotes {
		answers = append(answers, f.probe(ctx, r, each))
	}
	return answers, nil
}

func (f *fetch) probe(ctx context.Context, r *remote, each time.Duration) Probed {
	ctx, cancel := context.WithTimeoutCause(ctx, each, fmt.Errorf("no answer within %s: %w", text.Duration(each), context.DeadlineExceeded))
	defer cancel()
	answer := Probed{URL: r.display}
	err := recovered(func() error {
		tip, err := f.tip(ctx, r)
		if err == nil && !tip.IsZero() {
			answer.Tip = tip.String()
		}
		return err
	})
	if err != nil {
		answer.Err = f.scrub(ctx, err)
	}
	return answer
}

// tip returns the object that the wanted reference points to at a remote; zero for a commit that is
// pinned by its hash.
func (f *fetch) tip(ctx context.Context, r *remote) (plumbing.Hash, error) {
	pinned := !f.want.commit.IsZero() && !f.want.byTag
	if r.local() {
		repo, err := r.openLocal()
		if err != nil || pinned {
			return plumbing.ZeroHash, err
		}
		tip, _, err := r.resolveLocal(repo, storeOf(repo), f.want)
		return tip, err
	}
	adv, err := f.references(ctx, r)
	if err != nil || pinned {
		return plumbing.ZeroHash, err
	}
	tip, _, err := r.resolve(adv, f.want)
	return tip, err
}

// references asks a remote for its references, unless the fetch accepts an earlier answer.
func (f *fetch) references(ctx context.Context, r *remote) (*packp.AdvRefs, error) {
	if l, found := f.recall(r); found { // without waiting for a download of another fetch
		return l.references, l.err
	}
	if !f.Since.IsZero() {
		done, err := f.turn(ctx, r)
		if err != nil {
			return nil, err
		}
		defer done()
		if l, found := f.recall(r); found {
			return l.references, l.err
		}
	}
	c, err := f.ask(ctx, r, f.Limits)
	if err != nil {
		return nil, err
	}
	c.close()
	return c.references, nil
}
