package main

import (
	"net/http"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/rogpeppe/go-internal/testscript"

	"github.com/refloat-dev/refloat/providers/local/registry"
)

// TestImages runs the real command with the registry of the sandbox.
func TestImages(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var filled atomic.Bool
	r, err := registry.Start(t.Context(), "127.0.0.1:0", func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
			_, password, _ := request.BasicAuth()
			if strings.HasPrefix(request.URL.Path, "/v2/private/") && filled.Load() && password != "canary-7f" {
				w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			next.ServeHTTP(w, request)
		})
	})
	must(err)
	t.Cleanup(func() { must(r.Close()) })
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{OS: "linux", Architecture: "amd64"})
	must(err)
	digest, err := image.Digest()
	must(err)
	file := filepath.Join(t.TempDir(), "image.tar")
	must(tarball.WriteToFile(file, name.MustParseReference("example.com/web:1"), image))
	must(r.Add(t.Context(), "example.com/web:1", file))
	must(r.Add(t.Context(), "example.com/private/db:1", file))
	filled.Store(true)
	runScripts(scriptT{T: t}, testscript.Params{
		Dir: "testdata/images",
		Setup: func(env *testscript.Env) error {
			env.Setenv("MIRROR", "--mirror=oci://example.com=oci://"+r.Address)
			env.Setenv("REGISTRY", r.Address)
			env.Setenv("DIGEST", digest.String())
			return nil
		},
	})
}
