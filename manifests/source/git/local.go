package git

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/plumbing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
)

// Directory reads a local directory. If it contains a Git repository, Directory reads its HEAD
// commit, because other users of the repository see the same, and warns if the working tree differs.
// A plain directory is read as it is. Symbolic links cannot leave it.
func Directory(path string) (*Snapshot, error) {
	r := &remote{}
	if err := r.setPath(path); err != nil {
		return nil, err
	}
	dir := r.endpoint.Path
	info, err := os.Stat(dir)
	if err != nil {
		return nil, fmt.Errorf("read directory %s: %w", dir, errors.Unwrap(err))
	}
	if !info.IsDir() {
		return nil, fmt.Errorf("%s is not a directory: use the root of the repository, and the file as a path", dir)
	}
	if isRepository(dir) {
		snap, err := Fetch(context.Background(), Options{URL: dir})
		if err != nil {
			return nil, err
		}
		if modified(dir) {
			snap.Warnings = append(snap.Warnings, fmt.Sprintf(
				"%s: using commit %.12s; uncommitted changes are ignored", dir, snap.Commit))
		}
		return snap, nil
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, fmt.Errorf("read directory %s: %w", dir, err)
	}
	return &Snapshot{FS: root.FS(), URL: dir, From: dir, Ref: "directory"}, nil
}

// modified reports whether a repository has a working tree that may differ from its HEAD commit.
func modified(dir string) bool {
	if _, err := os.Lstat(filepath.Join(dir, git.GitDirName)); err != nil {
		return false
	}
	tree, err := worktree.Open(dir)
	return err != nil || !tree.Clean(context.Background())
}

// isRepository reports whether a directory is a worktree (.git is a directory, or a file that
// points to one) or a bare repository.
func isRepository(dir string) bool {
	if _, err := os.Lstat(filepath.Join(dir, ".git")); err == nil {
		return true
	}
	for _, name := range []string{"HEAD", "objects", "refs"} {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil {
			return false
		}
	}
	return true
}

// readLocal reads a commit from a local repository. The result has no pack.
func (r *remote) readLocal(want target) (fetched, error) {
	repo, err := r.openLocal()
	if err != nil {
		return fetched{}, err
	}
	st := storeOf(repo)
	tip, ref, err := r.resolveLocal(repo, st, want)
	if err != nil {
		return fetched{}, err
	}
	commit, tags, err := st.peel(tip)
	if err != nil {
		if want.commit == tip && errors.Is(err, plumbing.ErrObjectNotFound) {
			return fetched{}, &CommitNotFoundError{URL: r.display, Commit: tip.String()}
		}
		return fetched{}, fmt.Errorf("repository %s, %s: %w", r.display, want, err)
	}
	if !want.commit.IsZero() && commit != want.commit {
		return fetched{}, movedTag(r.display, ref, commit, want.commit)
	}
	return fetched{commit: commit, ref: ref, store: st, tags: tags}, nil
}

// fetchLocal is readLocal for a fetch. With a cache it packs the objects, so that the commit stays available when the
// repository changes.
func (f *fetch) fetchLocal(ctx context.Context, r *remote, limits Limits) (fetched, error) {
	got, err := r.readLocal(f.want)
	if err != nil || f.CacheDir == "" {
		return got, err
	}
	if len(got.tags) == 0 { // tags are saved only with a new pack
		if cached := f.packs.load(ctx, got.commit, f.budget); cached != nil {
			got.store = cached
			return got, nil
		}
	}
	return r.packedAlone(ctx, got.store, got, limits)
}

// packedAlone gives a commit a pack and a store that contain only its own objects.
func (r *remote) packedAlone(ctx context.Context, from *store, got fetched, limits Limits) (_ fetched, err error) {
	got.pack, err = from.extract(ctx, got.commit, limits)
	if err == nil {
		got.store, err = openPack(ctx, got.pack, limits)
	}
	if err != nil {
		return fetched{}, fmt.Errorf("repository %s, commit %s: %w", r.display, got.commit, err)
	}
	return got, nil
}

// storeOf returns the objects of a local repository. go-git 5.19 does not find the size of an object that a repository
// borrows from another, although it finds the object (findings/go-git-size-ignores-alternates.sh).
func storeOf(repo *git.Repository) *store {
	object := func(h plumbing.Hash) (plumbing.EncodedObject, error) {
		return repo.Storer.EncodedObject(plumbing.AnyObject, h)
	}
	return &store{object: object, size: func(h plumbing.Hash) (int64, error) {
		size, err := repo.Storer.EncodedObjectSize(h)
		if !errors.Is(err, plumbing.ErrObjectNotFound) {
			return size, err
		}
		borrowed, err := object(h)
		if err != nil {
			return 0, err
		}
		return borrowed.Size(), nil
	}}
}

func (r *remote) openLocal() (*git.Repository, error) {
	absent := func(reason string) error {
		return &manifests.UnreachableError{URL: r.display, Reason: reason, Why: manifests.Absent}
	}
	switch info, err := os.Stat(r.endpoint.Path); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, absent("the path does not exist")
	case err != nil:
		return nil, absent("cannot be opened")
	case !info.IsDir():
		return nil, absent("the path is not a directory")
	}
	repo, err := worktree.OpenRepository(r.endpoint.Path, deltaCacheBytes)
	if errors.Is(err, git.ErrRepositoryNotExists) {
		return nil, absent("the directory is not a Git repository")
	}
	if err != nil {
		return nil, absent(err.Error())
	}
	return repo, nil
}

// clonedFrom returns the valid addresses in the remotes of a local repository: the first of "origin", and the others.
func (r *remote) clonedFrom() (origin string, others []string) {
	if !r.local() {
		return "", nil
	}
	repo, err := r.openLocal()
	if err != nil {
		return "", nil
	}
	remotes, _ := repo.Remotes() // without them, the repository has no address
	for _, named := range remotes {
		for i, address := range named.Config().URLs {
			if parsed, err := parseRemote(address, Auth{}); err == nil && i == 0 && named.Config().Name == git.DefaultRemoteName {
				origin = parsed.display
			} else if err == nil {
				others = append(others, parsed.display)
			}
		}
	}
	slices.Sort(others)
	return origin, others
}

func (r *remote) resolveLocal(repo *git.Repository, st *store, want target) (plumbing.Hash, string, error) {
	if !want.commit.IsZero() && !want.byTag {
		return want.commit, want.String(), nil
	}
	if want.ref == "" && want.semver == nil {
		return r.localHead(repo)
	}
	name := want.ref
	names, listErr := r.localNames(repo)
	if want.semver != nil && listErr == nil && len(names) > 0 {
		best, err := newest(want.semver, r.display, names, func(name string) bool {
			return want.commit.IsZero() || leadsTo(repo, st, name, want.commit)
		})
		if err != nil {
			return plumbing.ZeroHash, "", err
		}
		name = plumbing.ReferenceName(best)
	}
	if name != "" {
		if ref, err := repo.Reference(name, true); err == nil {
			return ref.Hash(), name.String(), nil
		}
	}
	switch {
	case listErr != nil:
		return plumbing.ZeroHash, "", fmt.Errorf("repository %s: read its references: %w", r.display, listErr)
	case len(names) == 0:
		return plumbing.ZeroHash, "", fmt.Errorf("repository %s: %w", r.display, ErrEmptyRepository)
	}
	return plumbing.ZeroHash, "", refNotFound(r.display, name, names)
}

func (r *remote) localHead(repo *git.Repository) (plumbing.Hash, string, error) {
	head, err := repo.Head()
	if err == nil {
		return head.Hash(), "HEAD (" + head.Name().String() + ")", nil
	}
	if names, err := r.localNames(repo); err == nil && len(names) == 0 {
		return plumbing.ZeroHash, "", fmt.Errorf("repository %s: %w", r.display, ErrEmptyRepository)
	}
	return plumbing.ZeroHash, "", fmt.Errorf("repository %s has no default branch: set a branch", r.display)
}

// leadsTo reports whether a reference points to a commit, also through tags.
func leadsTo(repo *git.Repository, st *store, name string, commit plumbing.Hash) bool {
	ref, err := repo.Reference(plumbing.ReferenceName(name), true)
	if err != nil {
		return false
	}
	peeled, _, err := st.peel(ref.Hash())
	return err == nil && peeled == commit
}

// localNames lists branches and tags.
func (r *remote) localNames(repo *git.Repository) ([]string, error) {
	refs, err := repo.References()
	if err != nil {
		return nil, err
	}
	var names []string
	err = refs.ForEach(func(ref *plumbing.Reference) error {
		if ref.Type() == plumbing.HashReference && ref.Name() != plumbing.HEAD {
			names = append(names, ref.Name().String())
		}
		return nil
	})
	return names, err
}
