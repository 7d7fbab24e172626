package chart

import (
	"cmp"
	"context"
	"regexp"
	"slices"

	"github.com/refloat-dev/refloat/manifests/source/versions"
)

// mostPattern limits the length of a tag filter.
const mostPattern = 256

// LayerRef identifies a layer of an OCI artifact. It does not have to contain a chart.
type LayerRef struct {
	// Ref has an address that starts with oci://, and no Name. Without a MediaType, the first layer is used.
	Ref
	// The artifact is selected by Manifest, else by SemVer, else by Tag. If all are empty, it is the tag latest.
	// SemVer is a range, and Filter a regular expression that tags must also match.
	SemVer, Filter, Tag string
}

// Layer is a layer of an artifact.
type Layer struct {
	Data []byte
	// Manifest is the digest of the artifact's manifest, and Digest that of the layer.
	Manifest, Digest string

	downloaded bool
}

// FetchLayer returns one layer. If both digests are set and the layer is in the cache, it does not
// use the network. It returns the same errors as Fetch.
func (f *Fetcher) FetchLayer(ctx context.Context, ref LayerRef) (*Layer, error) {
	ref.Version = cmp.Or(ref.Manifest, ref.SemVer, ref.Tag, "latest")
	r, err := newAddress(ref.Ref)
	if err != nil {
		return nil, err
	}
	r.what, r.artifact = artifacts, ref
	if r.url.Scheme != "oci" {
		return nil, Invalidf("registry %s: its address must start with oci://", r.display)
	}
	got, err := f.read(ctx, r)
	if err != nil {
		return nil, err
	}
	if ref.Digest != "" && got.Digest != ref.Digest {
		return nil, Invalidf("registry %s: the layer of %s has the digest %s, not %s",
			r.display, printable(r.ref.Version), got.Digest, ref.Digest)
	}
	f.keep(got)
	return got, nil
}

// artifactTag returns the tag to request. For a range, it is the one with the highest version. Such
// tags must be a full version, with or without a v, and match the filter.
func (r *session) artifactTag(ctx context.Context) (string, error) {
	text, filter := r.artifact.SemVer, r.artifact.Filter
	if text == "" {
		return r.ref.Version, nil
	}
	if len(filter) > mostPattern {
		return "", Invalidf("the tag filter is longer than %d characters", mostPattern)
	}
	matches, err := regexp.Compile(filter)
	if err != nil {
		return "", Invalidf("%q is not a regular expression", printable(filter))
	}
	tags, err := r.tags(ctx)
	if err != nil {
		return "", err
	}
	candidates := slices.Sorted(slices.Values(tags))
	candidates = slices.DeleteFunc(candidates, func(tag string) bool { return !matches.MatchString(tag) })
	slices.Reverse(candidates) // of equal versions, the last tag wins
	if tag, err := highest(candidates, text, versions.Spelling{}); tag != "" || err != nil {
		return tag, err
	}
	return "", r.noVersion(tags)
}
