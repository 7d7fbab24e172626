package chart

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/manifests"
)

const (
	username = "reader"
	password = "canary-pa55+w/rd"
)

// addVersions adds the chart demo in several versions, with optional extra files.
func addVersions(s *charttest.Server, versions ...string) {
	for _, v := range versions {
		s.Add(charttest.Pack(map[string]string{
			"Chart.yaml":       "apiVersion: v2\nname: demo\nversion: " + v + "\n",
			"templates/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {version: {{ .Chart.Version }}}\n",
		}))
	}
}

// both runs a test with the HTTP repository and with the registry.
func both(t *testing.T, test func(t *testing.T, s *charttest.Server, ref Ref)) {
	t.Run("http", func(t *testing.T) {
		s := charttest.New(t)
		test(t, s, Ref{Repository: s.Repository(), Name: "demo"})
	})
	t.Run("oci", func(t *testing.T) {
		s := charttest.New(t)
		test(t, s, Ref{Repository: s.OCI(), Name: "demo", PlainHTTP: true})
	})
}

func TestFetchPicksTheVersion(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		addVersions(s, "1.0.0", "1.2.0", "1.10.0", "2.0.0-rc.1", "1.10.1+build.5")
		for want, expected := range map[string]string{
			"": "1.10.1+build.5", "*": "1.10.1+build.5", "1.2.0": "1.2.0", "~1.2": "1.2.0", "1.x <1.10": "1.2.0",
			">=1.0.0-0": "2.0.0-rc.1", "2.0.0-rc.1": "2.0.0-rc.1", "1.10.1+build.5": "1.10.1+build.5",
		} {
			ref.Version = want
			f := &Fetcher{}
			got, err := f.Fetch(t.Context(), ref)
			if err != nil {
				t.Errorf("%q: %v", want, err)
				continue
			}
			if got.Pinned.Version != expected || got.Chart.Version != expected {
				t.Errorf("%q gives %s, not %s", want, got.Pinned.Version, expected)
			}
		}
	})
}

func TestPinReturnsTheSameChart(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		addVersions(s, "1.0.0")
		f := &Fetcher{CacheDir: t.TempDir()}
		first, err := f.Fetch(t.Context(), ref)
		if err != nil {
			t.Fatal(err)
		}
		if ref.PlainHTTP && first.Pinned.Manifest != s.ManifestDigest("demo", "1.0.0") {
			t.Errorf("manifest %s is pinned", first.Pinned.Manifest)
		}
		addVersions(s, "1.1.0")
		pin := pinnedRef(ref, first.Pinned)
		asked := len(s.Requests())
		again, err := f.Fetch(t.Context(), pin)
		if err != nil {
			t.Fatal(err)
		}
		if len(s.Requests()) != asked {
			t.Error("a pinned chart in the cache was fetched")
		}
		if diff := cmp.Diff(first.Pinned, again.Pinned); diff != "" {
			t.Errorf("the pin changed:\n%s", diff)
		}
		other, err := (&Fetcher{}).Fetch(t.Context(), pin) // without the cache
		if err != nil || other.Pinned != first.Pinned {
			t.Errorf("got %+v, %v", other, err)
		}
	})
}

func TestReplacedChartIsRejected(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		addVersions(s, "1.0.0")
		first, err := (&Fetcher{}).Fetch(t.Context(), ref)
		if err != nil {
			t.Fatal(err)
		}
		s.Add(charttest.Pack(map[string]string{"Chart.yaml": "apiVersion: v2\nname: demo\nversion: 1.0.0\ndescription: other\n"}))
		pin := pinnedRef(ref, first.Pinned)
		pin.Manifest = ""
		_, err = (&Fetcher{}).Fetch(t.Context(), pin)
		var digest *DigestError
		if !errors.As(err, &digest) || digest.Want != first.Pinned.Digest {
			t.Fatalf("got %v", err)
		}
	})
}

func TestWrongDigestInTheIndex(t *testing.T) {
	s := charttest.New(t)
	addVersions(s, "1.0.0")
	s.LieAboutDigests()
	_, err := (&Fetcher{CacheDir: t.TempDir()}).Fetch(t.Context(), Ref{Repository: s.Repository(), Name: "demo"})
	if _, ok := errors.AsType[*DigestError](err); !ok {
		t.Fatalf("got %v", err)
	}
}

func TestDamagedCacheIsReplaced(t *testing.T) {
	s := charttest.New(t)
	addVersions(s, "1.0.0")
	f := &Fetcher{CacheDir: t.TempDir()}
	ref := Ref{Repository: s.Repository(), Name: "demo"}
	first, err := f.Fetch(t.Context(), ref)
	if err != nil {
		t.Fatal(err)
	}
	file := NewCache(f.CacheDir).path(first.Pinned.Digest)
	if err := os.WriteFile(file, []byte("something else"), 0o600); err != nil {
		t.Fatal(err)
	}
	again, err := f.Fetch(t.Context(), pinnedRef(ref, first.Pinned))
	if err != nil || again.Pinned != first.Pinned {
		t.Fatalf("got %+v, %v", again, err)
	}
	if data, err := os.ReadFile(file); err != nil || digestOf(data) != first.Pinned.Digest {
		t.Errorf("the cache was not repaired: %v", err)
	}
}

func TestDamagedReferenceIsIgnored(t *testing.T) {
	c := NewCache(t.TempDir())
	c.Remember("a", "note", []byte("of a"))
	ofA, err := os.ReadFile(c.reference("a"))
	if note, data := c.Recall("a", 100); err != nil || note != "note" || string(data) != "of a" {
		t.Fatalf("the cache has %q and %q: %v", note, data, err)
	}
	for key, content := range map[string]string{"a": string(ofA) + "\n", "b": string(ofA)} {
		if err := os.WriteFile(c.reference(key), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if note, data := c.Recall(key, 100); data != nil {
			t.Errorf("key %s has %q and %q", key, note, data)
		}
	}
}

func TestCacheIsLimited(t *testing.T) {
	c := Cache{dir: t.TempDir(), most: 250}
	old := time.Now().Add(-time.Hour)
	for i := range 5 {
		data := bytes.Repeat([]byte{byte(i)}, 100)
		if err := c.put(digestOf(data), data); err != nil {
			t.Fatal(err)
		}
		_ = os.Chtimes(c.path(digestOf(data)), old.Add(time.Duration(i)*time.Minute), old.Add(time.Duration(i)*time.Minute))
	}
	entries, err := filepath.Glob(filepath.Join(c.dir, "*"))
	if err != nil || len(entries) != 2 {
		t.Errorf("the cache holds %v, %v", entries, err)
	}
	newest := bytes.Repeat([]byte{4}, 100)
	if _, ok := c.get(digestOf(newest), 1000); !ok {
		t.Error("the newest one is gone")
	}
}

func TestCredentialsAreUsedAndNotShown(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		addVersions(s, "1.0.0")
		s.RequireBasic(username, password)
		_, err := (&Fetcher{}).Fetch(t.Context(), ref)
		var denied *manifests.UnreachableError
		if !errors.As(err, &denied) || denied.Why != manifests.Denied || errors.Is(err, manifests.ErrTemporary) || !strings.Contains(err.Error(), "credentials are required") {
			t.Errorf("without credentials: %v", err)
		}
		ref.Auth = Auth{Username: username, Password: "canary-wrong"}
		_, err = (&Fetcher{}).Fetch(t.Context(), ref)
		if !errors.As(err, &denied) || denied.Why != manifests.Denied || !strings.Contains(err.Error(), "check the credentials") || strings.Contains(err.Error(), "canary") {
			t.Errorf("with wrong credentials: %v", err)
		}
		ref.Auth.Password = password
		got, err := (&Fetcher{}).Fetch(t.Context(), ref)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(fmt.Sprintf("%+v", got.Pinned), "canary") {
			t.Errorf("the pin shows the password: %+v", got.Pinned)
		}
	})
}

func TestCredentialsInAnAddressAreHidden(t *testing.T) {
	s := charttest.New(t)
	addVersions(s, "1.0.0")
	s.RequireBasic(username, "canary-inline")
	address := strings.Replace(s.Repository(), "http://", "http://"+username+":canary-inline@", 1)
	got, err := (&Fetcher{}).Fetch(t.Context(), Ref{Repository: address, Name: "demo"})
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(fmt.Sprint(got.Pinned), "canary") {
		t.Errorf("the pin is %+v", got.Pinned)
	}
	s.Answer(http.StatusNotFound)
	_, err = (&Fetcher{}).Fetch(t.Context(), Ref{Repository: address + "?token=canary-token", Name: "demo"})
	if err == nil || strings.Contains(err.Error(), "canary") {
		t.Errorf("got %v", err)
	}
}

func TestRedirectsNeverCarryCredentials(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		other := charttest.New(t)
		addVersions(s, "1.0.0")
		addVersions(other, "1.0.0")
		s.RequireBasic(username, password)
		s.RedirectArchives(other.URL())
		ref.Auth = Auth{Username: username, Password: password}
		ref.PassCredentials = true // not used for redirects
		if _, err := (&Fetcher{}).Fetch(t.Context(), ref); err != nil {
			t.Fatal(err)
		}
		requests := other.Requests()
		if len(requests) == 0 {
			t.Fatal("the redirect was not followed")
		}
		for _, r := range requests {
			if r.Authorization != "" {
				t.Errorf("%s got credentials", r.Path)
			}
		}
	})
}

func TestPassCredentials(t *testing.T) {
	for _, pass := range []bool{false, true} {
		s, other := charttest.New(t), charttest.New(t)
		addVersions(s, "1.0.0")
		addVersions(other, "1.0.0")
		s.RequireBasic(username, password)
		s.ArchivesAt(other.Repository())
		ref := Ref{Repository: s.Repository(), Name: "demo", Auth: Auth{Username: username, Password: password}, PassCredentials: pass}
		if _, err := (&Fetcher{}).Fetch(t.Context(), ref); err != nil {
			t.Fatal(err)
		}
		if got := other.Requests()[0].Authorization != ""; got != pass {
			t.Errorf("PassCredentials %v: credentials sent %v", pass, got)
		}
	}
}

func TestMissingChartsAndVersions(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		addVersions(s, "1.0.0", "1.1.0")
		ref.Version = "2.x"
		_, err := (&Fetcher{}).Fetch(t.Context(), ref)
		var missing *NotFoundError
		if !errors.As(err, &missing) || errors.Is(err, manifests.ErrTemporary) {
			t.Fatalf("got %v", err)
		}
		contains(t, err.Error(), `no version of chart demo that matches "2.x"`, "1.1.0, 1.0.0")
		ref.Version = "1.1.1"
		if _, err = (&Fetcher{}).Fetch(t.Context(), ref); !errors.As(err, &missing) {
			t.Fatalf("got %v", err)
		}
		contains(t, err.Error(), "1.1.0")
		ref.Name, ref.Version = "demmo", ""
		if _, err = (&Fetcher{}).Fetch(t.Context(), ref); !errors.As(err, &missing) {
			t.Fatalf("got %v", err)
		}
		if !ref.PlainHTTP {
			contains(t, err.Error(), "has no chart demmo: there is demo")
		}
	})
}

func TestOnlyPrereleases(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		addVersions(s, "1.0.0-beta.1")
		_, err := (&Fetcher{}).Fetch(t.Context(), ref)
		var missing *NotFoundError
		if !errors.As(err, &missing) || !missing.Prerelease {
			t.Fatalf("got %v", err)
		}
		contains(t, err.Error(), "there are only prereleases (1.0.0-beta.1)")
	})
}

func TestBusyRepositoryIsTemporary(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		s.Answer(http.StatusServiceUnavailable)
		_, err := (&Fetcher{}).Fetch(t.Context(), ref)
		if !errors.Is(err, manifests.ErrTemporary) {
			t.Fatalf("got %v", err)
		}
		contains(t, err.Error(), "503 Service Unavailable")
		if n := len(s.Requests()); n < 2 {
			t.Errorf("it was asked %d times", n)
		}
		s.Close()
		if _, err = (&Fetcher{}).Fetch(t.Context(), ref); !errors.Is(err, manifests.ErrTemporary) {
			t.Fatalf("closed: %v", err)
		}
	})
}

func TestSilentRepositoryTimesOut(t *testing.T) {
	both(t, func(t *testing.T, s *charttest.Server, ref Ref) {
		s.Hang()
		_, err := (&Fetcher{Limits: Limits{FetchTime: 100 * time.Millisecond}}).Fetch(t.Context(), ref)
		if !errors.Is(err, manifests.ErrTemporary) {
			t.Fatalf("got %v", err)
		}
		contains(t, err.Error(), "it did not answer in time")
		ctx, cancel := context.WithCancelCause(t.Context())
		enough := errors.New("enough")
		timer := time.AfterFunc(50*time.Millisecond, func() { cancel(enough) })
		defer timer.Stop()
		if _, err = (&Fetcher{}).Fetch(ctx, ref); !errors.Is(err, enough) {
			t.Fatalf("got %v", err)
		}
	})
}

func TestTrustIsConfigured(t *testing.T) {
	s := charttest.NewTLS(t)
	addVersions(s, "1.0.0")
	ref := Ref{Repository: s.Repository(), Name: "demo"}
	_, err := (&Fetcher{}).Fetch(t.Context(), ref)
	if !errors.Is(err, manifests.ErrTemporary) {
		t.Fatalf("got %v", err)
	}
	contains(t, err.Error(), "certificate")
	ref.Auth.CABundle = s.CA()
	if _, err := (&Fetcher{}).Fetch(t.Context(), ref); err != nil {
		t.Fatal(err)
	}
	ref.Repository = s.OCI()
	if _, err := (&Fetcher{}).Fetch(t.Context(), ref); err != nil {
		t.Fatal(err)
	}
	plain := charttest.New(t)
	addVersions(plain, "1.0.0")
	s.RedirectArchives(plain.URL())
	if _, err := (&Fetcher{}).Fetch(t.Context(), ref); err == nil || !strings.Contains(err.Error(), "redirects from https to an unencrypted address") {
		t.Errorf("a redirect to plain HTTP: %v", err)
	}
}

func TestTheIndexIsReadOnce(t *testing.T) {
	s := charttest.New(t)
	addVersions(s, "1.0.0", "1.1.0")
	f := &Fetcher{}
	for _, v := range []string{"1.0.0", "1.1.0", "1.x"} {
		if _, err := f.Fetch(t.Context(), Ref{Repository: s.Repository(), Name: "demo", Version: v}); err != nil {
			t.Fatal(err)
		}
	}
	read := 0
	for _, r := range s.Requests() {
		if strings.HasSuffix(r.Path, "index.yaml") {
			read++
		}
	}
	if read != 1 {
		t.Errorf("the index was read %d times", read)
	}
}

// pinnedRef returns a reference to exactly the pinned chart.
func pinnedRef(ref Ref, p Pinned) Ref {
	ref.Version, ref.Digest, ref.Manifest = p.Version, p.Digest, p.Manifest
	return ref
}
