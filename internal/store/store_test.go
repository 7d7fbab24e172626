package store

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sync/errgroup"
)

// TestTargets checks that all targets behave alike. make test-real SUITE=stores lists real servers in
// REFLOAT_TEST_TARGETS, separated by spaces.
func TestTargets(t *testing.T) {
	targets := map[string]func(*testing.T) string{
		"directory": func(t *testing.T) string { return filepath.Join(t.TempDir(), "new") },
		"s3":        startS3,
	}
	for address := range strings.FieldsSeq(os.Getenv("REFLOAT_TEST_TARGETS")) {
		targets[address] = func(*testing.T) string { return address + "/files" }
	}
	for name, serve := range targets {
		t.Run(name, func(t *testing.T) {
			s, err := Open(serve(t))
			must(t, err)
			must(t, s.Create(t.Context()))
			contract(t, s.Immutable()) // without Object Lock, it is the same
		})
	}
}

func contract(t *testing.T, s *Store) {
	ctx, random := t.Context(), make([]byte, 100<<10)
	rand.Read(random)
	fileOf := func(name string) []byte { return append([]byte(name), random...) }
	if got, err := s.List(ctx, "a-"); len(got) > 0 || err != nil {
		t.Fatalf("a new store has %v: %v", got, err)
	}
	must(t, s.Put(ctx, "other", []byte("first")))
	all := []string{"a-0/x", "a-1", "a-2/x", "a-2/y", "a-4/x"}
	var writers errgroup.Group
	writers.SetLimit(2)
	for _, name := range all {
		writers.Go(func() error { return s.Put(ctx, name, fileOf(name)) })
	}
	must(t, writers.Wait())
	must(t, s.Put(ctx, "other", fileOf("other")))

	must(t, s.Delete(ctx, all[0]))
	must(t, s.Delete(ctx, all[0]))
	if got, err := s.List(ctx, "a-"); err != nil || !slices.Equal(got, all[1:]) {
		t.Fatalf("the files are %v, want %v: %v", got, all[1:], err)
	}
	for prefix, want := range map[string][]string{"a-2/": all[2:4], "a-2/y": all[3:4], "a-0/": nil, "none/": nil} {
		if got, err := s.List(ctx, prefix); err != nil || !slices.Equal(got, want) {
			t.Errorf("the files with the prefix %s are %v, want %v: %v", prefix, got, want, err)
		}
	}
	if got, err := s.List(ctx, ""); err != nil || !slices.Contains(got, "other") || slices.Contains(got, all[2]) {
		t.Errorf("without a prefix, the files are %v: %v", got, err)
	}
	for _, name := range []string{all[1], all[4], "other"} {
		if file, err := s.Get(ctx, name, MaxBytes); err != nil || !bytes.Equal(file, fileOf(name)) {
			t.Errorf("%s has %d bytes: %v", name, len(file), err)
		}
	}
	if _, err := s.Get(ctx, all[1], int64(len(random))); !errors.Is(err, fs.ErrInvalid) {
		t.Errorf("a file over the limit gave %v", err)
	}
	if _, err := s.Get(ctx, all[0], MaxBytes); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a deleted file gave %v", err)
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
		"AWS_CA_BUNDLE must name":                   s3With("AWS_CA_BUNDLE", "none"),
		"must start with https://":                  s3With("AWS_ENDPOINT_URL", "example.com:9000"),
		"is not trusted":                            s3With("AWS_CA_BUNDLE", ""),
		"Create the bucket":                         func(t *testing.T) string { startS3(t); return "s3://other" },
		"Set AWS_REGION":                            func(t *testing.T) string { startS3(t); return "s3://moved" },
	} {
		t.Run(want, func(t *testing.T) {
			address := serve(t)
			s, err := Open(address)
			must(t, err)
			wantError(t, s.Put(t.Context(), "a", []byte("file")), want)
			_, err = s.List(t.Context(), "")
			wantError(t, err, want)
		})
	}
}

func TestDirectorySaysWhatToDo(t *testing.T) {
	for cause, want := range map[error]string{
		syscall.ENOSPC: "dir is full. Enlarge", syscall.EROFS: "dir is read-only. Mount", syscall.EACCES: "dir: permission denied. Let user",
	} {
		_, err := abandonable(t.Context(), "dir", func() (any, error) { return nil, &fs.PathError{Op: "write", Path: canary, Err: cause} })
		wantError(t, err, want)
	}
	s, err := Open(filepath.Join(directoryWith(t, map[string]string{"file": ""}), "file"))
	must(t, err)
	wantError(t, s.Put(t.Context(), "a", nil), "file is not a directory. Check")
}

func TestStoreThatIsSlowOrGoneIsNotEmpty(t *testing.T) {
	late, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	closed := httptest.NewServer(nil)
	closed.Close()
	bucket := startS3(t)
	t.Setenv("AWS_ENDPOINT_URL", closed.URL)
	for _, test := range []struct {
		ctx           context.Context
		address, want string
	}{
		{late, t.TempDir(), "does not answer in time"},
		{late, bucket, "does not answer in time"},
		{t.Context(), filepath.Join(t.TempDir(), "gone"), "does not exist"},
		{t.Context(), bucket, "refused"},
	} {
		s, err := Open(test.address)
		must(t, err)
		_, listErr := s.Immutable().List(test.ctx, "")
		_, getErr := s.Get(test.ctx, "a", MaxBytes)
		for _, err := range []error{listErr, getErr, s.Put(test.ctx, "a", nil)} {
			if wantError(t, err, test.want); errors.Is(err, fs.ErrNotExist) || !strings.HasPrefix(fmt.Sprint(err), test.address) {
				t.Errorf("%s gave %v", test.address, err)
			}
		}
	}
}

func TestIncompleteListingIsAnError(t *testing.T) {
	startS3(t)
	s, err := Open("s3://cut")
	must(t, err)
	_, err = s.List(t.Context(), "")
	wantError(t, err, "only a part of the listing")
}

func TestRefusedDeletion(t *testing.T) {
	s, err := Open(serveS3(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		refuse(w, http.StatusForbidden, "AccessDenied")
	})))
	must(t, err)
	wantError(t, s.Delete(t.Context(), "a"), "403 Forbidden (AccessDenied). Check")
}

func TestAddresses(t *testing.T) {
	for address, want := range map[string]string{
		"backups":          "backups/N",
		"./a:b":            "a:b/N",
		"./example.com/a":  "example.com/a/N",
		"S3://bucket":      "s3://bucket/N",
		"s3://bucket/a/b/": "s3://bucket/a/b/N",
	} {
		s, err := Open(address)
		must(t, err)
		if got := s.Address("N"); got != want {
			t.Errorf("%s names a file %s, want %s", address, got, want)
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
		"https://a:" + canary + " @b/c": "unknown kind",
	} {
		_, err := Open(address)
		wantError(t, err, want)
	}
}
