package gitops

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/releases"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/jsonnet"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/tree"
	"github.com/refloat-dev/refloat/manifests/source/versions"
)

// argoRenderer renders Applications, one at a time.
type argoRenderer struct {
	tool    *argoTool
	options Options
	inner   render.Options

	credentials []credential
	trust       trust
	charts      *Charts
	// unit is the unit that is being rendered. warnings are about it.
	unit     string
	warnings []string
	redact   []string // decrypted values
}

func newArgoRenderer(t *argoTool, o Options, inner render.Options, charts *Charts) *argoRenderer {
	inner.GeneratedNames, inner.ForArgoCD = true, true
	// Argo CD has no decryption keys. A plugin decrypts files with the keys from the
	// bootstrap Secrets.
	inner.Decrypt = o.Decrypt
	return &argoRenderer{tool: t, options: o, inner: inner, charts: charts}
}

func (r *argoRenderer) begin(unit string) { r.unit, r.warnings, r.redact = unit, nil, nil }

func (r *argoRenderer) warn(message string) { r.warnings = append(r.warnings, message) }

// Tree implements argocd.Renderer.
func (r *argoRenderer) Tree(ctx context.Context, q argocd.TreeRequest) (argocd.Tree, error) {
	if source.IsVersion(q.Revision) {
		q.Revision, q.TagPrefix = q.TagPrefix+q.Revision, ""
	}
	if r.own(q.RepoURL) {
		if r.sameRevision(q.Revision) {
			return r.here(), nil
		}
		return r.otherRevision(ctx, q)
	}
	shown := redact.URL(q.RepoURL)
	switch {
	case strings.HasPrefix(q.RepoURL, "oci://"):
		return argocd.Tree{}, fmt.Errorf("%w: manifests in an OCI registry (%s) are %w", argocd.ErrUnavailable, shown, manifests.Unsupported)
	case r.options.sources == nil:
		return argocd.Tree{}, fmt.Errorf("%w: %s is another repository, which is %w", argocd.ErrUnavailable, shown, manifests.Offline)
	}
	return r.fetch(ctx, q.RepoURL, q.Revision, tagsOf(q))
}

// here returns the repository at the rendered commit.
func (r *argoRenderer) here() argocd.Tree {
	s := r.tool.snapshot
	return argocd.Tree{FS: s.FS, URL: s.URL, Commit: s.Commit, UsesCommit: s.UsesCommit}
}

// fetch reads another repository and resolves the revision there.
func (r *argoRenderer) fetch(ctx context.Context, repoURL, revision string, tags versions.Spelling) (argocd.Tree, error) {
	snap, err := r.options.sources.Git(ctx, source.GitRequest{
		URL:         repoURL,
		Revision:    revision,
		Tags:        tags,
		Credentials: r.trust.gitCredentials(repoURL, r.credentialFor(repoURL)),
	})
	if err != nil {
		return argocd.Tree{}, unfetchedTree(repoURL, revision, err)
	}
	return argocd.Tree{FS: snap.FS, URL: redact.URL(repoURL), Commit: snap.Commit}, nil
}

// unfetchedTree converts the error of a fetch for package argocd.
func unfetchedTree(url, revision string, err error) error {
	if skipped := (*skippedError)(nil); errors.As(err, &skipped) {
		return fmt.Errorf("%w: %s %w", argocd.ErrUnavailable, redact.URL(url), skipped.Err)
	}
	return fmt.Errorf("%s at %q cannot be fetched: %w", redact.URL(url), shortened(revision), err)
}

// target converts a tree for package render.
func (r *argoRenderer) target(t argocd.Tree, dir string) render.Target {
	where := "this repository"
	if r.prefix(t) != "" {
		where = t.URL
	}
	return render.Target{Files: t.FS, Where: where, Dir: dir, Unit: r.unit}
}

// prefix returns the prefix for file names from other repositories or commits.
func (r *argoRenderer) prefix(t argocd.Tree) string {
	if here := r.tool.snapshot; t.URL == here.URL && t.Commit == here.Commit {
		return ""
	}
	return fmt.Sprintf("%s@%.12s:", t.URL, t.Commit)
}

func (r *argoRenderer) rendered(t argocd.Tree, result *render.Result) *render.Result {
	prefix := r.prefix(t)
	for i := range result.Objects {
		result.Objects[i].Origin.File = prefix + result.Objects[i].Origin.File
	}
	return result
}

// Files implements argocd.Renderer.
func (r *argoRenderer) Files(ctx context.Context, q argocd.FilesRequest) (*render.Result, error) {
	target := r.target(q.Tree, ".")
	if len(q.Programs) > 0 {
		evaluated, err := jsonnet.Evaluate(ctx, q.Tree.FS, q.Programs, q.Jsonnet)
		if err != nil {
			return nil, err
		}
		target.Files = tree.Over(q.Tree.FS, evaluated)
	}
	result, err := render.Files(ctx, target, q.Files, r.inner)
	if err != nil {
		return nil, err
	}
	return r.rendered(q.Tree, result), nil
}

// Kustomize implements argocd.Renderer.
func (r *argoRenderer) Kustomize(ctx context.Context, q argocd.KustomizeRequest) (*render.Result, error) {
	target, inner := r.target(q.Tree, q.Path), r.inner
	target.Files = tree.Over(q.Tree.FS, q.Overlay)
	if release := r.tool.settings.Release; releases.ArgoHasNewKustomize(release) {
		inner.Kustomize = render.NewerKustomize
	} else if !release.Has(releases.ArgoChartNamespaces) {
		inner.Kustomize = render.OlderKustomize
	}
	if q.EnableHelm {
		inner.Inflate = func(ctx context.Context, c render.HelmChart) ([]manifests.Object, []manifests.Problem, error) {
			return r.inflate(ctx, q, c)
		}
	}
	result, err := render.Kustomization(ctx, target, render.Changes{}, inner)
	switch {
	case errors.As(err, new(*skippedError)), errors.Is(err, render.ErrProgram) && q.EnableHelm:
		return nil, fmt.Errorf("%w: %w", argocd.ErrUnavailable, err)
	case errors.Is(err, render.ErrProgram):
		return nil, fmt.Errorf("%w: %w (to render charts, add --enable-helm to kustomize.buildOptions of argocd-cm)",
			argocd.ErrUnavailable, err)
	case err != nil:
		return nil, err
	}
	return r.rendered(q.Tree, result), nil
}
