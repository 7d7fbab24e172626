package git

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"
)

const (
	// LogDepth is how many generations of commits Log asks a server for.
	LogDepth = 500
	// mostWalked limits the commits that one walk reads.
	mostWalked = 10000
)

// LogEntry is a commit in a log. Its subject and author are not checked, and may contain control characters.
type LogEntry struct {
	Commit  string    `json:"commit"`
	Time    time.Time `json:"time"`
	Subject string    `json:"subject"`
	Author  string    `json:"author"`
	// Signature says whether the commit is signed with an allowed key.
	Signature string `json:"signature"`
}

// Log returns the commits that o.Commit adds to base, the newest first. contains is false if base is
// not among its ancestors, or too far back; added can then also have commits of base. Log uses no
// cache. A wrong signature is no error.
func Log(ctx context.Context, o Options, base string) (added []LogEntry, contains bool, err error) {
	keys, err := newVerifier(o.Verify, target{}, "")
	if err != nil {
		return nil, false, err
	}
	o.Verify = nil
	f, err := newFetch(o)
	if err != nil {
		return nil, false, err
	}
	var failures []error
	for _, r := range f.remotes {
		err := recovered(func() error {
			ctx, cancel := context.WithTimeout(ctx, f.Limits.Duration/time.Duration(len(f.remotes)))
			defer cancel()
			st, err := r.history(ctx, f.want, f.Limits)
			if err == nil {
				added, contains, err = st.log(ctx, f.want.commit, plumbing.NewHash(base))
			}
			for i := range added {
				added[i].Signature = st.signatureOf(plumbing.NewHash(added[i].Commit), keys)
			}
			return err
		})
		if err == nil {
			return added, contains, nil
		}
		failures = append(failures, f.scrub(ctx, err))
	}
	return nil, false, combined(f.main().display, failures)
}

// history returns a store with the wanted commit and its ancestors.
func (r *remote) history(ctx context.Context, want target, limits Limits) (*store, error) {
	if r.local() {
		got, err := r.readLocal(want)
		return got.store, err
	}
	c, err := r.open(ctx, limits)
	if err != nil {
		return nil, err
	}
	defer c.close()
	adv := c.references
	wants, depth := tips(adv), 0
	if offers(adv, want.commit) && adv.Capabilities.Supports(capability.Shallow) {
		wants, depth = []plumbing.Hash{want.commit}, LogDepth
	}
	pack, err := c.receive(ctx, wants, depth)
	if err != nil {
		return nil, r.interrupted(err, fmt.Sprintf("read the history of commit %s", want.commit))
	}
	return openPack(ctx, pack, limits)
}

func (s *store) log(ctx context.Context, tip, base plumbing.Hash) (added []LogEntry, contains bool, err error) {
	if tip, _, err = s.peel(tip); err != nil {
		return nil, false, err
	}
	old := map[plumbing.Hash]bool{}
	before, _, err := s.walk(ctx, base, nil)
	if err != nil {
		return nil, false, err
	}
	for _, e := range before {
		old[plumbing.NewHash(e.Commit)] = true
	}
	added, reached, err := s.walk(ctx, tip, old)
	if err != nil {
		return nil, false, err
	}
	slices.SortStableFunc(added, func(a, b LogEntry) int { return b.Time.Compare(a.Time) })
	return added, reached[base], nil
}

// walk reads a commit and its ancestors, up to the commits in stop and the end of a shallow history.
// reached also has the commits at which it stopped.
func (s *store) walk(
	ctx context.Context,
	from plumbing.Hash,
	stop map[plumbing.Hash]bool,
) (read []LogEntry, reached map[plumbing.Hash]bool, err error) {
	reached = map[plumbing.Hash]bool{}
	for queue := []plumbing.Hash{from}; len(queue) > 0 && len(read) < mostWalked; queue = queue[1:] {
		if ctx.Err() != nil {
			return nil, nil, context.Cause(ctx)
		}
		hash := queue[0]
		if reached[hash] {
			continue
		}
		if reached[hash] = true; stop[hash] {
			continue
		}
		c, err := s.commit(hash)
		if errors.Is(err, plumbing.ErrObjectNotFound) {
			continue
		}
		if err != nil {
			return nil, nil, err
		}
		subject, _, _ := strings.Cut(c.Message, "\n")
		read = append(read, LogEntry{
			Commit:  hash.String(),
			Time:    c.Committer.When.UTC(),
			Subject: fmt.Sprintf("%.200s", subject),
			Author:  fmt.Sprintf("%.100s <%.100s>", c.Author.Name, c.Author.Email),
		})
		queue = append(queue, c.ParentHashes...)
	}
	return read, reached, nil
}

// signatureOf describes the signature of a commit. keys is nil if none are allowed.
func (s *store) signatureOf(hash plumbing.Hash, keys *verifier) string {
	raw, err := s.read(plumbing.CommitObject, hash, metadataBytes)
	var signature []byte
	if err == nil {
		_, signature, err = splitCommit(raw)
	}
	switch {
	case err != nil:
		return "its signature cannot be read"
	case len(signature) == 0:
		return "not signed"
	case keys == nil:
		return "signed; not checked, because the plan has no keys"
	}
	verified, err := keys.commit(raw, hash)
	if err != nil {
		return "NOT signed with an allowed key"
	}
	return verified.String()
}
