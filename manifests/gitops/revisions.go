package gitops

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/source"
)

// otherRevision returns another revision of the repository that is rendered. Commits and tags do
// not move, so they are fetched. Branches are rendered from the pinned commit like everything else.
// Otherwise a run would read several branch tips, and no single commit would describe its result.
// Branches that a hydrator writes are fetched, because their content differs from the rebuilt
// branch.
func (r *argoRenderer) otherRevision(ctx context.Context, q argocd.TreeRequest) (argocd.Tree, error) {
	remotes := r.options.Remotes
	if r.options.Git == nil || remotes == nil || remotes.Own.URL == "" || r.tool.snapshot.Commit == "" {
		if q.Hydrated {
			return argocd.Tree{}, fmt.Errorf("%w: branch %s, which the hydrator writes, was not fetched",
				argocd.ErrUnavailable, shortened(q.Revision))
		}
		return r.standIn(q)
	}
	asked := fixed(q.Revision)
	if q.Hydrated {
		asked = []flux.GitRequest{{Branch: q.Revision}}
	}
	for _, request := range asked {
		request.URL, request.Tags = remotes.Own.URL, tagsOf(q)
		snap, err := r.options.Git.Fetch(ctx, request)
		switch gone := (*source.RefNotFoundError)(nil); {
		case err == nil:
			return r.at(snap), nil
		case errors.As(err, &gone) && q.Hydrated:
			return argocd.Tree{}, fmt.Errorf("%w: branch %s does not exist until the hydrator of Argo CD writes it",
				argocd.ErrUnavailable, shortened(q.Revision))
		case errors.As(err, &gone) && !onlyRange(q.Revision):
			continue
		}
		return argocd.Tree{}, unfetchedTree(request.URL, q.Revision, err)
	}
	return r.standIn(q)
}

// mainBranches are the usual names of a default branch.
var mainBranches = []string{"main", "master", "trunk", "develop"}

// standIn returns the rendered commit in place of another revision. A partial rendering skips the top directory of
// another branch: such a branch holds the rendered manifests of one environment, and is unlike this commit.
func (r *argoRenderer) standIn(q argocd.TreeRequest) (argocd.Tree, error) {
	isMain := slices.Contains(mainBranches, strings.TrimPrefix(q.Revision, "refs/heads/"))
	if r.options.Mode.skips() && q.Top && !isVersion(q.Revision) && !isMain {
		return argocd.Tree{}, fmt.Errorf("%w: revision %s of this repository is %w",
			argocd.ErrUnavailable, shortened(q.Revision), manifests.OtherBranch)
	}
	r.warn(r.revisionWarning(q.Revision))
	return r.here(), nil
}

// at returns another commit of the repository.
func (r *argoRenderer) at(snap *source.Snapshot) argocd.Tree {
	here := r.here()
	if here.UsesCommit(); snap.Commit == here.Commit {
		return here
	}
	return argocd.Tree{FS: snap.FS, URL: here.URL, Commit: snap.Commit}
}

// fixed returns the ways to read a revision as a commit or a tag; none if it can only be a branch.
func fixed(revision string) []flux.GitRequest {
	switch {
	case fullCommit.MatchString(revision):
		return []flux.GitRequest{{Commit: revision}}
	case strings.HasPrefix(revision, "refs/tags/"):
		return []flux.GitRequest{{Name: revision}}
	case strings.HasPrefix(revision, "refs/"):
		return nil
	case isRange(revision):
		return []flux.GitRequest{{SemVer: revision}, {Tag: revision}}
	}
	return []flux.GitRequest{{Tag: revision}}
}

func tagsOf(q argocd.TreeRequest) source.Tags { return source.Tags{Prefix: q.TagPrefix, Short: true} }

func isVersion(revision string) bool {
	_, err := semver.NewVersion(revision)
	return err == nil
}

// isRange reports whether Argo CD looks for the newest tag that fits. A single version is a name.
func isRange(revision string) bool {
	_, err := semver.NewConstraint(revision)
	return err == nil && !isVersion(revision)
}

// onlyRange reports whether the revision is a range that, unlike 1.x, cannot be the name of a branch.
func onlyRange(revision string) bool {
	return isRange(revision) && strings.ContainsAny(revision, "*^~ <>=|")
}
