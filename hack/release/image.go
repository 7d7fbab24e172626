package main

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

func (r release) imageDir() string { return filepath.Join(r.out, "image") }

func (r release) tag() (name.Tag, error) {
	return name.NewTag(r.repository+":"+r.version, name.StrictValidation)
}

// writeImage writes an OCI layout with an image for each Linux platform.
func (r release) writeImage() error {
	if _, err := r.tag(); err != nil {
		return fmt.Errorf("IMAGE and VERSION: %w", err)
	}
	index, err := r.index()
	if err != nil {
		return err
	}
	if err := os.RemoveAll(r.imageDir()); err != nil {
		return err
	}
	dir, err := layout.Write(r.imageDir(), empty.Index)
	if err != nil {
		return err
	}
	if err := dir.AppendIndex(index, layout.WithAnnotations(map[string]string{"org.opencontainers.image.ref.name": r.version})); err != nil {
		return err
	}
	fmt.Println(r.imageDir())
	return nil
}

// pushImage sends the written image to its repository, with the credentials of docker login.
func (r release) pushImage(ctx context.Context) error {
	tag, err := r.tag()
	if err != nil {
		return err
	}
	dir, err := layout.ImageIndexFromPath(r.imageDir())
	if err != nil {
		return err
	}
	listed, err := dir.IndexManifest()
	if err != nil {
		return err
	}
	if len(listed.Manifests) != 1 {
		return fmt.Errorf("%s does not have exactly one image; run make image", r.imageDir())
	}
	digest := listed.Manifests[0].Digest
	index, err := dir.ImageIndex(digest)
	if err != nil {
		return err
	}
	if err := remote.WriteIndex(tag, index, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
		return fmt.Errorf("push %s: %w", tag, err)
	}
	fmt.Printf("%s@%s\n", tag, digest)
	return nil
}

func (r release) index() (v1.ImageIndex, error) {
	platforms, err := r.platforms()
	if err != nil {
		return nil, err
	}
	var entries []mutate.IndexAddendum
	for _, p := range platforms {
		if p.os != "linux" {
			continue
		}
		image, err := r.image(p)
		if err != nil {
			return nil, fmt.Errorf("build the image for %s: %w", p, err)
		}
		attestations, err := r.attestations(p, image)
		if err != nil {
			return nil, fmt.Errorf("describe the image for %s: %w", p, err)
		}
		entries = append(entries, mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: p.os, Architecture: p.arch}}}, attestations)
	}
	if len(entries) == 0 {
		return nil, fmt.Errorf("%s has no programs for Linux", r.programs)
	}
	return mutate.AppendManifests(empty.Index, entries...), nil
}

// scratch returns an OCI image with only these layers.
func scratch(config *v1.ConfigFile, layers ...mutate.Addendum) (v1.Image, error) {
	config.RootFS.Type = "layers"
	image, err := mutate.ConfigFile(mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON), config)
	if err != nil {
		return nil, err
	}
	return mutate.Append(image, layers...)
}

func (r release) image(p platform) (v1.Image, error) {
	license, err := r.license()
	if err != nil {
		return nil, err
	}
	files := []file{
		license,
		{"etc/", 0o755, nil}, {"etc/ssl/", 0o755, nil}, {"etc/ssl/certs/", 0o755, nil},
		{"etc/ssl/certs/ca-certificates.crt", 0o644, certificates()},
		{"tmp/", 0o1777, nil},
	}
	for _, program := range p.programs {
		files = append(files, program.file)
	}
	data, err := r.archive(files)
	if err != nil {
		return nil, err
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil }
	layer, err := tarball.LayerFromOpener(open, tarball.WithMediaType(types.OCILayer))
	if err != nil {
		return nil, err
	}
	return scratch(&v1.ConfigFile{
		OS: p.os, Architecture: p.arch, Created: v1.Time{Time: r.time},
		Config: v1.Config{
			Entrypoint: []string{"/refloat"}, User: "65532:65532", Env: []string{"PATH=/", "HOME=/tmp"},
			Labels: map[string]string{
				"org.opencontainers.image.source": project, "org.opencontainers.image.licenses": "Apache-2.0",
				"org.opencontainers.image.version": r.version, "org.opencontainers.image.revision": r.commit,
			},
		},
	}, mutate.Addendum{Layer: layer, History: v1.History{Created: v1.Time{Time: r.time}, CreatedBy: "make image"}})
}

// certificates returns Mozilla's root certificates in the version that go.mod pins. It leaves out
// those that Mozilla distrusts in part, because a PEM file cannot express that.
func certificates() []byte {
	var out []byte
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})...)
		}
	}
	return out
}

// attestations returns the SBOM and the provenance of an image as an entry of the index, in the form
// that BuildKit uses. They are then copied with the image, also to registries without referrers.
func (r release) attestations(p platform, image v1.Image) (mutate.IndexAddendum, error) {
	digest, err := image.Digest()
	if err != nil {
		return mutate.IndexAddendum{}, err
	}
	about := []subject{{r.repository, map[string]string{digest.Algorithm: digest.Hex}}}
	var layers []mutate.Addendum
	for _, s := range []statement{{statementType, about, spdxType, r.sbom(p)}, r.provenance("image", about, p)} {
		data, err := json.Marshal(s)
		if err != nil {
			return mutate.IndexAddendum{}, err
		}
		layers = append(layers, mutate.Addendum{
			Layer: static.NewLayer(data, "application/vnd.in-toto+json"), Annotations: map[string]string{"in-toto.io/predicate-type": s.PredicateType},
		})
	}
	manifest, err := scratch(&v1.ConfigFile{OS: "unknown", Architecture: "unknown"}, layers...)
	return mutate.IndexAddendum{Add: manifest, Descriptor: v1.Descriptor{
		Platform:    &v1.Platform{OS: "unknown", Architecture: "unknown"},
		Annotations: map[string]string{"vnd.docker.reference.type": "attestation-manifest", "vnd.docker.reference.digest": digest.String()},
	}}, err
}
