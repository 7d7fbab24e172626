// Package git reads a Git repository at one commit, directly from its objects, and returns it as
// an io/fs tree. It never checks anything out, so a malicious repository cannot write files. It
// decompresses only the requested files.
//
// A fetch is shallow (one commit, no history). With a cache directory, the pack of each fetched
// commit is stored. A run that resumes after a crash then gets exactly the pinned commit, even if
// the remote was rewritten or no longer exists. A branch or a tag is asked for, unless Options.Since
// accepts an earlier answer.
//
// Errors of this package never contain credentials.
package git

import (
	"context"
	"io/fs"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
)

// Snapshot is an immutable file tree.
type Snapshot struct {
	// FS is safe for concurrent use. It implements fs.ReadDirFS, fs.ReadFileFS, fs.StatFS and
	// fs.ReadLinkFS. It follows symbolic links within the tree. A link that leaves the tree is an
	// error that wraps ErrOutsideRepository.
	FS fs.FS
	// URL is the address without credentials, or the directory.
	URL string
	// Origin is the address, without credentials, that a local repository was cloned from; "" if
	// there is none.
	Origin string
	// Aliases are the other addresses in the remotes of a local repository, such as the upstream of a fork.
	Aliases []string
	// Ref is the requested reference: refs/heads/main, refs/tags/v1, commit, HEAD, or "directory"
	// for a plain directory.
	Ref string
	// Commit has 40 hexadecimal digits; "" for a plain directory.
	Commit     string
	CommitTime time.Time
	// Author is the name in the commit. Git does not check it.
	Author string
	// From is the URL, without credentials, of the remote that the commit came from: the repository
	// or a mirror.
	From string
	// FetchedAt is the time when the commit was fetched; zero if unknown.
	FetchedAt time.Time
	// SignedBy contains the verified signatures.
	SignedBy []Signature
	// PackBytes is the memory that the commit uses, compressed, including submodules.
	PackBytes int64
	// Warnings do not stop a run, for example about submodules that are not read or unencrypted
	// credentials.
	Warnings []string

	// reads is set by Recording.
	reads *recorder
}

// Reference returns the full name of Ref, if known. For the HEAD of a directory, it is the branch
// that is checked out.
func (s *Snapshot) Reference() string {
	if name, ok := strings.CutPrefix(s.Ref, "HEAD ("); ok {
		return strings.TrimSuffix(name, ")")
	}
	return s.Ref
}

// Fetch reads one commit of a repository.
//
// Callers can handle these errors: *manifests.UnreachableError, *RefNotFoundError, *CommitNotFoundError,
// *SignatureError, ErrEmptyRepository, ErrLimit, and those of ctx.
func Fetch(ctx context.Context, o Options) (*Snapshot, error) {
	f, err := newFetch(o)
	if err != nil {
		return nil, err
	}
	var snap *Snapshot
	err = recovered(func() (err error) {
		snap, err = f.run(ctx)
		return err
	})
	if err != nil {
		return nil, f.scrub(ctx, err)
	}
	snap.Warnings = append(snap.Warnings, f.clearTextWarnings()...)
	return snap, nil
}

// clearTextWarnings names the remotes that get credentials without TLS.
func (f *fetch) clearTextWarnings() (warnings []string) {
	for _, r := range f.remotes {
		if r.clearText {
			warnings = append(warnings, r.display+": credentials are sent unencrypted over http; use https")
		}
	}
	return warnings
}

// fetched is a commit that was found.
type fetched struct {
	commit plumbing.Hash
	ref    string
	pack   []byte
	store  *store
	// tags are the stored tag objects between the reference and the commit.
	tags [][]byte
	// from is the name of the remote, and at the time when it was read.
	from string
	at   time.Time
}
