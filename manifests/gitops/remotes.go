package gitops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
)

// RemoteOptions configure how other Git repositories, and artifacts in registries, are fetched. The
// mirrors and the cache of layers are those of the charts.
type RemoteOptions struct {
	// CacheDir stores the packs of commits; "" disables the cache. Every user of the directory can
	// read all of its content, with any credentials.
	CacheDir string
	// Own is the access to the repository that is rendered. It is also used for definitions that
	// name another revision of the same repository. It is unused if its URL is empty.
	Own source.Options
	// Pins are the sources of an earlier expansion. Refloat uses the same commits and artifacts
	// again, even if branches and tags have moved.
	Pins []SourcePin
	// Confirm also asks the repositories whose commit is in the cache: see Result.OnlyCached.
	Confirm bool
	// Now is the clock; nil means time.Now.
	Now func() time.Time
	// Limits apply to one repository. Zero values mean 128 MiB packed, two minutes and the defaults
	// of package source. All repositories together may use four times as much.
	Limits source.Limits
}

// SourcePin is a fetched repository or artifact: the request and the result.
type SourcePin struct {
	// URL is the address in the manifests, without credentials.
	URL string
	// Requested describes the request: "branch main", "semver 1.x", "tag latest".
	Requested string
	// Revision is the fetched commit, or the digest of the fetched manifest.
	Revision string
	// Digest is the digest of the layer of an artifact; "" for a repository.
	Digest string
}

// sourceKey identifies requests for the same source.
type sourceKey struct{ url, requested string }

// These limit the texts of a pin, because the record of a run stores them.
const (
	mostURL       = 2048
	mostRequested = 512
)

// remotes fetches each source once for one expansion. It implements flux.Git and flux.OCI.
type remotes struct {
	options RemoteOptions
	bounds  Bounds
	partial bool
	mirrors []Mirror
	fetcher *helm.Fetcher
	pins    map[sourceKey]SourcePin
	screen  *screening
	asked   *exchanges

	mu       sync.Mutex
	taken    map[sourceKey]SourcePin
	warnings []string
	// onlyCached is for Result.OnlyCached, and files counts the remote files in taken.
	onlyCached []string
	files      int
	// These contain results and errors by request and credentials. A source that was read with
	// credentials must not be served to a request without them.
	repositories map[string]fetchedRepository
	artifacts    map[string]fetchedArtifact
	// packed and unpacked are the numbers of bytes that may still be fetched.
	packed, unpacked int64
}

type fetchedRepository struct {
	snapshot *source.Snapshot
	err      error
}

type fetchedArtifact struct {
	artifact *flux.OCIArtifact
	err      error
}

const (
	mostPacked   = 128 << 20
	mostUnpacked = 256 << 20
	// fetchTime limits the fetch of one repository.
	fetchTime = 2 * time.Minute
)

func newRemotes(o RemoteOptions, all Options) *remotes {
	charts := all.Helm
	if o.Limits.PackBytes <= 0 {
		o.Limits.PackBytes = mostPacked
	}
	if o.Limits.Duration <= 0 {
		o.Limits.Duration = fetchTime
	}
	r := &remotes{
		options: o, bounds: all.Bounds, partial: all.Mode.skips(), mirrors: charts.Mirrors,
		fetcher: &helm.Fetcher{CacheDir: charts.CacheDir, Inputs: all.Inputs, Limits: helm.Limits{FetchTime: o.Limits.Duration}},
		pins:    map[sourceKey]SourcePin{}, taken: map[sourceKey]SourcePin{},
		repositories: map[string]fetchedRepository{}, artifacts: map[string]fetchedArtifact{},
		packed: 4 * o.Limits.PackBytes, unpacked: mostUnpacked,
	}
	for _, p := range o.Pins {
		r.pins[sourceKey{p.URL, p.Requested}] = p
	}
	return r
}

// Taken returns the fetched sources, sorted.
func (r *remotes) Taken() []SourcePin {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.SortedFunc(maps.Values(r.taken), func(a, b SourcePin) int {
		return cmp.Or(strings.Compare(a.URL, b.URL), strings.Compare(a.Requested, b.Requested))
	})
}

// Warnings returns the warnings about fetched sources.
func (r *remotes) Warnings() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.warnings)
}

// pinned returns the result of the same request in this expansion or an earlier one.
func (r *remotes) pinned(key sourceKey) (SourcePin, bool) {
	if p, ok := r.taken[key]; ok {
		return p, true
	}
	p, ok := r.pins[key]
	return p, ok
}

// recordable returns an error if the key is too long for the record of a run.
func (k sourceKey) recordable() error {
	if len(k.url) > mostURL || len(k.requested) > mostRequested {
		return fmt.Errorf("its address is longer than %d characters, or its reference is longer than %d", mostURL, mostRequested)
	}
	return nil
}

func (r *remotes) fetchOnce(ctx context.Context, q flux.GitRequest) (*source.Snapshot, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := sourceKey{flux.Redacted(q.URL), requestedOf(q)}
	held := fmt.Sprintf("%s\x00%s\x00%s", q.URL, key.requested, fingerprint(q))
	if got, ok := r.repositories[held]; ok {
		return got.snapshot, got.err
	}
	if err := cmp.Or(r.screen.check(q.URL, q.Proxy != nil, q.Branch, q.Tag, q.Name, q.Commit, q.Revision), key.recordable()); err != nil {
		return nil, err
	}
	if held, asked := r.holding(); held >= r.bounds.Repositories || asked >= 4*r.bounds.Repositories {
		return nil, fmt.Errorf("more than %d other repositories or revisions in one plan: split the plan", r.bounds.Repositories)
	}
	snapshot, err := r.read(ctx, key, q)
	unread := (*unreadError)(nil)
	err = r.remembered(key, r.skipIfUnavailable(ctx, err, errors.As(err, &unread), q.Provider))
	if ctx.Err() != nil || helm.Temporary(err) {
		return nil, err // a retry may succeed
	}
	r.repositories[held] = fetchedRepository{snapshot, err}
	if err != nil {
		return nil, err
	}
	r.taken[key] = SourcePin{URL: key.url, Requested: key.requested, Revision: snapshot.Commit}
	r.packed -= snapshot.PackBytes
	r.warnings = append(r.warnings, snapshot.Warnings...)
	return snapshot, nil
}

// holding returns the number of fetched repositories and of all requested ones.
func (r *remotes) holding() (held, asked int) {
	for _, got := range r.repositories {
		if got.err == nil {
			held++
		}
	}
	return held, len(r.repositories)
}

// read fetches a repository at the first of the possible references that exists.
func (r *remotes) read(ctx context.Context, key sourceKey, q flux.GitRequest) (*source.Snapshot, error) {
	o, err := r.access(q)
	if err != nil {
		return nil, err
	}
	o.Limits.PackBytes = min(o.Limits.PackBytes, r.packed)
	if o.Limits.PackBytes <= 0 {
		return nil, fmt.Errorf("all other repositories together are larger than %d bytes: %w", 4*r.options.Limits.PackBytes, source.ErrLimit)
	}
	var first error
	for _, alternative := range alternatives(q) {
		at := o
		at.Tags = q.Tags
		at.Branch = alternative.Branch
		at.Tag = alternative.Tag
		at.SemVer = alternative.SemVer
		at.Name = alternative.Name
		at.Commit = alternative.Commit
		if pin, ok := r.pinned(key); ok {
			at.Commit = pin.Revision
			if at.Verify == nil { // a signature check may need the reference
				at.Branch, at.Tag, at.SemVer, at.Name = "", "", "", ""
			}
		}
		snapshot, err := source.Fetch(ctx, at)
		if err == nil {
			r.confirm(ctx, key, at, snapshot)
			return snapshot, nil
		}
		if first == nil {
			first = err
		}
		var gone *source.RefNotFoundError
		if !errors.As(err, &gone) {
			return nil, r.explain(ctx, at, err)
		}
	}
	return nil, first
}

// explain adds what the user can do when a remote could not be read. Only a remote that does not
// answer is worth a retry.
func (r *remotes) explain(ctx context.Context, o source.Options, err error) error {
	var unreachable *manifests.UnreachableError
	switch {
	case ctx.Err() != nil:
		return err
	case errors.Is(err, context.DeadlineExceeded):
		return &manifests.UnreachableError{
			URL:    flux.Redacted(o.URL),
			Reason: fmt.Sprintf("it did not answer within %s", text.Duration(o.Limits.Duration)),
			Why:    manifests.NoAnswer,
		}
	case !errors.As(err, &unreachable) || unreachable.Silent():
		return err
	}
	message := err.Error()
	a := o.Auth
	anonymous := a.Username == "" && a.Password == "" && a.BearerToken == "" && len(a.SSHIdentity) == 0
	if anonymous && (unreachable.Why == manifests.Denied || unreachable.Why == manifests.Absent) {
		message += "; no credentials were sent: " +
			"add a Secret with them to spec.bootstrapSecrets of the plan, and name it in the definition of the repository"
	}
	return &unreadError{message}
}

// unreadError means that a remote answered but the repository could not be read.
type unreadError struct{ message string }

func (e *unreadError) Error() string { return e.message }

// skipIfUnavailable converts an error into a skipped definition in two cases: the mode is not Strict, or
// only the tool on the cluster gets the token that the server requires.
func (r *remotes) skipIfUnavailable(ctx context.Context, err error, denied bool, provider string) error {
	switch tokens := provider != "" && provider != "generic"; {
	case err == nil, ctx.Err() != nil:
		return err
	case denied && tokens:
		err = fmt.Errorf("needs a %s token that only the tool on the cluster gets: %w", shortened(provider), err)
	case r.partial && (denied || helm.Temporary(err)):
		return &flux.SkippedError{Err: &flux.UnfetchedError{Message: "is skipped: " + err.Error()}}
	default:
		return err
	}
	return &flux.SkippedError{Err: errors.New(err.Error())} // not wrapped, so that there is no retry
}
