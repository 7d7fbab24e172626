package assets

import (
	"archive/tar"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"runtime"
	"slices"
	"strings"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/content"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
)

// fromImage returns the program from its official image; "" if it must be built.
func (f *finder) fromImage(ctx context.Context, r recipe) string {
	if f.intact(r.name, r.version) == "" && f.From.Images != "" {
		err := f.store(ctx, r.name, r.version, func(path string) error { return pull(ctx, f.From.Images, r, path) })
		if f.reportDownload(string(r.name)+" "+r.version, f.From.Images, err) && len(r.edits) > 0 {
			f.Progress(fmt.Sprintf("The official %s serves its webhooks on all interfaces; only a build from source limits them to loopback",
				r.name))
		}
	}
	return f.intact(r.name, r.version)
}

// pull writes the program of an image to a file.
func pull(ctx context.Context, registry string, r recipe, to string) error {
	scheme, host, _ := strings.Cut(registry, "://")
	repo, err := remote.NewRepository(host + "/" + r.image)
	if err != nil {
		return err
	}
	repo.PlainHTTP, repo.Client = scheme == "http", &auth.Client{Client: web}
	var options oras.FetchBytesOptions
	options.TargetPlatform = &ocispec.Platform{OS: "linux", Architecture: runtime.GOARCH}
	_, data, err := oras.FetchBytes(ctx, repo, repo.Reference.Reference, options)
	if err != nil {
		return err
	}
	var image ocispec.Manifest
	if err := json.Unmarshal(data, &image); err != nil {
		return err
	}
	for _, layer := range slices.Backward(image.Layers) {
		if found, err := extract(ctx, repo, layer, r.inImage, to); found || err != nil {
			return err
		}
	}
	return fmt.Errorf("the image has no file %s", r.inImage)
}

// extract copies a file out of a layer and verifies the digest of the layer.
func extract(ctx context.Context, repo content.Fetcher, layer ocispec.Descriptor, name, to string) (found bool, err error) {
	blob, err := repo.Fetch(ctx, layer)
	if err != nil {
		return false, err
	}
	defer blob.Close()
	checked := content.NewVerifyReader(blob, layer)
	plain, err := gzip.NewReader(checked)
	if err != nil {
		return false, err
	}
	for files := tar.NewReader(io.LimitReader(plain, 2*maxProgram)); ; {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err == nil && header.Typeflag == tar.TypeReg && path.Join("/", header.Name) == "/"+name {
			found, err = true, writeProgram(to, files)
		}
		if err != nil {
			return false, err
		}
	}
	_, err = io.Copy(io.Discard, checked)
	return found, cmp.Or(err, checked.Verify())
}
