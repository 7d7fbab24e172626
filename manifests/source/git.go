package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/Masterminds/semver/v3"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/versions"
)

// GitRequest asks for a revision of a Git repository.
type GitRequest struct {
	URL string
	// If several are set, the order is Commit, Name, SemVer, Tag, Branch. If none is set, it is the
	// default branch.
	Branch, Tag, SemVer, Name, Commit string
	// Revision is a single value as in Argo CD: a version range, else a branch, else a tag. The
	// fields above are then empty.
	Revision string
	// Tags applies to version ranges.
	Tags versions.Spelling
	// Credentials are the data of the Secret in secretRef, and Proxy those of proxySecretRef; nil
	// for none.
	Credentials, Proxy map[string][]byte
	// Verify sets the signature check; nil for none.
	Verify *GitVerification
	// Submodules includes submodules in the tree.
	Submodules bool
	// Provider is the provider of access tokens; "" and generic mean none.
	Provider string
}

// GitVerification sets what must be signed and by which keys.
type GitVerification struct {
	Mode git.VerifyMode
	// Keys are the data of a Secret with public keys.
	Keys map[string][]byte
}

// Git fetches another repository. Besides the errors of git.Fetch, it returns a *manifests.SkippedError.
func (r *Resolver) Git(ctx context.Context, q GitRequest) (*git.Snapshot, error) {
	a := r.resolve(ctx, q)
	return a.snapshot, a.err
}

func (q GitRequest) fetch(ctx context.Context, r *Resolver) answer {
	pin := Pin{URL: redact.URL(q.URL), Requested: requestedOf(q)}
	if err := cmp.Or(r.policy.Allow(q.URL, q.Proxy != nil, q.Branch, q.Tag, q.Name, q.Commit, q.Revision), pin.recordable()); err != nil {
		return answer{err: err}
	}
	if r.repositories >= mostRepositories || r.gitRequests >= 4*mostRepositories {
		return answer{err: fmt.Errorf("more than %d other repositories or revisions in one plan: split the plan", mostRepositories)}
	}
	r.gitRequests++
	snapshot, err := r.read(ctx, pin, q)
	if err != nil {
		denied := errors.As(err, new(*unreadError))
		return answer{err: r.failed(ctx, pin.URL+", "+pin.Requested, err, denied, q.Provider)}
	}
	r.repositories++
	r.packed += snapshot.PackBytes
	r.Warnings = append(r.Warnings, snapshot.Warnings...)
	pin.Revision = snapshot.Commit
	return answer{snapshot: snapshot, pin: pin, warnings: snapshot.Warnings}
}

// read fetches a repository at the first of the possible references that exists.
func (r *Resolver) read(ctx context.Context, key Pin, q GitRequest) (*git.Snapshot, error) {
	o, err := r.access(q)
	if err != nil {
		return nil, err
	}
	o.Limits.PackBytes = min(o.Limits.PackBytes, 4*o.Limits.PackBytes-r.packed)
	if o.Limits.PackBytes <= 0 {
		return nil, fmt.Errorf("all other repositories together are larger than %d bytes: %w", 4*r.options.Limits.PackBytes, git.ErrLimit)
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
		snapshot, err := git.Fetch(ctx, at)
		if err == nil {
			r.confirm(ctx, key, at, snapshot)
			return snapshot, nil
		}
		if first == nil {
			first = err
		}
		if _, ok := errors.AsType[*git.RefNotFoundError](err); !ok {
			return nil, r.explain(ctx, at, err)
		}
	}
	return nil, first
}

// explain adds what the user can do when a remote could not be read. Only a remote that does not
// answer is worth a retry.
func (r *Resolver) explain(ctx context.Context, o git.Options, err error) error {
	var unreachable *manifests.UnreachableError
	switch {
	case ctx.Err() != nil:
		return err
	case errors.Is(err, context.DeadlineExceeded):
		return &manifests.UnreachableError{
			URL:    redact.URL(o.URL),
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
			"add a Secret with them to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file, " +
			"and name it in the definition of the repository"
	}
	return &unreadError{message}
}

// unreadError means that a remote answered but the repository could not be read.
type unreadError struct{ message string }

func (e *unreadError) Error() string { return e.message }

const (
	// confirmTime limits the request that checks whether a repository still answers.
	confirmTime = 10 * time.Second
	// mostOnlyCached ends those requests, so that a silent server does not use up an evaluation's time.
	mostOnlyCached = 3
)

// confirm records a repository that only the cache could serve. A commit that is named by its hash
// comes from the cache without a request, so confirm asks the repository. It skips the pins of an
// earlier rendering.
func (r *Resolver) confirm(ctx context.Context, key Pin, o git.Options, got *git.Snapshot) {
	if _, again := r.given[key]; again || !r.options.Confirm || o.Commit == "" || o.CacheDir == "" || len(r.OnlyCached) >= mostOnlyCached {
		return
	}
	answers, _ := git.Probe(ctx, o, confirmTime) // the fetch accepted the same options
	if len(answers) > 0 && !slices.ContainsFunc(answers, func(a git.Probed) bool { return a.Err == nil }) {
		r.OnlyCached = append(r.OnlyCached, fmt.Sprintf("commit %.12s of %s is only in the cache of Refloat: %v",
			got.Commit, key.URL, answers[0].Err))
	}
}

// requestedOf describes the requested revision in words.
func requestedOf(q GitRequest) string {
	text := "HEAD"
	switch {
	case q.Commit != "":
		text = "commit " + q.Commit
	case q.Name != "":
		text = "name " + q.Name
	case q.SemVer != "":
		text = "semver " + q.SemVer
	case q.Tag != "":
		text = "tag " + q.Tag
	case q.Branch != "":
		text = "branch " + q.Branch
	case q.Revision != "":
		text = "revision " + q.Revision
	}
	if q.Tags.Prefix != "" {
		text += " after " + q.Tags.Prefix
	}
	if q.Submodules {
		text += " with submodules"
	}
	return text
}

// alternatives returns the references that a request may mean, in order.
func alternatives(q GitRequest) []git.Options {
	switch word := q.Revision; {
	case q.Commit != "" && q.Verify != nil && q.Verify.Mode != git.VerifyCommit:
		// The signature of a tag covers the commit only if the tag is read.
		if q.Tag != "" {
			return []git.Options{{Commit: q.Commit, Tag: q.Tag}}
		}
		return []git.Options{{Commit: q.Commit, SemVer: q.SemVer}}
	case q.Commit != "":
		return []git.Options{{Commit: q.Commit}}
	case q.Name != "":
		return []git.Options{named(q.Name)}
	case q.SemVer != "":
		return []git.Options{{SemVer: q.SemVer}}
	case q.Tag != "":
		return []git.Options{{Tag: q.Tag}}
	case q.Branch != "":
		return []git.Options{{Branch: q.Branch}}
	case word == "" || word == "HEAD":
		return []git.Options{{}}
	case FullCommit.MatchString(word):
		return []git.Options{{Commit: word}}
	case strings.HasPrefix(word, "refs/"):
		return []git.Options{named(word)}
	case OnlyRange(word):
		return []git.Options{{SemVer: word}}
	case IsRange(word):
		return []git.Options{{SemVer: word}, {Branch: word}, {Tag: word}}
	default:
		return []git.Options{{Branch: word}, {Tag: word}}
	}
}

// named parses a full reference name. The name of a tag may end in ^{}, which means its commit.
func named(name string) git.Options {
	name = strings.TrimSuffix(name, "^{}")
	if tag, ok := strings.CutPrefix(name, "refs/tags/"); ok {
		return git.Options{Tag: tag}
	}
	return git.Options{Name: name}
}

// access returns the address and the credentials for a repository.
func (r *Resolver) access(q GitRequest) (git.Options, error) {
	o := git.Options{
		URL: q.URL, CacheDir: r.options.GitCacheDir, Submodules: q.Submodules,
		Limits: r.options.Limits, Now: r.options.Own.Now, Inputs: r.policy.Inputs, Memory: r.options.Own.Memory, Since: r.options.Own.Since,
	}
	var err error
	if o.Verify, err = verification(q.Verify); err != nil {
		return o, err
	}
	if own := r.options.Own; r.isOwn(q.URL) {
		// The plan sets how this repository is read and who must sign it. The manifests set this
		// only for the tool on the cluster.
		o.URL, o.Auth, o.Mirrors = own.URL, own.Auth, own.Mirrors
		if own.Verify != nil {
			o.Verify = own.Verify
		}
		return o, nil
	}
	if !remoteAddress.MatchString(q.URL) && !scpAddress.MatchString(q.URL) {
		return o, errors.New("its address must use https, http or ssh")
	}
	if mirror, to := r.mirrorOf(q.URL); mirror != nil {
		if err := mirror.Check(); err != nil {
			return o, err
		}
		o.URL, o.Auth = to, git.AuthFrom(mirror.Credentials)
		return o, nil
	}
	o.Auth = git.AuthFrom(q.Credentials)
	if q.Proxy != nil && !strings.HasPrefix(strings.ToLower(q.URL), "http") {
		return o, errors.New("its proxySecretRef needs an https or http address")
	}
	o.Auth.Proxy, err = proxyOf(q.Proxy)
	return o, err
}

// isOwn reports whether the address belongs to the repository that is rendered.
func (r *Resolver) isOwn(address string) bool {
	own := r.options.Own
	if own.URL == "" {
		return false
	}
	urls := []string{own.URL}
	for _, m := range own.Mirrors {
		urls = append(urls, m.URL)
	}
	return Repository{URLs: urls}.Has(address)
}

// mirrorOf returns the mirror for an address and the address in the mirror. It ignores mirrors in
// OCI registries, because they contain no Git repositories.
func (r *Resolver) mirrorOf(address string) (*Mirror, string) {
	forGit := slices.DeleteFunc(slices.Clone(r.options.Mirrors), func(m Mirror) bool { return strings.HasPrefix(m.To, "oci:") })
	return forGit.Find(AsURL(address))
}

// proxyOf returns the proxy address from a Secret.
func proxyOf(data map[string][]byte) (string, error) {
	if data == nil {
		return "", nil
	}
	address, ok := git.ProxyFrom(data)
	if !ok {
		return "", errors.New("the Secret of its proxySecretRef has no valid URL in the key address")
	}
	return address, nil
}

// verification converts the signature check of a definition.
func verification(v *GitVerification) (*git.Verify, error) {
	switch {
	case v == nil:
		return nil, nil
	case len(v.Keys) == 0:
		return nil, errors.New("it requires a signature, but the Secret for it has no key")
	}
	return git.VerifyFrom(v.Mode, v.Keys), nil
}

// IsVersion reports whether a revision is a single version.
func IsVersion(revision string) bool {
	_, err := semver.NewVersion(revision)
	return err == nil
}

// IsRange reports whether Argo CD looks for the newest tag that fits. A single version is a name.
func IsRange(revision string) bool {
	_, err := semver.NewConstraint(revision)
	return err == nil && !IsVersion(revision)
}

// OnlyRange reports whether the revision is a range that, unlike 1.x, cannot be the name of a branch.
func OnlyRange(revision string) bool {
	return IsRange(revision) && strings.ContainsAny(revision, "*^~ <>=|")
}

// IsMainBranch reports whether a branch has one of the usual names of a default branch.
func IsMainBranch(name string) bool {
	return slices.Contains([]string{"main", "master", "trunk", "develop"}, strings.TrimPrefix(name, "refs/heads/"))
}
