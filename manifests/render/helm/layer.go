package helm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"github.com/Masterminds/semver/v3"
	ocidigest "github.com/opencontainers/go-digest"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry/remote"
)

// mostPattern limits the length of a version range or a tag filter.
const mostPattern = 256

// LayerRef identifies a layer of an OCI artifact. It does not have to contain a chart.
type LayerRef struct {
	// Repository is an address that starts with oci://.
	Repository string
	// These select the artifact. The order is Manifest (a digest), SemVer, Tag. If all are empty,
	// it is the tag latest. SemVer is a range, and Filter a regular expression that tags must also
	// match.
	Manifest, SemVer, Filter, Tag string
	// MediaType selects the layer; "" for the first one.
	MediaType string
	// Digest is the expected digest of the layer, sha256:…; "" accepts any.
	Digest string
	// PlainHTTP connects to the registry without TLS.
	PlainHTTP bool
	// Auth is sent only to the registry.
	Auth Auth
	// InputName is as in Ref.
	InputName string
}

// Layer is a layer of an artifact.
type Layer struct {
	Data []byte
	// Manifest is the digest of the artifact's manifest, and Digest that of the layer.
	Manifest, Digest string
}

// FetchLayer returns one layer. If both digests are set and the layer is in the cache, it does not
// use the network. It returns the same errors as Fetch.
func (f *Fetcher) FetchLayer(ctx context.Context, ref LayerRef) (*Layer, error) {
	layer := &Layer{Manifest: ref.Manifest, Digest: ref.Digest} // a replay is pinned
	data, err := f.Inputs.File(ref.InputName, func() (_ []byte, err error) {
		if layer, err = f.cachedLayer(ctx, ref); err != nil {
			return nil, err
		}
		return layer.Data, nil
	})
	if err != nil {
		return nil, err
	}
	layer.Data = data
	return layer, nil
}

func (f *Fetcher) cachedLayer(ctx context.Context, ref LayerRef) (*Layer, error) {
	r, err := newAddress(Ref{Repository: ref.Repository, Digest: ref.Digest, Manifest: ref.Manifest, PlainHTTP: ref.PlainHTTP, Auth: ref.Auth})
	if err != nil {
		return nil, err
	}
	r.what = artifacts
	if r.url.Scheme != "oci" {
		return nil, invalidf("registry %s: its address must start with oci://", r.display)
	}
	limits := f.Limits.withDefaults()
	ctx, cancel := context.WithTimeoutCause(ctx, limits.FetchTime, errFetchTime)
	defer cancel()
	if ref.Digest != "" && ref.Manifest != "" {
		if data, ok := f.cache().get(ref.Digest, limits.ArchiveBytes); ok {
			return &Layer{Data: data, Manifest: ref.Manifest, Digest: ref.Digest}, nil
		}
	}
	c, err := newClient(r.ref.Auth)
	if err != nil {
		return nil, err
	}
	defer c.close()
	layer, err := r.fetchLayer(ctx, c, ref, limits)
	if err != nil {
		return nil, err
	}
	_ = f.cache().put(layer.Digest, layer.Data) // a full disk must not fail a rebuild
	return layer, nil
}

func (r *address) fetchLayer(ctx context.Context, c *client, ref LayerRef, limits Limits) (*Layer, error) {
	repo, err := r.repository(c)
	if err != nil {
		return nil, err
	}
	reference, err := r.artifact(ctx, repo, ref)
	if err != nil {
		return nil, err
	}
	desc, err := repo.Resolve(ctx, reference)
	if errors.Is(err, errdef.ErrNotFound) {
		tags, _ := r.plainTags(ctx, repo)
		return nil, &NotFoundError{what: artifacts, Repository: r.display, Version: printable(reference), Near: nearNames(tags, reference)}
	}
	if err != nil {
		return nil, r.ociFailed(ctx, err)
	}
	layers, err := r.layers(ctx, repo, desc)
	if err != nil {
		return nil, err
	}
	chosen, err := r.chosen(layers, ref.MediaType, limits)
	if err != nil {
		return nil, err
	}
	if got := chosen.Digest.String(); ref.Digest != "" && got != ref.Digest {
		return nil, invalidf("registry %s: the layer of %s has the digest %s, not %s", r.display, printable(reference), got, ref.Digest)
	}
	data, err := r.blob(ctx, repo, chosen)
	if err != nil {
		return nil, err
	}
	return &Layer{Data: data, Manifest: desc.Digest.String(), Digest: chosen.Digest.String()}, nil
}

// chosen returns the layer with the media type.
func (r *address) chosen(layers []ocispec.Descriptor, mediaType string, limits Limits) (ocispec.Descriptor, error) {
	at := slices.IndexFunc(layers, func(l ocispec.Descriptor) bool { return mediaType == "" || l.MediaType == mediaType })
	if at < 0 {
		message := fmt.Sprintf("registry %s: the artifact has no layer", r.display)
		if len(layers) > 0 {
			message = fmt.Sprintf("registry %s: the artifact has no layer of type %s, but one of type %s",
				r.display, printable(mediaType), printable(layers[0].MediaType))
		}
		return ocispec.Descriptor{}, &InvalidError{Message: message}
	}
	l := layers[at]
	switch {
	case l.Digest.Validate() != nil, l.Digest.Algorithm() != ocidigest.SHA256, l.Size < 0:
		return l, r.malformed()
	case l.Size > limits.ArchiveBytes:
		return l, fmt.Errorf("registry %s: the layer of the artifact is larger than %d bytes: %w", r.display, limits.ArchiveBytes, ErrLimit)
	}
	return l, nil
}

// artifact returns the tag or digest to request. It lists tags only for a range.
func (r *address) artifact(ctx context.Context, repo *remote.Repository, ref LayerRef) (string, error) {
	switch {
	case ref.Manifest != "":
		return ref.Manifest, nil
	case ref.SemVer == "":
		return cmp.Or(ref.Tag, "latest"), nil
	}
	choose, err := newest(ref.SemVer, ref.Filter)
	if err != nil {
		return "", err
	}
	tags, err := r.plainTags(ctx, repo)
	if err != nil {
		return "", err
	}
	if tag := choose(tags); tag != "" {
		return tag, nil
	}
	near, prerelease := nearVersions(tags)
	return "", &NotFoundError{what: artifacts, Repository: r.display, Version: printable(ref.SemVer), Near: near, Prerelease: prerelease}
}

// newest returns a function that selects the tag with the highest version in a range. Tags must be
// a full version, with or without a v, and match the filter.
func newest(text, filter string) (func(tags []string) string, error) {
	if len(text) > mostPattern || len(filter) > mostPattern {
		return nil, invalidf("the version range or the tag filter is longer than %d characters", mostPattern)
	}
	within, err := semver.NewConstraint(text)
	if err != nil {
		return nil, invalidf("%q is not a version range", printable(text))
	}
	matches, err := regexp.Compile(filter)
	if err != nil {
		return nil, invalidf("%q is not a regular expression", printable(filter))
	}
	return func(tags []string) string {
		tags = slices.DeleteFunc(slices.Sorted(slices.Values(tags)), func(tag string) bool { return !isExact(tag) || !matches.MatchString(tag) })
		slices.Reverse(tags) // of equal versions, the last tag wins
		return highest(tags, within)
	}, nil
}
