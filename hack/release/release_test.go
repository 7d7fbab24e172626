package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/x509"
	"debug/buildinfo"
	"encoding/json"
	"errors"
	"io"
	"log"
	"maps"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/validate"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests/render/helm"
)

func must[T any](value T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		check(t, err)
		return value
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// TestExtendedRelease packages a tiny program, because the real ones take many minutes for each platform.
func TestExtendedRelease(t *testing.T) {
	server := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
	defer server.Close()
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	r := release{
		version: "v1.2.3", commit: strings.Repeat("c", 40), repository: server.Listener.Addr().String() + "/refloat",
		time: time.Unix(1_700_000_000, 0).UTC(), source: "../..", programs: t.TempDir(), out: t.TempDir(),
	}
	for _, p := range []platform{{os: "linux", arch: "amd64"}, {os: "linux", arch: "arm64"}, {os: "darwin", arch: "arm64"}} {
		build := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s -w", "-o", filepath.Join(r.programs, p.String(), "refloat"), "./testdata/tiny")
		build.Env = append(os.Environ(), "GOOS="+p.os, "GOARCH="+p.arch, "CGO_ENABLED=0")
		if out, err := build.CombinedOutput(); err != nil {
			t.Fatalf("build for %s: %v\n%s", p, err, out)
		}
	}
	check(t, write(filepath.Join(r.programs, "completions"), file{name: "refloat.bash"}, file{name: "refloat.fish"}, file{name: "refloat.zsh"}))
	for _, command := range []string{"image", "push", "files"} {
		check(t, r.run(command))
	}

	t.Run("image", func(t *testing.T) { checkImage(t, r) })
	t.Run("files", func(t *testing.T) { checkFiles(t, r) })
	t.Run("the same bytes again", func(t *testing.T) {
		again := r
		again.out = t.TempDir()
		check(t, errors.Join(again.run("image"), again.run("files")))
		for _, name := range []string{"image/index.json", "release/provenance.intoto.json"} {
			if !bytes.Equal(must(os.ReadFile(filepath.Join(r.out, name)))(t), must(os.ReadFile(filepath.Join(again.out, name)))(t)) {
				t.Errorf("%s differs", name)
			}
		}
	})
	t.Run("a program for another platform", func(t *testing.T) {
		check(t, os.Rename(filepath.Join(r.programs, "darwin_arm64/refloat"), filepath.Join(r.programs, "linux_arm64/refloat")))
		if err := r.run("image"); err == nil || !strings.Contains(err.Error(), "was built for darwin_arm64") {
			t.Errorf("error: %v", err)
		}
	})
}

func checkImage(t *testing.T, r release) {
	tag := must(r.tag())(t)
	index := must(remote.Index(tag))(t)
	entries := must(index.IndexManifest())(t).Manifests
	if len(entries) != 4 {
		t.Fatalf("want two images, each with its attestations: %+v", entries)
	}
	for _, arch := range []string{"amd64", "arm64"} {
		image := must(remote.Image(tag, remote.WithPlatform(v1.Platform{OS: "linux", Architecture: arch})))(t)
		check(t, validate.Image(image))
		config := must(image.ConfigFile())(t)
		if config.Architecture != arch || config.Config.User != "65532:65532" || !slices.Equal(config.Config.Entrypoint, []string{"/refloat"}) {
			t.Errorf("%s: config %+v", arch, config)
		}
		files := untar(t, mutate.Extract(image))
		if got := builtFor(t, files["refloat"]); got != "linux_"+arch {
			t.Errorf("the image for %s has a program for %s", arch, got)
		}
		if roots := files["etc/ssl/certs/ca-certificates.crt"].data; !x509.NewCertPool().AppendCertsFromPEM(roots) || bytes.Count(roots, []byte("BEGIN")) < 50 {
			t.Errorf("%s: CA certificates are missing", arch)
		}
		digest := must(image.Digest())(t)
		n := slices.IndexFunc(entries, func(d v1.Descriptor) bool { return d.Annotations["vnd.docker.reference.digest"] == digest.String() })
		if n < 0 {
			t.Fatalf("%s has no attestations", arch)
		}
		layers := must(must(index.Image(entries[n].Digest))(t).Layers())(t)
		for i, want := range []string{files["refloat"].digest(), r.commit} { // the SBOM, then the provenance
			data := must(io.ReadAll(must(layers[i].Compressed())(t)))(t)
			var s statement
			check(t, json.Unmarshal(data, &s))
			if s.Subject[0].Digest["sha256"] != digest.Hex || !bytes.Contains(data, []byte(want)) {
				t.Errorf("%s: the statement does not name image %s and %s: %s", arch, digest, want, data)
			}
		}
	}
}

func checkFiles(t *testing.T, r release) {
	read := func(name string) file { return file{data: must(os.ReadFile(filepath.Join(r.out, "release", name)))(t)} }
	var listed []string
	for line := range strings.Lines(string(read("checksums.txt").data)) {
		digest, name, _ := strings.Cut(strings.TrimSpace(line), "  ")
		if listed = append(listed, name); read(name).digest() != digest || !bytes.Contains(read("provenance.intoto.json").data, []byte(digest)) {
			t.Errorf("%s has another checksum, or no provenance", name)
		}
	}
	if len(listed) != 9 || len(must(os.ReadDir(filepath.Join(r.out, "release")))(t)) != 11 {
		t.Errorf("files with a checksum: %v", listed)
	}
	var krew struct {
		Spec struct {
			Platforms []struct {
				Selector         struct{ MatchLabels map[string]string }
				URI, SHA256, Bin string
			}
		}
	}
	check(t, yaml.Unmarshal(read("refloat.yaml").data, &krew))
	if len(krew.Spec.Platforms) != 3 {
		t.Errorf("krew manifest: %+v", krew)
	}
	for _, p := range krew.Spec.Platforms {
		archive := read(strings.TrimPrefix(p.URI, project+"/releases/download/v1.2.3/"))
		files := untar(t, must(gzip.NewReader(bytes.NewReader(archive.data)))(t))
		want := []string{"LICENSE", "completions/refloat.bash", "completions/refloat.fish", "completions/refloat.zsh", "refloat"}
		if got := slices.Sorted(maps.Keys(files)); !slices.Equal(got, want) {
			t.Errorf("%s has %v", p.URI, got)
		}
		if archive.digest() != p.SHA256 || builtFor(t, files[p.Bin]) != p.Selector.MatchLabels["os"]+"_"+p.Selector.MatchLabels["arch"] {
			t.Errorf("%+v does not match its archive", p)
		}
	}
	image := r.repository + ":v1.2.3"
	chart := must(helm.FromArchive(read("refloat-1.2.3.tgz").data, helm.Limits{}))(t)
	rendered := must(helm.Render(t.Context(), helm.Request{Chart: chart, ReleaseName: "refloat", Namespace: "refloat-system", KubeVersion: "v1.36.3"}))(t)
	if !bytes.Contains(must(json.Marshal(rendered.Objects))(t), []byte(image)) || !bytes.Contains(read("install.yaml").data, []byte(image)) {
		t.Errorf("the chart or install.yaml does not use image %s", image)
	}
}

func untar(t *testing.T, archive io.Reader) map[string]file {
	t.Helper()
	files := map[string]file{}
	for r := tar.NewReader(archive); ; {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		check(t, err)
		files[header.Name] = file{header.Name, header.Mode, must(io.ReadAll(r))(t)}
	}
}

func builtFor(t *testing.T, program file) string {
	t.Helper()
	if program.mode != 0o755 {
		t.Errorf("%q has mode %o", program.name, program.mode)
	}
	info := must(buildinfo.Read(bytes.NewReader(program.data)))(t)
	return setting(info, "GOOS") + "_" + setting(info, "GOARCH")
}

func TestSBOMListsModules(t *testing.T) {
	info := &buildinfo.BuildInfo{GoVersion: "go1.26.8", Deps: []*debug.Module{
		{Path: "example.com/a", Version: "v2.0.0+incompatible"},
		{Path: "example.com/b", Version: "v0.0.0", Replace: &debug.Module{Path: "example.com/fork", Version: "v1.1.0"}},
	}}
	sbom := string(must(json.Marshal(release{}.sbom(platform{programs: []program{{file{name: "one"}, info}, {file{name: "two"}, info}}})))(t))
	for purl, want := range map[string]int{"stdlib@1.26.8": 1, "example.com/a@v2.0.0%2Bincompatible": 1, "example.com/fork@v1.1.0": 1, "example.com/b": 0} {
		if got := strings.Count(sbom, "pkg:golang/"+purl); got != want {
			t.Errorf("%s is listed %d times, want %d", purl, got, want)
		}
	}
}

func TestCheckVersion(t *testing.T) {
	for version, valid := range map[string]bool{
		"v1.2.3": true, "v1.2.3-rc.1": true, "v0.1.0-5-g13a308c-dirty": true, "": false, "13a308c": false, "1.2.3": false, "v1.2": false, "v1.2.3+a": false,
	} {
		if err := (release{version: version}).checkVersion(); (err == nil) != valid {
			t.Errorf("%q: %v", version, err)
		}
	}
}
