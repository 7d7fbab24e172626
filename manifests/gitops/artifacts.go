package gitops

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/oci"
)

func (r *remotes) pullOnce(ctx context.Context, q flux.OCIReference) (*flux.OCIArtifact, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := sourceKey{withoutCredentials(q.URL), artifactOf(q)}
	held := fmt.Sprintf("%s\x00%s\x00%s", q.URL, key.requested, sealOf(fmt.Sprint(q.Insecure), q.Credentials, q.Certificates))
	if got, ok := r.artifacts[held]; ok {
		return got.artifact, got.err
	}
	if err := cmp.Or(r.screen.check(q.URL, false, q.Tag, q.SemVer, q.Digest), key.recordable()); err != nil {
		return nil, err
	}
	if len(r.artifacts) >= r.bounds.Artifacts {
		return nil, fmt.Errorf("more than %d artifacts in one plan: split the plan", r.bounds.Artifacts)
	}
	pulled, layer, err := r.pull(ctx, key, q)
	unreachable, ok := errors.AsType[*manifests.UnreachableError](err)
	err = r.remembered(key, r.skipIfUnavailable(ctx, err, ok && unreachable.Why == manifests.Denied, q.Provider))
	if ctx.Err() != nil || helm.Temporary(err) {
		return nil, err // a retry may succeed
	}
	r.artifacts[held] = fetchedArtifact{pulled, err}
	if err != nil {
		return nil, err
	}
	r.taken[key] = SourcePin{URL: key.url, Requested: key.requested, Revision: layer.Manifest, Digest: layer.Digest}
	return pulled, nil
}

// artifactOf describes the requested version in words.
func artifactOf(q flux.OCIReference) string {
	text := "tag " + cmp.Or(q.Tag, "latest")
	switch {
	case q.Digest != "":
		text = "digest " + q.Digest
	case q.SemVer != "" && q.SemverFilter != "":
		text = "semver " + q.SemVer + " of " + q.SemverFilter
	case q.SemVer != "":
		text = "semver " + q.SemVer
	}
	if q.MediaType != "" {
		text += ", layer " + q.MediaType
	}
	return text
}

func (r *remotes) pull(ctx context.Context, key sourceKey, q flux.OCIReference) (*flux.OCIArtifact, *helm.Layer, error) {
	ref := helm.Ref{Repository: q.URL, PlainHTTP: q.Insecure, MediaType: q.MediaType, Manifest: q.Digest}
	var err error
	if ref.Auth, err = authOf(q.URL, q.Credentials, q.Certificates); err != nil {
		return nil, nil, err
	}
	if ref, err = redirected(ref, r.mirrors); err != nil {
		return nil, nil, err
	}
	ref.InputName = fmt.Sprintf("artifact %s, %s", key.url, key.requested)
	if pin, ok := r.pinned(key); ok {
		ref.Manifest, ref.Digest = pin.Revision, pin.Digest
	}
	layer, err := r.fetcher.FetchLayer(ctx, helm.LayerRef{Ref: ref, SemVer: q.SemVer, Filter: q.SemverFilter, Tag: q.Tag})
	if err != nil {
		return nil, nil, err
	}
	if r.unpacked <= 0 {
		return nil, nil, fmt.Errorf("all artifacts together expand to more than %d bytes: %w", mostUnpacked, oci.ErrLimit)
	}
	files, err := oci.Unpack(layer.Data, oci.Limits{Bytes: min(r.unpacked, mostUnpacked/2)})
	if err != nil {
		return nil, nil, fmt.Errorf("artifact %s@%s: %w", key.url, layer.Manifest, err)
	}
	r.unpacked -= files.Bytes
	out := &flux.OCIArtifact{Files: files.Files, Digest: layer.Manifest}
	if files.Links > 0 {
		out.Warnings = append(out.Warnings, fmt.Sprintf("artifact %s@%.19s: %d links are ignored, as in Flux, for example %s",
			key.url, layer.Manifest, files.Links, files.First))
	}
	return out, layer, nil
}
