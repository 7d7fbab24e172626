package chart

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	ocidigest "github.com/opencontainers/go-digest"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2/content"
	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/errcode"
)

// LayerType is the media type of the layer with a chart's archive.
const LayerType = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"

const legacyChartLayer = "application/tar+gzip"

// fetchOCI downloads the layer of a chart or an artifact. It also returns the digest of the manifest.
func (r *session) fetchOCI(ctx context.Context) (data []byte, manifest string, err error) {
	ref, err := registry.ParseReference(r.ociPath())
	if err != nil || ref.Reference != "" {
		return nil, "", Invalidf("%s %s: %q is not a valid repository: do not add the version to the address",
			r.what, r.display, printable(r.ociPath()))
	}
	login := auth.Credential{Username: r.ref.Auth.Username, Password: r.ref.Auth.Password, AccessToken: r.ref.Auth.BearerToken}
	r.repo = &remote.Repository{
		Reference: ref, PlainHTTP: r.ref.PlainHTTP, MaxMetadataBytes: mostMetadata, SkipReferrersGC: true,
		Client: &auth.Client{Client: r.client, Cache: auth.NewCache(), Credential: auth.StaticCredential(ref.Host(), login)},
	}
	reference, err := r.reference(ctx)
	if err != nil {
		return nil, "", err
	}
	desc, err := r.repo.Resolve(ctx, reference)
	if errors.Is(err, errdef.ErrNotFound) {
		tags, _ := r.tags(ctx)
		if r.what == artifacts { // its tags need not be versions
			return nil, "", &NotFoundError{what: artifacts, Repository: r.display, Version: printable(reference), Near: nearNames(tags, reference)}
		}
		return nil, "", r.noVersion(tags)
	}
	if err != nil {
		return nil, "", r.ociFailed(ctx, err)
	}
	// Docker Hub counts the download of a manifest as a pull, but not the HEAD request above.
	at := fmt.Sprint(r.ociPath(), "@", desc.Digest, " ", r.ref.MediaType)
	if _, kept := r.recall(at, r.limits.ArchiveBytes); kept != nil {
		return kept, desc.Digest.String(), nil
	}
	layer, err := r.layer(ctx, desc)
	if err != nil {
		return nil, "", err
	}
	data, err = content.FetchAll(ctx, r.repo.Blobs(), layer) // it checks the size and the digest
	if err != nil {
		return nil, "", r.ociFailed(ctx, err)
	}
	r.cache.Remember(at, r.reader(), data)
	return data, desc.Digest.String(), nil
}

// reference returns the tag or digest to request. It lists tags only for a range.
func (r *session) reference(ctx context.Context) (string, error) {
	want := r.ref.Version
	switch {
	case r.ref.Manifest != "":
		return r.ref.Manifest, nil
	case r.what == artifacts:
		return r.artifactTag(ctx)
	case isExact(want), !isRange(want):
		return tagOf(want), nil
	}
	tags, err := r.tags(ctx)
	if err != nil {
		return "", err
	}
	version, err := r.versionAmong(tags)
	return tagOf(version), err
}

// tagOf converts a version to a tag, which cannot contain a plus sign.
func tagOf(version string) string { return strings.ReplaceAll(version, "+", "_") }

// tags returns the tags of the repository. Those of a chart are converted to versions.
func (r *session) tags(ctx context.Context) ([]string, error) {
	var all []string
	err := r.repo.Tags(ctx, "", func(page []string) error {
		for _, tag := range page {
			if r.what != artifacts {
				tag = strings.ReplaceAll(tag, "_", "+")
			}
			all = append(all, tag)
		}
		if len(all) > mostTags {
			return fmt.Errorf("%s %s: more than %d tags: %w", r.what, r.display, mostTags, ErrLimit)
		}
		return nil
	})
	if err != nil {
		return nil, r.ociFailed(ctx, err)
	}
	return all, nil
}

func (r *address) malformed() error {
	return Invalidf("%s %s: the manifest of %s is malformed", r.what, r.display, printable(r.ociName()))
}

// layer returns the first layer that the request accepts.
func (r *session) layer(ctx context.Context, desc ocispec.Descriptor) (l ocispec.Descriptor, err error) {
	if desc.Size > mostMetadata {
		return l, fmt.Errorf("%s %s: the manifest is larger than %d bytes: %w", r.what, r.display, mostMetadata, ErrLimit)
	}
	text, err := content.FetchAll(ctx, r.repo, desc)
	if err != nil {
		return l, r.ociFailed(ctx, err)
	}
	var manifest ocispec.Manifest
	if json.Unmarshal(text, &manifest) != nil {
		return l, r.malformed()
	}
	at := slices.IndexFunc(manifest.Layers, r.accepts)
	if at < 0 {
		return l, r.noLayer(desc, manifest.Layers)
	}
	l = manifest.Layers[at]
	switch {
	case l.Digest.Validate() != nil, l.Digest.Algorithm() != ocidigest.SHA256, l.Size < 0:
		return l, r.malformed()
	case l.Size > r.limits.ArchiveBytes:
		return l, fmt.Errorf("%s %s: the archive of %s is larger than %d bytes: %w",
			r.what, r.display, printable(r.ociName()), r.limits.ArchiveBytes, ErrLimit)
	}
	return l, nil
}

func (r *address) accepts(l ocispec.Descriptor) bool {
	if r.ref.MediaType != "" {
		return l.MediaType == r.ref.MediaType
	}
	return r.what == artifacts || l.MediaType == LayerType || l.MediaType == legacyChartLayer
}

// noLayer explains why the request accepts none of the layers of a manifest.
func (r *address) noLayer(manifest ocispec.Descriptor, layers []ocispec.Descriptor) error {
	name, problem := printable(r.ociName()), "has no layer"
	if r.what == artifacts {
		name = "the artifact" // its name is part of the address
	}
	switch {
	case r.ref.MediaType != "" && len(layers) > 0:
		problem = fmt.Sprintf("has no layer of type %s, but one of type %s", printable(r.ref.MediaType), printable(layers[0].MediaType))
	case r.what != artifacts:
		problem = "is not a Helm chart but " + printable(manifest.MediaType)
	}
	return Invalidf("%s %s: %s %s", r.what, r.display, name, problem)
}

// ociFailed converts an error from a registry.
func (r *address) ociFailed(ctx context.Context, err error) error {
	if errors.Is(err, ErrLimit) {
		return err
	}
	if errors.Is(err, errdef.ErrSizeExceedsLimit) {
		return fmt.Errorf("%s %s: it sent more than %d bytes of metadata: %w", r.what, r.display, mostMetadata, ErrLimit)
	}
	if errors.Is(err, content.ErrMismatchedDigest) ||
		errors.Is(err, content.ErrInvalidDescriptorSize) ||
		errors.Is(err, content.ErrTrailingData) {
		return Invalidf("%s %s sent data that does not match its digest: "+
			"the repository is damaged, or a proxy changes the data", r.what, r.display)
	}
	if errors.Is(err, auth.ErrBasicCredentialNotFound) {
		return r.status(http.StatusUnauthorized, false)
	}
	var answer *errcode.ErrorResponse
	if ctx.Err() != nil || !errors.As(err, &answer) {
		return r.failed(ctx, err)
	}
	if err := r.status(answer.StatusCode, true); !errors.Is(err, errNotThere) {
		return err
	}
	return &NotFoundError{what: r.what, Repository: r.display, Name: printable(r.ref.Name)}
}
