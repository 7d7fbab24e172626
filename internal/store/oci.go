package store

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/content"
	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/credentials"
	"oras.land/oras-go/v2/registry/remote/errcode"
	"oras.land/oras-go/v2/registry/remote/retry"

	"github.com/refloat-dev/refloat/internal/imagemirror"
)

const (
	artifactType = "application/vnd.refloat.file.v1"
	layerType    = artifactType + ".age"
	// epoch replaces the time of creation, so that the same file always has the same manifest.
	epoch = "1970-01-01T00:00:00Z"
	// maxTagPage limits a page of tags, in bytes. Some registries send all tags in one page.
	maxTagPage = 64 << 20
	// manifestAttempts limits how often a manifest is sent.
	manifestAttempts = 5

	errOtherArtifact invalid = "it is not an artifact of Refloat"
	errDigest        invalid = "the content does not match its digest"
	errDockerConfig  problem = "the Docker configuration cannot be read, or its credential helper failed. Check config.json in DOCKER_CONFIG or ~/.docker"
)

// ociRepository is a target that has an artifact with one layer and a tag for each file.
type ociRepository struct{ ref registry.Reference }

func newRegistry(address string) (target, error) {
	ref, err := registry.ParseReference(strings.TrimSuffix(address, "/"))
	if err != nil || ref.Reference != "" {
		return nil, errors.New("the URL of a registry must be oci://HOST/REPOSITORY, in lowercase and without a tag")
	}
	return ociRepository{ref}, nil
}

func (o ociRepository) address(name string) string {
	return strings.TrimSuffix("oci://"+o.ref.String()+":"+name, ":")
}

// with connects to the repository for f, and explains its error.
func (o ociRepository) with(name string, f func(*remote.Repository) error) error {
	client := boundedClient(nil)
	defer client.CloseIdleConnections()
	retrying := &http.Client{Transport: retry.NewTransport(client.Transport), CheckRedirect: client.CheckRedirect}
	err := f(&remote.Repository{
		Reference: o.ref, MaxMetadataBytes: maxTagPage,
		PlainHTTP: imagemirror.IsLoopback((&url.URL{Host: o.ref.Registry}).Hostname()),
		Client:    &auth.Client{Client: retrying, Cache: auth.NewCache(), Credential: dockerCredential},
	})
	if response, ok := errors.AsType[*errcode.ErrorResponse](err); ok {
		err = registryAnswer(response)
	}
	switch {
	case errors.Is(err, errdef.ErrNotFound):
		err = errNotFound
	case errors.Is(err, auth.ErrBasicCredentialNotFound):
		err = registryAnswer(&errcode.ErrorResponse{StatusCode: http.StatusUnauthorized})
	case errors.Is(err, content.ErrMismatchedDigest):
		err = errDigest
	}
	return failed(o.address(name), err)
}

func dockerCredential(ctx context.Context, host string) (auth.Credential, error) {
	config, err := credentials.NewStoreFromDocker(credentials.StoreOptions{})
	if err != nil {
		return auth.EmptyCredential, errDockerConfig // the cause may quote the file
	}
	credential, err := credentials.Credential(config)(ctx, host)
	if err != nil {
		return auth.EmptyCredential, errDockerConfig
	}
	return credential, nil
}

func registryAnswer(response *errcode.ErrorResponse) error {
	code, advice := "", ""
	if len(response.Errors) > 0 {
		code = response.Errors[0].Code
	}
	switch {
	case code == errcode.ErrorCodeNameUnknown && response.Method == http.MethodGet:
		return errNotFound
	case response.StatusCode == http.StatusUnauthorized, response.StatusCode == http.StatusForbidden:
		advice = "Check the credentials of 'docker login' or DOCKER_CONFIG, and their rights"
	case response.Method == http.MethodDelete:
		advice = "Allow deletions in the registry, or give it a cleanup policy"
	}
	return answered(response.StatusCode, code, advice)
}

func (o ociRepository) put(ctx context.Context, name string, file []byte) error {
	return o.with("", func(repository *remote.Repository) error {
		layer, err := oras.PushBytes(ctx, repository, layerType, file)
		if err != nil {
			return err
		}
		// The title is the file name for 'oras pull'. It also gives each tag a manifest of its own.
		layer.Annotations = map[string]string{ocispec.AnnotationTitle: name}
		// All artifacts share their config. While another request pushes it, Distribution can refuse a manifest.
		for attempt := 1; ; attempt++ {
			err := tagArtifact(ctx, repository, layer, name)
			if response, ok := errors.AsType[*errcode.ErrorResponse](err); !ok || response.StatusCode != http.StatusBadRequest || attempt == manifestAttempts {
				return err
			}
			select {
			case <-ctx.Done():
				return err
			case <-time.After(time.Duration(attempt) * 100 * time.Millisecond):
			}
		}
	})
}

func tagArtifact(ctx context.Context, repository *remote.Repository, layer ocispec.Descriptor, name string) error {
	// Registries accept the manifest of OCI 1.0 more widely than that of 1.1.
	manifest, err := oras.PackManifest(ctx, repository, oras.PackManifestVersion1_0, artifactType, oras.PackManifestOptions{
		Layers:              []ocispec.Descriptor{layer},
		ManifestAnnotations: map[string]string{ocispec.AnnotationCreated: epoch},
	})
	if err != nil {
		return err
	}
	return repository.Tag(ctx, manifest, name)
}

func (o ociRepository) list(ctx context.Context, _ string) (names []string, err error) {
	err = o.with("", func(repository *remote.Repository) error {
		// No page size is requested: a registry may cut the list without a link to the next page.
		return repository.Tags(ctx, "", func(page []string) error {
			if names = append(names, page...); len(names) > maxNames {
				return errTooMany
			}
			return nil
		})
	})
	return names, err
}

func (o ociRepository) get(ctx context.Context, name string, limit int64) (file []byte, err error) {
	err = o.with(name, func(repository *remote.Repository) error {
		_, raw, err := oras.FetchBytes(ctx, repository, name, oras.DefaultFetchBytesOptions)
		if errors.Is(err, errdef.ErrSizeExceedsLimit) {
			return errOtherArtifact
		} else if err != nil {
			return err
		}
		var manifest ocispec.Manifest
		if json.Unmarshal(raw, &manifest) != nil || len(manifest.Layers) != 1 {
			return errOtherArtifact
		}
		layer := manifest.Layers[0]
		if layer.MediaType != layerType || layer.Digest.Validate() != nil {
			return errOtherArtifact
		}
		body, err := repository.Blobs().Fetch(ctx, layer)
		if err != nil {
			return err
		}
		defer body.Close()
		verified := content.NewVerifyReader(body, layer) // content.ReadAll refuses more than 32 MiB
		if file, err = readAll(verified, layer.Size, limit); err != nil {
			return err
		}
		return verified.Verify()
	})
	return file, err
}

// delete deletes the tag and the manifest. A registry may support only one of the two, or keep the
// tag of a deleted manifest.
func (o ociRepository) delete(ctx context.Context, name string) error {
	return o.with(name, func(repository *remote.Repository) error {
		manifest, err := repository.Resolve(ctx, name)
		if err == nil {
			untagged := untag(ctx, repository, name)
			if err = repository.Delete(ctx, manifest); untagged {
				return nil
			}
		}
		if errors.Is(err, errdef.ErrNotFound) {
			return nil
		}
		return err
	})
}

// untag reports whether the registry deleted a tag. oras-go deletes only by digest.
func untag(ctx context.Context, repository *remote.Repository, tag string) bool {
	ref := repository.Reference
	u := url.URL{Scheme: "https", Host: ref.Host(), Path: "/v2/" + ref.Repository + "/manifests/" + tag}
	if repository.PlainHTTP {
		u.Scheme = "http"
	}
	request, err := http.NewRequestWithContext(auth.AppendRepositoryScope(ctx, ref, auth.ActionDelete), http.MethodDelete, u.String(), nil)
	if err != nil {
		return false
	}
	response, err := repository.Client.Do(request)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	return response.StatusCode == http.StatusAccepted
}
