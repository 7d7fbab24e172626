package engine

import (
	"path/filepath"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Access is the content of the Secrets that a plan's source refers to.
type Access struct {
	// Auth is for the repository. Mirrors has one entry for each mirror, in the plan's order.
	Auth    git.Auth
	Mirrors []git.Auth
	// Verify has the keys and the mode for signature checks; nil when signatures are not checked.
	Verify *git.Verify
}

// fetchOptions shares what the engine has fetched for other requests.
func (e *engine) fetchOptions(request RenderRequest) git.Options {
	o := fetchOptions(request, e.CacheDir, e.Clock.Now)
	o.Memory, o.Since = e.git, request.Since
	return o
}

// fetchOptions returns the options to fetch a request's source. Each namespace has its own cache,
// so that it cannot read what only another one has credentials for.
func fetchOptions(request RenderRequest, cacheDir string, now func() time.Time) git.Options {
	o := SourceOptions(request.Source, request.Access)
	o.Now = now
	if cacheDir != "" {
		o.CacheDir = filepath.Join(cacheDir, request.Namespace)
	}
	if request.Commit != "" {
		// The reference stays: a tag's signature is checked again for the pinned commit.
		o.Commit = request.Commit
	}
	return o
}

func originOf(s *git.Snapshot) report.Origin {
	origin := report.Origin{From: bounded(s.From, 4096), Ref: bounded(s.Ref, 512)}
	if !s.FetchedAt.IsZero() {
		origin.FetchedAt = new(s.FetchedAt.UTC())
	}
	for _, signature := range s.SignedBy {
		origin.SignedBy = append(origin.SignedBy, bounded(signature.String(), 1024))
	}
	return origin
}

func bounded(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit], "")
}

// SourceOptions returns the options that fetch the commit of a plan's source.
func SourceOptions(src v1beta1.GitSource, access Access) git.Options {
	o := git.Options{
		URL: src.URL, Branch: src.Ref.Branch, Tag: src.Ref.Tag, SemVer: src.Ref.SemVer, Commit: src.Ref.Commit,
		Auth: access.Auth, Verify: access.Verify, Submodules: src.Submodules,
	}
	for i, m := range src.Mirrors {
		mirror := git.Mirror{URL: m.URL}
		if i < len(access.Mirrors) {
			mirror.Auth = access.Mirrors[i]
		}
		o.Mirrors = append(o.Mirrors, mirror)
	}
	return o
}
