package source

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"

	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/oci"
)

// OCIReference asks for an artifact in a registry.
type OCIReference struct {
	// URL begins with oci://.
	URL string
	// Digest wins over SemVer, and SemVer over Tag. SemverFilter applies to SemVer.
	Digest, Tag, SemVer, SemverFilter string
	// MediaType selects the layer; "" for the first one.
	MediaType string
	// Copy keeps the layer as it is and does not unpack it.
	Copy bool
	// Insecure allows plain HTTP.
	Insecure bool
	// Provider is the provider of access tokens; "" and generic mean none.
	Provider string
	// Credentials are the data of the Secret in secretRef, and Certificates those of certSecretRef;
	// nil for none.
	Credentials, Certificates map[string][]byte
}

// OCIArtifact is an unpacked artifact.
type OCIArtifact struct {
	Files fs.FS
	// Digest is the digest of the manifest, sha256:….
	Digest string
	// Warnings are about the content.
	Warnings []string
}

// Ref returns the request for package chart, without its version.
func (q OCIReference) Ref() (chart.Ref, error) {
	auth, err := chart.AuthFrom(q.URL, q.Credentials, q.Certificates)
	return chart.Ref{
		Repository: q.URL, PlainHTTP: q.Insecure, Auth: auth, MediaType: q.MediaType, Manifest: q.Digest, Provider: q.Provider,
	}, err
}

// Layer fetches and unpacks an artifact with manifests. Its errors are like those of Chart.
func (r *Resolver) Layer(ctx context.Context, q OCIReference) (*OCIArtifact, error) {
	a := r.resolve(ctx, q)
	return a.artifact, a.err
}

func (q OCIReference) fetch(ctx context.Context, r *Resolver) answer {
	pin := Pin{URL: Address(q.URL), Requested: artifactOf(q)}
	if err := cmp.Or(r.policy.Allow(q.URL, false, q.Tag, q.SemVer, q.Digest), pin.recordable()); err != nil {
		return answer{err: err}
	}
	if r.artifacts++; r.artifacts > mostArtifacts {
		return answer{err: fmt.Errorf("more than %d artifacts in one plan: split the plan", mostArtifacts)}
	}
	layer, err := r.pull(ctx, pin, q)
	if err != nil {
		return answer{err: r.failed(ctx, pin.URL+", "+pin.Requested, err, isDenied(err), q.Provider)}
	}
	pin.Revision, pin.Digest = layer.Manifest, layer.Digest
	artifact, err := r.unpack(pin.URL, layer)
	return answer{artifact: artifact, pin: pin, err: err}
}

func (r *Resolver) pull(ctx context.Context, key Pin, q OCIReference) (*chart.Layer, error) {
	ref, err := q.Ref()
	if err != nil {
		return nil, err
	}
	if ref, err = r.options.Mirrors.Redirect(ref); err != nil {
		return nil, err
	}
	ref.InputName = fmt.Sprintf("artifact %s, %s", key.URL, key.Requested)
	if pin, ok := r.pinned(key); ok {
		ref.Manifest, ref.Digest = pin.Revision, pin.Digest
	}
	return r.fetcher.FetchLayer(ctx, chart.LayerRef{Ref: ref, SemVer: q.SemVer, Filter: q.SemverFilter, Tag: q.Tag})
}

func (r *Resolver) unpack(address string, layer *chart.Layer) (*OCIArtifact, error) {
	if r.unpacked >= mostUnpacked {
		return nil, fmt.Errorf("all artifacts together expand to more than %d bytes: %w", mostUnpacked, oci.ErrLimit)
	}
	files, err := oci.Unpack(layer.Data, oci.Limits{Bytes: min(mostUnpacked-r.unpacked, mostUnpacked/2)})
	if err != nil {
		return nil, fmt.Errorf("artifact %s@%s: %w", address, layer.Manifest, err)
	}
	r.unpacked += files.Bytes
	out := &OCIArtifact{Files: files.Files, Digest: layer.Manifest}
	if files.Links > 0 {
		out.Warnings = append(out.Warnings, fmt.Sprintf("artifact %s@%.19s: %d links are ignored, as in Flux, for example %s",
			address, layer.Manifest, files.Links, files.First))
	}
	return out, nil
}

// artifactOf describes the requested version in words.
func artifactOf(q OCIReference) string {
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
