package assets

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/opencontainers/go-digest"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
)

func layerOf(content string) string {
	var layer bytes.Buffer
	zipped := gzip.NewWriter(&layer)
	files := tar.NewWriter(zipped)
	for _, name := range []string{"manager", "./usr/local/bin/kwok", "usr/local/bin/etcd", "coredns", "pause"} {
		files.WriteHeader(&tar.Header{Name: name, Size: int64(len(content))})
		files.Write([]byte(content))
	}
	files.Close()
	zipped.Close()
	return layer.String()
}

// publisher serves releases and images whose checksums are those of "program". The Go command is
// removed from PATH, so that a build shows as an error.
func publisher(t *testing.T, served string) (*Sources, *atomic.Int64) {
	t.Setenv("PATH", "")
	t.Setenv(EnvDir, "")
	describe := func(kind, data string) string {
		return fmt.Sprintf(`{"mediaType":%q,"digest":%q,"size":%d,"platform":{"os":"linux","architecture":%q}}`, kind, digest.FromString(data), len(data), runtime.GOARCH)
	}
	image := `{"layers":[` + describe(ocispec.MediaTypeImageLayerGzip, layerOf("program")) + `]}`
	index := `{"manifests":[` + describe(ocispec.MediaTypeImageManifest, image) + `]}`
	requests := &atomic.Int64{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		kind, body := "text/plain", served
		switch at := r.URL.Path; {
		case served == "":
			w.WriteHeader(http.StatusServiceUnavailable)
		case at == "/stable-1.37.txt":
			body = "v1.37.2\n"
		case strings.HasSuffix(at, ".sha256"):
			body = digest.FromString("program").Encoded()
		case strings.Contains(at, "/manifests/sha256:"):
			kind, body = ocispec.MediaTypeImageManifest, image
		case strings.Contains(at, "/manifests/"):
			kind, body = ocispec.MediaTypeImageIndex, index
		case strings.Contains(at, "/blobs/"):
			layer := []byte(layerOf("program"))
			layer[4] = served[0] - 'p' // the time in the header: only the digest shows the change
			body = string(layer)
		}
		w.Header().Set("Content-Type", kind)
		io.WriteString(w, body)
	}))
	t.Cleanup(server.Close)
	return &Sources{Releases: server.URL, Images: server.URL}, requests
}

func TestDownloadsAreCached(t *testing.T) {
	from, _ := publisher(t, "program")
	cache := t.TempDir()
	t.Setenv(EnvOffline, "1")
	if *Official() != (Sources{}) {
		t.Errorf("offline sources: %+v", Official())
	}
	for _, o := range []Options{{From: from, Version: "1.37"}, {From: Official(), Version: AnyVersion}} {
		o.Cache, o.Containers, o.Progress = cache, true, func(line string) { t.Log(line) }
		b, err := Get(t.Context(), o)
		if err != nil || b.Version != "v1.37.2" {
			t.Fatalf("%+v, %v", b, err)
		}
		for _, file := range []string{b.Component("etcd"), b.Component("kube-scheduler"), b.Kwok, b.ClusterAPICore, b.Node[Kubelet], b.Node[KubeProxy], b.Node[CoreDNS], b.Node[Pause]} {
			if data, err := os.ReadFile(file); string(data) != "program" {
				t.Errorf("%s: %q, %v", file, data, err)
			}
		}
	}
}

func TestFailedDownloadLeadsToABuild(t *testing.T) {
	for _, test := range []struct {
		name         Name
		served, want string
		requests     int64
	}{{Kubernetes, "changed", "published checksum", 5}, {Kwok, "changed", "mismatched digest", 3}, {Kubernetes, "", "503", 6}, {Kwok, "", "503", 3}} {
		from, requests := publisher(t, test.served)
		b := &bench{options: Options{Cache: t.TempDir(), From: from, Only: []Name{test.name}}}
		message := ""
		b.options.Progress = func(line string) { message += line }
		_, err := Get(t.Context(), b.options)
		if !errors.Is(err, exec.ErrNotFound) || !strings.Contains(message, test.want) || requests.Load() != test.requests || len(b.left(t)) > 0 {
			t.Errorf("%+v: %v after %d requests, left %v: %s", test, err, requests.Load(), b.left(t), message)
		}
	}
}

func TestCondaComesFirst(t *testing.T) {
	from, _ := publisher(t, "program")
	from.Conda = filepath.Join(t.TempDir(), "micromamba")
	writeProgram(from.Conda, strings.NewReader(`#!/bin/sh
PATH=/usr/bin:/bin; mkdir -p "$5/bin" && cd "$5/bin" || exit
for p in apiserver controller-manager scheduler; do printf '#!/bin/sh\necho Kubernetes v1.34.3' >kube-$p; done
chmod +x kube-*`))
	for wanted, want := range map[string]string{AnyVersion: "v1.34.3", "1.34": "v1.34.3", "1.34.30": "v1.34.30", "": KubernetesVersion, "1.32": "", "1.3": ""} {
		if b, err := Get(t.Context(), Options{Cache: t.TempDir(), From: from, Version: wanted}); b.Version != want {
			t.Errorf("%q: got %q (%v), want %q", wanted, b.Version, err, want)
		}
	}
}

func TestOnlyThePinnedVersionIsBuilt(t *testing.T) {
	from, _ := publisher(t, "")
	_, err := Get(t.Context(), Options{Cache: t.TempDir(), From: from, Version: "1.35", Only: []Name{Kubernetes}})
	if err == nil || !strings.Contains(err.Error(), "only "+KubernetesVersion+" can be built") {
		t.Error(err)
	}
}

// TestEtcdFromConda checks that conda-forge replaces only a build of etcd, and that a cache keeps its etcd.
func TestEtcdFromConda(t *testing.T) {
	online, _ := publisher(t, "program")
	conda := func(withEtcd string) *Sources {
		from := &Sources{Conda: filepath.Join(t.TempDir(), "micromamba")}
		writeProgram(from.Conda, strings.NewReader(`#!/bin/sh
PATH=/usr/bin:/bin; mkdir -p "$5/bin" && cd "$5/bin" || exit
case "$*" in *etcd*) `+withEtcd+`; esac
for p in apiserver controller-manager scheduler; do printf '#!/bin/sh\necho Kubernetes v1.34.3' >kube-$p; done
chmod +x kube-*`))
		return from
	}
	has := conda("printf old >etcd")
	both := &Sources{Conda: has.Conda, Images: online.Images}
	for want, calls := range map[string][]*Sources{"old": {has, both, {}}, "program": {both, has, {}}} {
		cache := t.TempDir()
		for i, from := range calls {
			b, err := Get(t.Context(), Options{Cache: cache, From: from, Version: AnyVersion, Only: []Name{Kubernetes}})
			if got, _ := os.ReadFile(b.Component("etcd")); err != nil || string(got) != want || b.OldEtcd != (want == "old") {
				t.Errorf("call %d: etcd is %q, want %q: %+v, %v", i, got, want, b, err)
			}
		}
	}
	message := ""
	_, err := Get(t.Context(), Options{Cache: t.TempDir(), From: conda("exit 1"), Version: AnyVersion, Only: []Name{Kubernetes}, Progress: func(line string) { message += line }})
	if !errors.Is(err, exec.ErrNotFound) || !strings.Contains(message, "Downloaded Kubernetes v1.34.3") {
		t.Errorf("without a package of etcd, it must be built: %v: %s", err, message)
	}
}
