package gitops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/versions"
)

// otherRevision returns another revision of the repository that is rendered. Commits and tags do
// not move, so they are fetched. Branches are rendered from the pinned commit like everything else.
// Otherwise a run would read several branch tips, and no single commit would describe its result.
// Branches that a hydrator writes are fetched, because their content differs from the rebuilt
// branch. With Options.Assume, so are those that the pinned commit cannot stand for.
func (r *argoRenderer) otherRevision(ctx context.Context, q argocd.TreeRequest) (argocd.Tree, error) {
	own := r.options.Sources.Own.URL
	if r.options.sources == nil || own == "" || r.tool.snapshot.Commit == "" {
		if q.Hydrated {
			return argocd.Tree{}, fmt.Errorf("%w: branch %s, which the hydrator writes, was not fetched",
				argocd.ErrUnavailable, shortened(q.Revision))
		}
		return r.standIn(q)
	}
	asked := fixed(q.Revision)
	if q.Hydrated {
		asked = nil
	}
	if q.Hydrated || r.options.Assume && r.unlike(q) {
		asked = append(asked, source.GitRequest{Branch: q.Revision})
		if r.options.Assume { // a clone has the branches that were never checked out only under this name
			asked = append(asked, source.GitRequest{Name: "refs/remotes/origin/" + q.Revision})
		}
	}
	for _, request := range asked {
		request.URL, request.Tags = own, tagsOf(q)
		snap, err := r.options.sources.Git(ctx, request)
		switch gone := (*git.RefNotFoundError)(nil); {
		case err == nil:
			return r.at(snap), nil
		case errors.As(err, &gone) && !source.OnlyRange(q.Revision):
			continue
		}
		return argocd.Tree{}, unfetchedTree(request.URL, q.Revision, err)
	}
	if q.Hydrated {
		return argocd.Tree{}, fmt.Errorf("%w: branch %s does not exist until the hydrator of Argo CD writes it",
			argocd.ErrUnavailable, shortened(q.Revision))
	}
	return r.standIn(q)
}

// unlike reports whether the rendered commit cannot stand for another branch. The top directory of such a branch holds the
// rendered manifests of one environment. With Options.Assume, the branch may also have a directory that the commit lacks.
func (r *argoRenderer) unlike(q argocd.TreeRequest) bool {
	_, absent := fs.Stat(r.tool.snapshot.FS, cmp.Or(q.Dir, "."))
	differs := q.Dir == "." && !source.IsVersion(q.Revision) || absent != nil && r.options.Assume
	return differs && !source.IsMainBranch(q.Revision)
}

// standIn returns the rendered commit in place of another revision. A partial rendering skips one that is unlike it.
func (r *argoRenderer) standIn(q argocd.TreeRequest) (argocd.Tree, error) {
	if r.options.Mode.skips() && r.unlike(q) {
		return argocd.Tree{}, fmt.Errorf("%w: revision %s of this repository is %w",
			argocd.ErrUnavailable, shortened(q.Revision), manifests.OtherBranch)
	}
	r.warn(r.revisionWarning(q.Revision))
	return r.here(), nil
}

// at returns another commit of the repository.
func (r *argoRenderer) at(snap *git.Snapshot) argocd.Tree {
	here := r.here()
	if here.UsesCommit(); snap.Commit == here.Commit {
		return here
	}
	return argocd.Tree{FS: snap.FS, URL: here.URL, Commit: snap.Commit}
}

// fixed returns the ways to read a revision as a commit or a tag; none if it can only be a branch.
func fixed(revision string) []source.GitRequest {
	switch {
	case source.FullCommit.MatchString(revision):
		return []source.GitRequest{{Commit: revision}}
	case strings.HasPrefix(revision, "refs/tags/"):
		return []source.GitRequest{{Name: revision}}
	case strings.HasPrefix(revision, "refs/"):
		return nil
	case source.IsRange(revision):
		return []source.GitRequest{{SemVer: revision}, {Tag: revision}}
	}
	return []source.GitRequest{{Tag: revision}}
}

func tagsOf(q argocd.TreeRequest) versions.Spelling {
	return versions.Spelling{Prefix: q.TagPrefix, Short: true}
}
