//go:build real && linux

package image

import (
	"archive/tar"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"github.com/refloat-dev/refloat/providers/local/registry"
)

const version = "v0.0.0-test"

// release builds the image and the chart with the targets of a release. It returns the registry with the
// image example.com/refloat, and the file of the chart.
func release(t *testing.T, dir string) (address, chart string) {
	t.Helper()
	r, err := registry.Start(t.Context(), "127.0.0.1:0", nil)
	must(t, err)
	t.Cleanup(func() { must(t, r.Close()) })
	must(t, r.Add(t.Context(), "example.com/base:1", baseImage(t, dir)))
	run(t, "make", "-C", "../../..", "image", "VERSION="+version, "IMAGE="+r.Address+"/refloat", "BASE_IMAGE="+r.Address+"/base:1", "PLATFORMS=linux/"+runtime.GOARCH)
	run(t, "go", "run", "../../../hack/chart", version, "example.com/refloat", dir)
	return r.Address, filepath.Join(dir, "refloat-"+version[1:]+".tgz")
}

// baseImage writes an image that has only /tmp, so that the test needs no network. That is less than the base of
// a release has: there are no users, time zones or CA certificates.
func baseImage(t *testing.T, dir string) string {
	t.Helper()
	var archive bytes.Buffer
	files := tar.NewWriter(&archive)
	must(t, files.WriteHeader(&tar.Header{Typeflag: tar.TypeDir, Name: "tmp/", Mode: 0o1777}))
	must(t, files.Close())
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(archive.Bytes())), nil })
	must(t, err)
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{OS: "linux", Architecture: runtime.GOARCH, RootFS: v1.RootFS{Type: "layers"}})
	must(t, err)
	image, err = mutate.AppendLayers(image, layer)
	must(t, err)
	file := filepath.Join(dir, "base.tar")
	must(t, tarball.WriteToFile(file, name.MustParseReference("example.com/base:1"), image))
	return file
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	return string(text)
}
