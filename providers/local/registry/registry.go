// Package registry is an image registry for closed networks and for tests. It serves images from
// files, and accepts pushes. It has no authentication, so it must listen on loopback only.
package registry

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"debug/elf"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/opencontainers/go-digest"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
)

// Registry is a running registry.
type Registry struct {
	// Address is its host and port.
	Address string
	server  *http.Server
	dir     string
}

// Start starts a registry on a loopback address. Port 0 selects a free port. wrap can change the
// handler, or be nil. The layers are in a temporary directory until Close.
func Start(ctx context.Context, address string, wrap func(http.Handler) http.Handler) (*Registry, error) {
	if host, _, _ := net.SplitHostPort(address); !net.ParseIP(host).IsLoopback() {
		return nil, fmt.Errorf("the registry has no authentication and cannot listen on %q. Use 127.0.0.1:PORT", address)
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "refloat-registry-")
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	handler := registry.New(registry.WithBlobHandler(registry.NewDiskBlobHandler(dir)), registry.Logger(log.New(io.Discard, "", 0)))
	if wrap != nil {
		handler = wrap(handler)
	}
	r := &Registry{Address: l.Addr().String(), dir: dir, server: &http.Server{Handler: handler, ReadHeaderTimeout: time.Minute}}
	go func() { _ = r.server.Serve(l) }() // until Close
	return r, nil
}

// loader is the user agent of Add.
const loader = "refloat-registry"

// Until returns a wrapper for Start that holds all requests except those of Add until loaded is
// closed. An early client would otherwise learn that an image does not exist.
func Until(loaded <-chan struct{}) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if !strings.HasPrefix(r.UserAgent(), loader) {
				select {
				case <-loaded:
				case <-r.Context().Done():
					return
				}
			}
			next.ServeHTTP(w, r)
		})
	}
}

// Close stops the registry and removes its images.
func (r *Registry) Close() error { return errors.Join(r.server.Close(), os.RemoveAll(r.dir)) }

// Add stores the image in a file under a tag such as example.com/shop/web:1. As in every mirror, the
// name of the original registry is not part of the path. For the file, see Load.
func (r *Registry) Add(ctx context.Context, tag, file string) error {
	original, err := name.NewTag(tag)
	if err != nil {
		return fmt.Errorf("%q is not the name of an image with a tag", tag)
	}
	repository, err := remote.NewRepository(r.Address + "/" + original.RepositoryStr())
	if err != nil {
		return err
	}
	client := &auth.Client{Client: &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}}
	client.SetUserAgent(loader)
	repository.Client, repository.PlainHTTP = client, true
	image, err := Load(file)
	if err != nil {
		return err
	}
	return push(ctx, repository, image, original.TagStr())
}

// push writes the manifest last, so that the tag never names an incomplete image.
func push(ctx context.Context, to *remote.Repository, image v1.Image, tag string) error {
	layers, errLayers := image.Layers()
	config, errConfig := image.RawConfigFile()
	manifest, errManifest := image.RawManifest()
	mediaType, errType := image.MediaType()
	if err := errors.Join(errLayers, errConfig, errManifest, errType); err != nil {
		return err
	}
	for _, layer := range layers {
		if err := pushLayer(ctx, to, layer); err != nil {
			return err
		}
	}
	if _, err := oras.PushBytes(ctx, to.Blobs(), "", config); err != nil {
		return err
	}
	_, err := oras.TagBytes(ctx, to, string(mediaType), manifest, tag)
	return err
}

func pushLayer(ctx context.Context, to *remote.Repository, layer v1.Layer) error {
	hash, errHash := layer.Digest()
	size, errSize := layer.Size()
	if err := errors.Join(errHash, errSize); err != nil {
		return err
	}
	content, err := layer.Compressed()
	if err != nil {
		return err
	}
	defer content.Close()
	return to.Blobs().Push(ctx, ocispec.Descriptor{Digest: digest.Digest(hash.String()), Size: size}, io.NopCloser(content))
}

// Load returns the image in a file. The file is an archive of docker save or podman save, or a
// statically linked program, which becomes the entry point of an image with only this file.
func Load(file string) (v1.Image, error) {
	program, err := elf.Open(file)
	if err != nil {
		image, err := tarball.ImageFromPath(file, nil)
		if err != nil {
			return nil, fmt.Errorf("%s is neither a Linux program nor an archive with one image: %w", file, err)
		}
		return image, nil
	}
	defer func() { _ = program.Close() }()
	for _, p := range program.Progs {
		if p.Type == elf.PT_INTERP {
			return nil, fmt.Errorf("%s needs shared libraries. Link it statically; for Go, set CGO_ENABLED=0", file)
		}
	}
	return ofProgram(file)
}

func ofProgram(file string) (v1.Image, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var archive bytes.Buffer
	files := tar.NewWriter(&archive)
	if err := files.WriteHeader(&tar.Header{Name: filepath.Base(file), Mode: 0o755, Size: int64(len(content))}); err != nil {
		return nil, err
	}
	if _, err := files.Write(content); err != nil {
		return nil, err
	}
	if err := files.Close(); err != nil {
		return nil, err
	}
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(archive.Bytes())), nil },
		tarball.WithCompressionLevel(gzip.BestSpeed), tarball.WithCompressedCaching)
	if err != nil {
		return nil, err
	}
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{
		OS: "linux", Architecture: runtime.GOARCH, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{Entrypoint: []string{"/" + filepath.Base(file)}, User: "65532:65532"},
	})
	if err != nil {
		return nil, err
	}
	return mutate.AppendLayers(image, layer)
}
