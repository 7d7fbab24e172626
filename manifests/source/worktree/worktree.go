// Package worktree turns a directory with uncommitted files into a commit, in a repository of its
// own. It never writes to the directory.
package worktree

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/storage/filesystem"

	"github.com/refloat-dev/refloat/internal/text"
)

// Tree is the working tree of a Git repository, or a plain directory.
type Tree struct {
	// Root is the absolute path of its top directory.
	Root string
	// Dir is the directory that was opened, relative to Root and with slashes.
	Dir string
	// Missing are the possible manifests that Commit left out.
	Missing []Missing
	// repo is nil for a plain directory.
	repo *git.Repository
}

// Missing is a path that a commit of the tree lacks.
type Missing struct {
	Path string
	// Reason completes a sentence that starts with the path.
	Reason string
}

// Plain returns a directory as a tree of its own, also if it is in a repository that ignores it.
func Plain(dir string) (*Tree, error) {
	t, err := Open(dir)
	if err != nil {
		return nil, err
	}
	return &Tree{Root: filepath.Join(t.Root, t.Dir), Dir: "."}, nil
}

// Open returns the working tree that contains dir. Outside of a repository, dir is the root.
func Open(dir string) (*Tree, error) {
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return nil, fmt.Errorf("%s is not a directory", dir)
	}
	abs, err := filepath.Abs(dir)
	if err == nil {
		abs, err = filepath.EvalSymlinks(abs)
	}
	if err != nil {
		return nil, err
	}
	for root := abs; ; root = filepath.Dir(root) {
		if _, err := os.Lstat(filepath.Join(root, git.GitDirName)); err == nil {
			// If go-git cannot open the repository, its files are still usable.
			repo, _ := OpenRepository(root, cache.DefaultMaxSize)
			below, err := filepath.Rel(root, abs)
			return &Tree{Root: root, Dir: filepath.ToSlash(below), repo: repo}, err
		}
		if root == filepath.Dir(root) {
			return unversioned(abs), nil
		}
	}
}

var syncedPath = regexp.MustCompile(`(?m)^ +path: *(\S+)`)

// unversioned returns the tree of a directory outside of a repository, as in a downloaded archive. It is the root, unless
// flux bootstrap has recorded its path from there.
func unversioned(dir string) *Tree {
	file := filepath.Join(dir, "flux-system", "gotk-sync.yaml")
	if info, err := os.Lstat(file); err == nil && info.Mode().IsRegular() && info.Size() <= maxFile {
		text, _ := os.ReadFile(file) // without it, the directory is the root
		if m := syncedPath.FindSubmatch(text); m != nil {
			below := filepath.Clean(string(m[1]))
			if root, ok := strings.CutSuffix(dir, string(filepath.Separator)+below); ok && root != "" {
				return &Tree{Root: root, Dir: filepath.ToSlash(below)}
			}
		}
	}
	return &Tree{Root: dir, Dir: "."}
}

// streamedFrom is the size from which objects are streamed instead of kept in memory.
const streamedFrom = 1 << 20

// OpenRepository opens a local repository, also a linked worktree or a clone that borrows objects from another one
// (git clone --shared). cached limits the memory for objects.
func OpenRepository(dir string, cached cache.FileSize) (*git.Repository, error) {
	repo, err := git.PlainOpenWithOptions(dir, &git.PlainOpenOptions{EnableDotGitCommonDir: true})
	if err != nil {
		return nil, err
	}
	storage, ok := repo.Storer.(*filesystem.Storage)
	if !ok {
		return repo, nil
	}
	options := filesystem.Options{LargeObjectThreshold: streamedFrom, AlternatesFS: osfs.New("/")} // PlainOpen has neither
	return git.Open(filesystem.NewStorageWithOptions(storage.Filesystem(), cache.NewObjectLRU(cached), options), nil)
}

// IsRepository reports whether the tree has a history that can be read.
func (t *Tree) IsRepository() bool { return t.repo != nil }

// Resolve returns the commit of a revision, such as origin/main or HEAD~1.
func (t *Tree) Resolve(revision string) (string, error) {
	if t.repo == nil {
		return "", fmt.Errorf("%s is not a Git repository", t.Root)
	}
	if text.ContainsAny(revision, "@{", ":") { // go-git drops these parts, so main@{1} would be main
		return "", errors.New("this form of revision is not supported. Use a commit, a branch or a tag")
	}
	commit, err := t.repo.ResolveRevision(plumbing.Revision(revision))
	if err != nil {
		return "", errors.New("revision not found. In a shallow clone, fetch it first")
	}
	return commit.String(), nil
}

// branch returns the branch that is checked out, or main.
func (t *Tree) branch() plumbing.ReferenceName {
	if t.repo != nil {
		if head, err := t.repo.Reference(plumbing.HEAD, false); err == nil && head.Target().IsBranch() {
			return head.Target()
		}
	}
	return plumbing.Main
}

// Addresses returns the addresses of the remotes, without credentials. Those of origin come first.
func (t *Tree) Addresses() (all []string) {
	if t.repo == nil {
		return nil
	}
	remotes, _ := t.repo.Remotes()                        // without them, the repository has no address
	slices.SortFunc(remotes, func(a, b *git.Remote) int { // origin sorts as the empty name
		return strings.Compare(
			strings.TrimPrefix(a.Config().Name, git.DefaultRemoteName),
			strings.TrimPrefix(b.Config().Name, git.DefaultRemoteName),
		)
	})
	for _, remote := range remotes {
		for _, address := range remote.Config().URLs {
			all = append(all, WithoutUser(address))
		}
	}
	return all
}

// WithoutUser removes the place where CI systems put their token.
func WithoutUser(address string) string {
	if u, err := url.Parse(address); err == nil && u.Scheme != "ssh" && u.User != nil {
		u.User = nil
		return u.String()
	}
	return address
}

// SetAddresses records the addresses by which Flux and Argo CD objects refer to a repository that Commit created.
func SetAddresses(repository string, addresses []string) error {
	if len(addresses) == 0 {
		return nil
	}
	repo, err := git.PlainOpen(repository)
	if err != nil {
		return err
	}
	origin := &config.RemoteConfig{Name: git.DefaultRemoteName}
	for _, address := range addresses {
		origin.URLs = append(origin.URLs, WithoutUser(address))
	}
	_, err = repo.CreateRemote(origin)
	return err
}
