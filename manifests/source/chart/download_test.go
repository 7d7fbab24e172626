package chart

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
)

func TestUnchangedFilesAreAskedForButNotDownloaded(t *testing.T) {
	archive := charttest.Pack(map[string]string{"Chart.yaml": "apiVersion: v2\nname: demo\nversion: 1.0.0\n"})
	var listed atomic.Value
	var requests, downloads atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		body := archive
		if r.URL.Path == "/index.yaml" {
			body = fmt.Appendf(nil, "entries: {demo: [{version: %s, urls: [demo.tgz]}]}", listed.Load())
		}
		etag := `"` + digestOf(body) + `"`
		if w.Header().Set("ETag", etag); r.Header.Get("If-None-Match") == etag {
			w.WriteHeader(http.StatusNotModified)
			return
		}
		downloads.Add(1)
		w.Write(body)
	}))
	defer server.Close()
	dir := t.TempDir()
	for i, step := range []struct {
		listed              string
		requests, downloads int64
	}{{"1.0.0", 2, 2}, {"1.0.0", 2, 0}, {"0.9.0", 1, 1}} {
		listed.Store(step.listed)
		_, err := (&Fetcher{CacheDir: dir}).Fetch(t.Context(), Ref{Repository: server.URL, Name: "demo", Version: "1.0.0"})
		_, missing := errors.AsType[*NotFoundError](err)
		if n, d := requests.Swap(0), downloads.Swap(0); n != step.requests || d != step.downloads || missing != (step.listed != "1.0.0") || err != nil && !missing {
			t.Errorf("step %d: %d requests, %d downloads, error %v", i, n, d, err)
		}
	}
	if files, _ := filepath.Glob(filepath.Join(dir, "*.tgz")); len(files) != 2 {
		t.Errorf("the cache has %d files, want the archive and the last index", len(files))
	}
}

func TestAnUnchangedOCIChartNeedsOneRequest(t *testing.T) {
	s := charttest.New(t)
	addVersions(s, "1.0.0")
	dir, before := t.TempDir(), 0
	for range 2 {
		before = len(s.Requests())
		if _, err := (&Fetcher{CacheDir: dir}).Fetch(t.Context(), Ref{Repository: s.OCI(), Name: "demo", Version: "1.0.0", PlainHTTP: true}); err != nil {
			t.Fatal(err)
		}
	}
	if again := s.Requests()[before:]; len(again) != 1 || !strings.HasSuffix(again[0].Path, "/manifests/1.0.0") {
		t.Errorf("the second fetch sent %+v", again)
	}
}

// TestDownloadsThatAreNotReused has a server that confirms every ETag, whatever it has sent with it and to whom.
func TestDownloadsThatAreNotReused(t *testing.T) {
	archive := charttest.Pack(map[string]string{"Chart.yaml": "apiVersion: v2\nname: demo\nversion: 1.0.0\n"})
	files := map[string][]byte{"/index.yaml": []byte("entries: {demo: [{version: 1.0.0, urls: [demo.tgz]}]}"), "/demo.tgz": archive}
	var damaged atomic.Value
	var downloads atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("ETag", `"1"`)
		switch {
		case r.Header.Get("If-None-Match") != "":
			w.WriteHeader(http.StatusNotModified)
		case r.URL.Path == damaged.Load():
			w.Write([]byte("damaged"))
		default:
			downloads.Add(1)
			w.Write(files[r.URL.Path])
		}
	}))
	defer server.Close()
	dir := t.TempDir()
	for i, step := range []struct {
		damaged, password string
		downloads         int64
	}{{"/index.yaml", "", 0}, {"/demo.tgz", "", 1}, {"", "", 1}, {"", "one", 2}, {"", "one", 0}, {"", "two", 2}, {"", "", 2}} {
		damaged.Store(step.damaged)
		_, err := (&Fetcher{CacheDir: dir}).Fetch(t.Context(), Ref{Repository: server.URL, Name: "demo", Auth: Auth{Password: step.password}})
		if n := downloads.Swap(0); n != step.downloads || (err == nil) != (step.damaged == "") {
			t.Errorf("step %d: %d downloads, error %v", i, n, err)
		}
	}
}
