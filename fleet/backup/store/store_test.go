package store

import (
	"bytes"
	"crypto/rand"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/types"
)

// TestTargets checks that all targets behave alike. To test real services too, list empty targets in
// REFLOAT_TEST_TARGETS, separated by spaces.
func TestTargets(t *testing.T) {
	deletes := func(digest bool) func(*http.Request) bool {
		return func(r *http.Request) bool {
			return r.Method == http.MethodDelete && strings.Contains(r.URL.Path, "sha256:") == digest
		}
	}
	targets := map[string]func(*testing.T) string{
		"directory":             func(t *testing.T) string { return filepath.Join(t.TempDir(), "new") },
		"s3":                    startS3,
		"oci":                   func(t *testing.T) string { return startRegistry(t, nil) },
		"oci deletes only tags": func(t *testing.T) string { return startRegistry(t, deletes(true)) },
	}
	for address := range strings.FieldsSeq(os.Getenv("REFLOAT_TEST_TARGETS")) {
		targets[address] = func(*testing.T) string { return address }
	}
	for name, serve := range targets {
		t.Run(name, func(t *testing.T) { contract(t, serve(t)) })
	}
}

func contract(t *testing.T, address string) {
	const old, replacement types.UID = "0f0e0d0c-0b0a-4908-8706-050403020100", "b"
	ctx, random := t.Context(), make([]byte, 100<<10)
	rand.Read(random)
	fileOf := func(e Entry) []byte { return append([]byte(e.Name), random...) }
	s, err := Open(address)
	must(t, err)
	all := []Entry{entry(0, old), entry(time.Second, old), entry(2*time.Second, old), entry(3*time.Second, replacement), entry(4*time.Second, replacement)}
	var writers errgroup.Group
	for _, e := range all {
		writers.Go(func() error {
			_, err := s.Add(ctx, e.TakenAt, e.Source, fileOf(e))
			return err
		})
		if e == all[0] || e == all[2] { // the first creates the repository; two write at a time afterwards
			must(t, writers.Wait())
		}
	}
	must(t, writers.Wait())
	must(t, s.target.put(ctx, Entry{Name: "of-a-user", TakenAt: start}, []byte("stays")))

	must(t, s.Prune(ctx, all[2], 2))
	must(t, s.target.delete(ctx, all[0].Name))
	if got, err := s.List(ctx); err != nil || !slices.Equal(got, all[1:]) {
		t.Fatalf("the backups are %v, want %v: %v", got, all[1:], err)
	}
	if file, err := s.target.get(ctx, "of-a-user"); string(file) != "stays" {
		t.Errorf("the file of a user is gone: %v", err)
	}
	for given, want := range map[string]Entry{address: all[2], address + "/": all[2], s.Address(all[1].Name): all[1], address + "/" + all[3].Name: all[3]} {
		if file, from, err := Read(ctx, given, replacement, start); err != nil || !bytes.Equal(file, fileOf(want)) || from != s.Address(want.Name) {
			t.Errorf("%s gave %d bytes of %s, want %s: %v", given, len(file), from, want.Name, err)
		}
	}
	if _, _, err := Read(ctx, s.Address(all[0].Name), replacement, start); err == nil || !os.IsNotExist(err) && !strings.Contains(err.Error(), "not found") {
		t.Errorf("a deleted backup gave %v", err)
	}
}

func TestLargeBackupInRegistry(t *testing.T) {
	address, large := startRegistry(t, nil), make([]byte, 33<<20)
	s, err := Open(address)
	must(t, err)
	_, err = s.Add(t.Context(), start, "a", large)
	must(t, err)
	if file, _, err := Read(t.Context(), address, "", start); err != nil || len(file) != len(large) {
		t.Errorf("got %d bytes: %v", len(file), err)
	}
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), canary) {
		t.Errorf("got %v, want %q and no password", err, want)
	}
}

func TestErrorsSayWhatToDoAndHideCredentials(t *testing.T) {
	s3With := func(name, value string) func(*testing.T) string {
		return func(t *testing.T) string { defer t.Setenv(name, value); return startS3(t) }
	}
	for want, serve := range map[string]func(*testing.T) string{
		"403 Forbidden (InvalidAccessKeyId). Check": s3With("AWS_ACCESS_KEY_ID", "bob"),
		"no AWS credentials":                        s3With("AWS_ACCESS_KEY_ID", ""),
		"Check AWS_PROFILE":                         s3With("AWS_PROFILE", "none"),
		"must start with https://":                  s3With("AWS_ENDPOINT_URL", "example.com:9000"),
		"is not trusted":                            s3With("AWS_CA_BUNDLE", ""),
		"Create the bucket":                         func(t *testing.T) string { startS3(t); return "s3://other" },
		"Set AWS_REGION":                            func(t *testing.T) string { startS3(t); return "s3://moved" },
		"401 Unauthorized (UNAUTHORIZED). Check": func(t *testing.T) string {
			address := startRegistry(t, nil)
			dockerLogin(t, strings.Split(address, "/")[2], canary+"x")
			return address
		},
		"docker login": func(t *testing.T) string { defer t.Setenv("DOCKER_CONFIG", t.TempDir()); return startRegistry(t, nil) },
	} {
		t.Run(want, func(t *testing.T) {
			address := serve(t)
			s, err := Open(address)
			must(t, err)
			_, err = s.Add(t.Context(), start, "a", []byte("file"))
			wantError(t, err, want)
			_, _, err = Read(t.Context(), address, "", start)
			wantError(t, err, want)
		})
	}
}

func TestIncompleteListingIsAnError(t *testing.T) {
	startS3(t)
	_, _, err := Read(t.Context(), "s3://cut", "", start)
	wantError(t, err, "only a part of the listing")
}

func TestRefusedDeletions(t *testing.T) {
	for want, serve := range map[string]func(*testing.T) (address string, left int){
		"405 Method Not Allowed (UNSUPPORTED). Allow deletions": func(t *testing.T) (string, int) {
			return startRegistry(t, func(r *http.Request) bool { return r.Method == http.MethodDelete }), 3
		},
		"405 Method Not Allowed": func(t *testing.T) (string, int) { // one protected backup does not keep the next
			var deletions atomic.Int32 // a refused one is tried by digest and by tag
			return startRegistry(t, func(r *http.Request) bool { return r.Method == http.MethodDelete && deletions.Add(1) <= 2 }), 2
		},
	} {
		t.Run(want, func(t *testing.T) {
			address, left := serve(t)
			s, err := Open(address)
			must(t, err)
			var added Entry
			for i := range 3 {
				added, err = s.Add(t.Context(), start.Add(time.Duration(i)*time.Second), "a", []byte("file"))
				must(t, err)
			}
			wantError(t, s.Prune(t.Context(), added, 1), want)
			if got, err := s.List(t.Context()); len(got) != left {
				t.Errorf("%v are left, want %d: %v", got, left, err)
			}
		})
	}
}

func TestAddresses(t *testing.T) {
	for address, want := range map[string]string{
		"backups":                    "backups/N",
		"./a:b":                      "a:b/N",
		"./example.com/a":            "example.com/a/N",
		"S3://bucket":                "s3://bucket/N",
		"s3://bucket/a/b/":           "s3://bucket/a/b/N",
		"oci://example.com:5000/a/b": "oci://example.com:5000/a/b:N",
	} {
		s, err := Open(address)
		must(t, err)
		if got := s.Address("N"); got != want {
			t.Errorf("%s names a backup %s, want %s", address, got, want)
		}
	}
	for address, want := range map[string]string{
		"":                              "unknown kind",
		"gs://bucket":                   "unknown kind",
		"s3:/bucket":                    "unknown kind",
		"git@example.com:team/a.git":    "unknown kind",
		"ana:" + canary + "@a/b":        "unknown kind",
		"a:" + canary + "@b:c.git":      "unknown kind",
		"ghcr.io/team/backups":          "starts with a host name",
		"~/backups":                     "write the full path",
		"AGE-SECRET-KEY-1" + canary:     "is a private key",
		"s3://":                         "s3://BUCKET",
		"s3://example.com:9000/bucket":  "AWS_ENDPOINT_URL",
		"s3://ana:" + canary + "/x@a":   "cannot have credentials",
		"oci://ana:" + canary + "@a/b":  "cannot have credentials",
		"oci://example.com":             "oci://HOST/REPOSITORY",
		"oci://example.com/a:latest":    "without a tag",
		"https://a:" + canary + " @b/c": "unknown kind",
	} {
		_, err := Open(address)
		wantError(t, err, want)
	}
}

func TestReadRenamedFileAndEmptyStore(t *testing.T) {
	dir := directoryWith(t, map[string]string{"renamed": "file", entry(0, "a").Name: "own", entry(24*time.Hour, "b").Name: "from the future"})
	if file, _, err := Read(t.Context(), dir+"/renamed", "a", start); string(file) != "file" {
		t.Errorf("got %q: %v", file, err)
	}
	_, _, err := Read(t.Context(), dir, "a", start)
	wantError(t, err, "has no backup of another management cluster")
}
