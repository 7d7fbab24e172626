package store

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func refuse(w http.ResponseWriter, status int, code string) {
	http.Error(w, "<Error><Code>"+code+"</Code></Error>", status)
}

func TestOnlyALastingRefusalIsBlamedOnTheFile(t *testing.T) {
	for name, test := range map[string]struct {
		status        int
		code          string
		listing, once bool
		want          string
	}{
		"forbidden":           {status: 403, code: "AccessDenied", want: "invalid"},
		"bad request":         {status: 400, code: "InvalidRequest", want: "invalid"},
		"refused once":        {status: 403, code: "AccessDenied", once: true, want: "read"},
		"the listing as well": {status: 403, code: "AccessDenied", listing: true, want: "may pass"},
		"throttled":           {status: 400, code: "KMS.ThrottlingException", want: "may pass"},
		"conflict":            {status: 409, code: "OperationAborted", want: "may pass"},
	} {
		t.Run(name, func(t *testing.T) {
			var refused atomic.Bool
			next := &fakeS3{objects: map[string][]byte{"eu/a": {1}}}
			s, err := Open(serveS3(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if !test.listing && !strings.HasSuffix(r.URL.Path, "/a") || refused.Swap(true) && test.once {
					next.ServeHTTP(w, r)
					return
				}
				refuse(w, test.status, test.code)
			})))
			must(t, err)
			got := "may pass"
			if _, err = s.Get(t.Context(), "a", MaxBytes); err == nil {
				got = "read"
			} else if errors.Is(err, fs.ErrInvalid) {
				got = "invalid"
			}
			if got != test.want {
				t.Errorf("got %s, want %s: %v", got, test.want, err)
			}
		})
	}
}

func TestSearchSkipsARefusedVersion(t *testing.T) {
	s, err := Open(serveS3(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch q := r.URL.Query(); {
		case q.Has("object-lock"):
			fmt.Fprint(w, "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>")
		case q.Has("versions"):
			const version = "<Version><Key>eu/a</Key><VersionId>%s</VersionId></Version>"
			fmt.Fprintf(w, "<ListVersionsResult>"+version+version+"</ListVersionsResult>", "new", "old")
		case q.Get("versionId") == "old":
			w.Header().Set("Last-Modified", "Wed, 01 Jan 2020 00:00:00 GMT")
			fmt.Fprint(w, "old")
		default:
			refuse(w, http.StatusForbidden, "AccessDenied")
		}
	})))
	must(t, err)
	search := func(want string) (bool, error) {
		return s.Immutable().Search(t.Context(), "a", MaxBytes, false, func(file []byte) bool { return string(file) == want })
	}
	if found, err := search("old"); !found || err != nil {
		t.Errorf("the old version gave %t, %v", found, err)
	}
	if found, err := search("new"); found || !errors.Is(err, fs.ErrInvalid) {
		t.Errorf("the refused version gave %t, %v", found, err)
	}
}

func TestOldTemporaryFilesAreRemoved(t *testing.T) {
	dir := directoryWith(t, map[string]string{".next-2": "", ".next-notes": "", "a": ""})
	abandoned, err := os.CreateTemp(dir, ".next-")
	must(t, errors.Join(err, abandoned.Close()))
	for _, name := range []string{filepath.Base(abandoned.Name()), ".next-notes", "a"} {
		must(t, os.Chtimes(filepath.Join(dir, name), time.Time{}, time.Now().Add(-2*abandonedAfter)))
	}
	s, err := Open(dir)
	must(t, err)
	_, err = s.List(t.Context(), "a")
	must(t, err)
	if left, err := fs.Glob(os.DirFS(dir), "*"); err != nil || !slices.Equal(left, []string{".next-2", ".next-notes", "a"}) {
		t.Errorf("%v are left: %v", left, err)
	}
}

// TestLinkedFolderIsListed matters because the blobs of points that no listing has are deleted.
func TestLinkedFolderIsListed(t *testing.T) {
	dir := t.TempDir()
	must(t, os.Symlink(directoryWith(t, map[string]string{"file": ""}), dir+"/a-1"))
	s, err := Open(dir)
	must(t, err)
	if got, err := s.List(t.Context(), "a-"); err != nil || !slices.Equal(got, []string{"a-1/file"}) {
		t.Errorf("the files are %v: %v", got, err)
	}
}
