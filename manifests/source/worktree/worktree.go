// Package worktree turns a directory with uncommitted files into a commit, in a repository of its
// own. It never writes to the directory.
package worktree

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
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
			repo, _ := git.PlainOpenWithOptions(root, &git.PlainOpenOptions{EnableDotGitCommonDir: true})
			below, err := filepath.Rel(root, abs)
			return &Tree{Root: root, Dir: filepath.ToSlash(below), repo: repo}, err
		}
		if root == filepath.Dir(root) {
			return &Tree{Root: abs, Dir: "."}, nil
		}
	}
}

// IsRepository reports whether the tree has a history that can be read.
func (t *Tree) IsRepository() bool { return t.repo != nil }

// Resolve returns the commit of a revision, such as origin/main or HEAD~1.
func (t *Tree) Resolve(revision string) (string, error) {
	if t.repo == nil {
		return "", fmt.Errorf("%s is not a Git repository", t.Root)
	}
	if strings.Contains(revision, "@{") || strings.Contains(revision, ":") { // go-git drops these parts, so main@{1} would be main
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

// origin returns the remote by which Flux and Argo CD objects refer to the repository, or nil.
func (t *Tree) origin() *config.RemoteConfig {
	if t.repo == nil {
		return nil
	}
	remote, err := t.repo.Remote(git.DefaultRemoteName)
	if err != nil || len(remote.Config().URLs) == 0 {
		return nil
	}
	address := remote.Config().URLs[0]
	if u, err := url.Parse(address); err == nil && u.Scheme != "ssh" && u.User != nil {
		u.User = nil // CI systems put their token here
		address = u.String()
	}
	return &config.RemoteConfig{Name: git.DefaultRemoteName, URLs: []string{address}}
}
