package worktree

import (
	"slices"
	"time"

	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
)

// Push adds a commit to a repository that Commit has created, and returns its hash. The commit sets the
// content of one file at the top.
func Push(repository, name, content string, now time.Time) (string, error) {
	repo, err := git.PlainOpen(repository)
	if err != nil {
		return "", err
	}
	head, err := repo.Head()
	if err != nil {
		return "", err
	}
	parent, err := repo.CommitObject(head.Hash())
	if err != nil {
		return "", err
	}
	before, err := parent.Tree()
	if err != nil {
		return "", err
	}
	w := &writer{put: repo.Storer.SetEncodedObject}
	change := object.Commit{Message: "Change " + name + "\n", ParentHashes: []plumbing.Hash{parent.Hash}}
	commit, err := w.commit(before.Entries, map[string]string{name: content}, change, now)
	if err != nil {
		return "", err
	}
	return commit.String(), repo.Storer.SetReference(plumbing.NewHashReference(head.Name(), commit))
}

// commit completes and stores a commit whose tree has the entries and the extra files.
func (w *writer) commit(entries []object.TreeEntry, extra map[string]string, c object.Commit, now time.Time) (_ plumbing.Hash, err error) {
	for name, content := range extra {
		entries = slices.DeleteFunc(entries, func(e object.TreeEntry) bool { return e.Name == name })
		hash, err := w.blob([]byte(content))
		if err != nil {
			return plumbing.ZeroHash, err
		}
		entries = append(entries, object.TreeEntry{Name: name, Mode: filemode.Regular, Hash: hash})
	}
	if c.TreeHash, err = w.tree(entries); err != nil {
		return plumbing.ZeroHash, err
	}
	c.Author = object.Signature{Name: "Refloat", When: now}
	c.Committer = c.Author
	return w.store(&c)
}
