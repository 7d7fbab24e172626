package flux

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"

	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// unnamedBranch is the branch that Flux reads if a GitRepository sets no reference.
const unnamedBranch = "master"

// other fetches another repository.
func (e *Expander) other(ctx context.Context, r *reader, field string, id manifests.ID, spec gitSpec) (*sourceTree, error) {
	url := redact.URL(spec.URL)
	if e.Sources == nil {
		return nil, r.unsupportedf(field, "names %s, which is another repository or revision (%s) and is %w", id, url, manifests.Offline)
	}
	request, err := r.gitRequest(field, id, spec)
	if err != nil {
		return nil, err
	}
	snap, err := e.Sources.Git(ctx, request)
	if err != nil {
		return nil, r.notFetched(field, id, spec, err)
	}
	key := fmt.Sprintf("git\x00%s\x00%s\x00%v", url, snap.Commit, request.Submodules)
	whole := sourceTree{files: snap.FS, where: url, commit: snap.Commit, prefix: fmt.Sprintf("%s@%.12s:", url, snap.Commit)}
	return e.partOf(r, field, id, spec, key, whole)
}

// partOf returns the files of a commit that a GitRepository selects. key identifies the commit.
func (e *Expander) partOf(r *reader, field string, id manifests.ID, spec gitSpec, key string, t sourceTree) (*sourceTree, error) {
	key += fmt.Sprintf("\x00%q\x00%q", ptr.Deref(spec.Ignore, ""), spec.SparseCheckout)
	if known := e.trees[key]; known != nil {
		return known, nil
	}
	var err error
	if t.files, err = filtered(t.files, spec.Ignore, spec.SparseCheckout); err != nil {
		return nil, r.faultf(field, "names %s, whose files cannot be listed: %w", id, err)
	}
	if e.trees == nil {
		e.trees = map[string]*sourceTree{}
	}
	e.trees[key] = &t
	return &t, nil
}

// gitRequest converts a GitRepository to a request. It is sent each time, so that no source gets a
// tree that was fetched with the credentials of another.
func (r *reader) gitRequest(field string, id manifests.ID, spec gitSpec) (source.GitRequest, error) {
	request := source.GitRequest{
		URL: spec.URL, Branch: spec.Ref.Branch, Tag: spec.Ref.Tag, SemVer: spec.Ref.SemVer, Name: spec.Ref.Name, Commit: spec.Ref.Commit,
		Submodules: spec.RecurseSubmodules, Provider: spec.Provider,
	}
	if spec.Ref == (gitRef{}) {
		request.Branch = unnamedBranch
	}
	var err error
	if request.Credentials, err = r.login(id, spec.SecretRef); err != nil {
		return request, err
	}
	if r.assume && spec.SecretRef != nil && len(request.Credentials) == 0 {
		request.URL = withoutSSH(request.URL)
	}
	if request.Proxy, err = r.credentials(id, spec.ProxySecretRef); err != nil || spec.Verify == nil {
		return request, err
	}
	v := &source.GitVerification{}
	switch spec.Verify.Mode {
	case "", "HEAD", "head":
		v.Mode = git.VerifyCommit
	case "Tag":
		v.Mode = git.VerifyTag
	case "TagAndHEAD":
		v.Mode = git.VerifyTagAndCommit
	default:
		return request, r.faultf(field, "names %s, whose spec.verify.mode is %q; use HEAD, Tag or TagAndHEAD", id, spec.Verify.Mode)
	}
	v.Keys, err = r.credentials(id, &spec.Verify.SecretRef)
	request.Verify = v
	return request, err
}

// withoutSSH returns the address at which a public repository can be read without a key.
func withoutSSH(address string) string {
	if u, err := url.Parse(address); err == nil && u.Scheme == "ssh" {
		return "https://" + u.Hostname() + u.Path
	}
	return address
}

// notFetched names the source that could not be fetched and the field to check.
func (r *reader) notFetched(field string, id manifests.ID, spec gitSpec, err error) error {
	var (
		unreachable *manifests.UnreachableError
		gone        *git.RefNotFoundError
		skipped     *manifests.SkippedError
	)
	switch {
	case errors.As(err, &skipped):
		return r.unsupportedf(field, "names %s, which %w", id, skipped.Err)
	case errors.As(err, &unreachable): // a retry may succeed
		return r.faultf(field, "names %s: %w", id, err)
	case errors.As(err, &gone) && spec.Ref == (gitRef{}):
		return r.faultf(field, "names %s, which cannot be fetched: %w; set its spec.ref, because Flux uses %s by default", id, err, unnamedBranch)
	case errors.As(err, &gone):
		return r.faultf(field, "names %s, which cannot be fetched: %w; correct its spec.ref", id, err)
	}
	return r.faultf(field, "names %s, which cannot be fetched: %w", id, err)
}

func (e *Expander) ociRepository(ctx context.Context, r *reader, field string, id manifests.ID) (*sourceTree, error) {
	ref, spec, err := r.readOCI(field, id)
	if err != nil {
		return nil, err
	}
	url := redact.URL(ref.URL)
	if e.Sources == nil {
		return nil, r.unsupportedf(field, "names %s, which is an OCI artifact (%s) and is %w", id, url, manifests.Offline)
	}
	got, err := e.Sources.Layer(ctx, ref)
	if err != nil {
		if skipped, ok := errors.AsType[*manifests.SkippedError](err); ok {
			return nil, r.unsupportedf(field, "names %s, which %w", id, skipped.Err)
		}
		return nil, r.faultf(field, "names %s, which cannot be pulled: %w", id, err)
	}
	r.warnings = append(r.warnings, manifests.Warnings(got.Warnings...)...)
	t := &sourceTree{files: got.Files, where: url, prefix: fmt.Sprintf("%s@%.19s:", url, got.Digest)}
	if ref.Copy {
		return t, nil // Flux reads the content only when it applies it
	}
	if t.files, err = filtered(got.Files, spec.Ignore, nil); err != nil {
		return nil, r.faultf(field, "names %s, whose files cannot be listed: %w", id, err)
	}
	return t, nil
}

func (r *reader) readOCI(field string, id manifests.ID) (source.OCIReference, ociSpec, error) {
	var spec ociSpec
	o, ok := r.state.Get(id)
	if !ok {
		return source.OCIReference{}, spec, missing(r, field, id)
	}
	if _, err := decode(o, &spec); err != nil {
		return source.OCIReference{}, spec, fmt.Errorf("%s: %s: spec cannot be read: %w", o.Origin, id, err)
	}
	ref, err := r.ociReference(field, id, spec)
	return ref, spec, err
}

// ociReference converts the spec of an OCIRepository. id is the object that has it.
func (r *reader) ociReference(field string, id manifests.ID, spec ociSpec) (source.OCIReference, error) {
	if spec.Verify != nil && !r.assume {
		// Refloat cannot check signatures of cosign or notation, and does not read the source without that.
		return source.OCIReference{}, r.unsupportedf(field,
			"names %s, whose spec.verify requires a signature, which only Flux can check: it is %w", id, manifests.Unsupported)
	}
	credentials, err := r.login(id, spec.SecretRef)
	if err != nil {
		return source.OCIReference{}, err
	}
	certificates, err := r.credentials(id, spec.CertSecretRef)
	if err != nil {
		return source.OCIReference{}, err
	}
	if spec.ServiceAccountName != "" && cmp.Or(spec.Provider, "generic") == "generic" {
		spec.Provider = "ServiceAccount"
	}
	return source.OCIReference{
		URL: spec.URL, Digest: spec.Ref.Digest, Tag: spec.Ref.Tag, SemVer: spec.Ref.SemVer, SemverFilter: spec.Ref.SemverFilter,
		MediaType: spec.LayerSelector.MediaType, Copy: spec.LayerSelector.Operation == "copy", Insecure: spec.Insecure, Provider: spec.Provider,
		Credentials: credentials, Certificates: certificates,
	}, nil
}
