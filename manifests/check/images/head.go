package images

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"slices"

	"github.com/opencontainers/go-digest"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/errcode"
)

const (
	accepted = ocispec.MediaTypeImageIndex + ", " + ocispec.MediaTypeImageManifest +
		", application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.docker.distribution.manifest.v2+json"
	// mostVariants limits the platforms that are kept for an image. With more, they count as unknown.
	mostVariants = 64
)

// method returns GET, which also shows the platforms of an index. Docker Hub gets HEAD, because it
// counts a GET as a pull, and the nodes may need all pulls of the same address or account.
func (q question) method() string {
	if slices.Contains([]string{dockerHub, "registry-1.docker.io", "registry.hub.docker.com"}, q.host) {
		return http.MethodHead
	}
	return http.MethodGet
}

// askManifest asks for an image with one request. It does not use remote.Repository, because that sends
// a second request if a response has no length.
func askManifest(ctx context.Context, client remote.Client, q question) answer {
	failed := func(err error) answer { return answer{Result: resultOf(err, q)} }
	at := url.URL{Scheme: "https", Host: q.reference().Host(), Path: "/v2/" + q.repository + "/manifests/" + q.version}
	if q.plainHTTP {
		at.Scheme = "http"
	}
	if q.mirror { // like containerd, name the original registry: a mirror for several registries needs it
		at.RawQuery = url.Values{"ns": {q.registry}}.Encode()
	}
	ctx = auth.AppendRepositoryScope(ctx, q.reference(), auth.ActionPull)
	request, err := http.NewRequestWithContext(ctx, q.method(), at.String(), nil)
	if err != nil {
		return failed(err)
	}
	request.Header.Set("Accept", accepted)
	response, err := client.Do(request)
	if err != nil {
		return failed(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, mostMetadata+1))
	switch {
	case response.StatusCode != http.StatusOK:
		a := failed(&errcode.ErrorResponse{StatusCode: response.StatusCode})
		a.retryAfter = response.Header.Get("Retry-After")
		return a
	case err != nil:
		return failed(err)
	case request.Method == http.MethodHead:
		named, err := digest.Parse(response.Header.Get("Docker-Content-Digest"))
		if err != nil {
			return failed(errMalformed)
		}
		return answer{Status: Available, Digest: named.String()}
	}
	variants, err := variantsIn(body, q.version)
	if err != nil {
		return failed(err)
	}
	return answer{Status: Available, Digest: digest.FromBytes(body).String(), variants: variants}
}

// variantsIn returns the platforms of an index; nil for a single manifest, which does not name its
// platform. version is the tag or the digest that was requested.
func variantsIn(body []byte, version string) ([]Platform, error) {
	var manifest struct {
		SchemaVersion int
		Manifests     []struct{ Platform *ocispec.Platform }
	}
	if len(body) > mostMetadata || json.Unmarshal(body, &manifest) != nil || manifest.SchemaVersion == 1 {
		return nil, errMalformed
	}
	if want, err := digest.Parse(version); err == nil && want.Algorithm().FromBytes(body) != want {
		return nil, errMalformed
	}
	var all []Platform
	for _, m := range manifest.Manifests {
		if m.Platform == nil || len(all) == mostVariants || !platformForm.MatchString(platformOf(*m.Platform).String()) {
			return nil, nil // this variant may run on the nodes
		}
		all = append(all, platformOf(*m.Platform))
	}
	return all, nil
}

// on returns the result for a pod that can run on any of the platforms. Without platforms, every
// image fits.
func (a answer) on(nodes []Platform) Result {
	fits := func(node Platform) bool { return slices.ContainsFunc(a.variants, node.runs) }
	if len(a.variants) == 0 || len(nodes) == 0 || slices.ContainsFunc(nodes, fits) {
		return a.Result
	}
	return Result{Status: WrongPlatform, Digest: a.Digest, Reason: onlyFor(a.variants)}
}
