package try

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/try/entry"
)

// ClusterFile has the manifests of the temporary cluster in the copy of the working tree. Without an
// extension, no tool takes it for a workload.
const ClusterFile = ".refloat-cluster"

// commitTree commits the working tree and ClusterFile to a new repository in a directory, and reads it.
func commitTree(ctx context.Context, tree *worktree.Tree, repository string) (*git.Snapshot, error) {
	if err := tree.Commit(ctx, repository, map[string]string{ClusterFile: sandbox.ClusterTemplate}, time.Now()); err != nil {
		return nil, fmt.Errorf("read the working tree: %w", err)
	}
	snapshot, err := git.Fetch(ctx, git.Options{URL: repository})
	if err != nil {
		return nil, err
	}
	// Messages must not name a directory or a commit that the user has never seen.
	head, _ := tree.Resolve("HEAD") // "" if no commit is checked out
	snapshot.URL, snapshot.Commit = tree.Root, head
	return snapshot, nil
}

// Push adds a commit to the copy of the working tree, and returns its hash. If it is broken, ClusterFile does not
// render; otherwise that file is as it was at first.
func (t *Trial) Push(broken bool) (string, error) {
	content := sandbox.ClusterTemplate
	if broken {
		content = "kind: [Cluster\n"
	}
	return worktree.Push(t.repository(), ClusterFile, content, time.Now())
}

// baseCommit returns a commit, branch or tag, as if it were on the branch of the working tree; nil if ref is empty.
func baseCommit(ctx context.Context, tree *worktree.Tree, ref string, current *git.Snapshot) (*git.Snapshot, error) {
	if ref == "" {
		return nil, nil
	}
	commit, err := tree.Resolve(ref)
	if err != nil {
		return nil, err
	}
	base, err := git.Fetch(ctx, git.Options{URL: tree.Root, Commit: commit})
	if err == nil {
		base.Ref, base.Origin, base.Aliases = current.Ref, current.Origin, current.Aliases
	}
	return base, err
}

// notCopied returns the gaps for parts of the working tree that may belong to a cluster and were not
// copied. If the user gave the paths, those outside of them count only as a possible cause of errors.
func notCopied(tree *worktree.Tree, given bool, paths []string, found *lint.Report) (gaps []string) {
	for _, m := range tree.Missing {
		near := func(p string) bool { return entry.Within(m.Path, p) }
		if !given || slices.ContainsFunc(paths, near) || found.Worst(lint.Error) {
			gaps = append(gaps, m.Path+" "+m.Reason)
		}
	}
	return gaps
}
