package git

import (
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/manifests"
)

const noServer = "http://127.0.0.1:1/repo.git"

// serverReturning starts a server that returns the same response to every request.
func serverReturning(t *testing.T, status int, body string) string {
	t.Helper()
	return serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/x-git-upload-pack-advertisement")
		w.WriteHeader(status)
		_, _ = w.Write([]byte(body))
	})) + "/repo.git"
}

func warned(snap *Snapshot, parts ...string) bool {
	for _, w := range snap.Warnings {
		all := true
		for _, p := range parts {
			all = all && strings.Contains(w, p)
		}
		if all {
			return true
		}
	}
	return false
}

func TestMirrorsAreTriedInOrder(t *testing.T) {
	r, first, second, _ := history(t)
	good := serve(t, gitHandler(t, r.dir)) + "/repo.git"
	missing := serverReturning(t, http.StatusNotFound, "")
	for name, test := range map[string]struct {
		main, why string
	}{
		"nothing listens": {noServer, "refused"},
		"denied":          {serverReturning(t, http.StatusUnauthorized, ""), "credentials"},
		"absent":          {missing, "not found"},
		"out of order":    {serverReturning(t, http.StatusNotImplemented, ""), "status 501"},
		"not Git":         {serverReturning(t, http.StatusOK, "<html>welcome</html>"), "not from a Git server"},
	} {
		t.Run(name, func(t *testing.T) {
			snap := fetchOK(t, Options{URL: test.main, Mirrors: []Mirror{{URL: missing}, {URL: good}}})
			if snap.Commit != second || snap.From != good || snap.URL != test.main {
				t.Errorf("got %+v", snap)
			}
			if !warned(snap, test.main, test.why, "mirror "+good) || !warned(snap, missing) {
				t.Errorf("warnings %q", snap.Warnings)
			}
		})
	}
	t.Run("the first that answers", func(t *testing.T) {
		if snap := fetchOK(t, Options{URL: good, Mirrors: []Mirror{{URL: noServer}}}); snap.From != good || len(snap.Warnings) != 0 {
			t.Errorf("got %+v", snap)
		}
	})
	t.Run("a pinned commit that only a mirror has", func(t *testing.T) {
		other := newRepo(t)
		other.commit(map[string]string{"a.yaml": "other"})
		o := Options{URL: other.dir, Mirrors: []Mirror{{URL: good}}, Commit: first}
		if snap := fetchOK(t, o); content(t, snap, "a.yaml") != "one" || !warned(snap, first, "mirror") {
			t.Errorf("got %+v", snap)
		}
		o.Commit = strings.Repeat("d", 40)
		mustAs[*CommitNotFoundError](t, fetchFails(t, o, other.dir, good, o.Commit))
	})
	t.Run("a branch that is gone is an answer", func(t *testing.T) {
		other := newRepo(t)
		other.commit(map[string]string{"a.yaml": "other"})
		o := Options{URL: other.dir, Mirrors: []Mirror{{URL: good}}, Branch: "feature/side"}
		mustAs[*RefNotFoundError](t, fetchFails(t, o, other.dir))
	})
	t.Run("none", func(t *testing.T) {
		err := fetchFails(t, Options{URL: noServer, Mirrors: []Mirror{{URL: missing}}}, noServer, missing)
		if u := mustAs[*manifests.UnreachableError](t, err); u.Silent() || u.Why != manifests.Absent {
			t.Errorf("got %+v", u)
		}
	})
}

func TestMirrorsGetOnlyTheirOwnCredentials(t *testing.T) {
	r, _, _, _ := history(t)
	var seen atomic.Value
	git := gitHandler(t, r.dir)
	mirror := serve(t, http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		seen.Store(req.Header.Get("Authorization"))
		git.ServeHTTP(w, req)
	})) + "/repo.git"
	for want, auth := range map[string]Auth{"": {}, "Bearer of-the-mirror": {BearerToken: "of-the-mirror"}} {
		fetchOK(t, Options{URL: noServer, Auth: Auth{BearerToken: "t0k3n-canary"}, Mirrors: []Mirror{{URL: mirror, Auth: auth}}})
		if got := seen.Load(); got != want {
			t.Errorf("the mirror got %q, want %q", got, want)
		}
	}
	err := fetchFails(t, Options{
		URL: "http://user:c4n%40ry@127.0.0.1:1/x.git", Mirrors: []Mirror{{URL: "http://127.0.0.1:1/y.git", Auth: Auth{BearerToken: "t0k3n-canary"}}},
	})
	leaks(t, err)
}

func TestHangingRemoteLeavesTimeForItsMirror(t *testing.T) {
	r, _, second, _ := history(t)
	hanging := serve(t, http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		w.(http.Flusher).Flush()
		<-req.Context().Done()
	})) + "/repo.git"
	snap := fetchOK(t, Options{
		URL: hanging, Mirrors: []Mirror{{URL: serve(t, gitHandler(t, r.dir)) + "/repo.git"}}, Limits: Limits{Duration: 8 * time.Second},
	})
	if snap.Commit != second || !warned(snap, "longer than 4s") {
		t.Errorf("got %+v", snap)
	}
}

// switched serves Git until another handler replaces it.
type switched struct{ handler atomic.Pointer[http.Handler] }

func (s *switched) set(h http.Handler) { s.handler.Store(&h) }
func (s *switched) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	(*s.handler.Load()).ServeHTTP(w, req)
}

func status(code int, body string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(code)
		_, _ = w.Write([]byte(body))
	})
}

// breakOff closes the connection without a response.
func breakOff(w http.ResponseWriter, _ *http.Request) {
	if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
		_ = conn.Close()
	}
}

// TestCacheServesOnlyPinnedCommits shows that a run continues after a restart while Git is down, and that no
// new run takes an old commit for the tip of its branch.
func TestCacheServesOnlyPinnedCommits(t *testing.T) {
	r, _, second, _ := history(t)
	git := &switched{}
	git.set(gitHandler(t, r.dir))
	at := time.Date(2026, 5, 1, 12, 0, 0, 0, time.UTC)
	o := Options{URL: serve(t, git) + "/repo.git", CacheDir: t.TempDir(), Branch: "main", Now: func() time.Time { return at }}
	fetchOK(t, o)
	pinned := o
	pinned.Commit = second
	for name, down := range map[string]http.Handler{
		"out of order": status(http.StatusNotImplemented, ""), "garbage": status(http.StatusOK, "\x00\x01garbage"), "empty": status(http.StatusOK, ""),
		"breaks off": http.HandlerFunc(breakOff),
	} {
		git.set(down)
		if u := mustAs[*manifests.UnreachableError](t, fetchFails(t, o)); !u.Silent() {
			t.Errorf("%s: %+v counts as an answer", name, u)
		}
		if snap := fetchOK(t, pinned); !snap.FetchedAt.Equal(at) || content(t, snap, "a.yaml") != "two" {
			t.Errorf("%s: got %+v", name, snap)
		}
	}
	for _, answer := range []int{http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound} {
		git.set(status(answer, ""))
		if u := mustAs[*manifests.UnreachableError](t, fetchFails(t, o)); u.Silent() {
			t.Errorf("%+v counts as silence", u)
		}
	}
	overwrite(t, o.CacheDir, second+".json", "nonsense")
	if snap := fetchOK(t, pinned); !snap.FetchedAt.IsZero() {
		t.Errorf("got %+v", snap)
	}
	overwrite(t, o.CacheDir, "*.pack", "PACK")
	mustAs[*manifests.UnreachableError](t, fetchFails(t, pinned))
}

func TestUnchangedBranchIsNotDownloaded(t *testing.T) {
	r, _, second, _ := history(t)
	git, downloads := gitHandler(t, r.dir), atomic.Int32{}
	o := Options{CacheDir: t.TempDir(), Branch: "main"}
	o.URL = serve(t, http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		if request.Method == http.MethodPost {
			downloads.Add(1)
		}
		git.ServeHTTP(w, request)
	})) + "/repo.git"
	fetchOK(t, o)
	if snap := fetchOK(t, o); snap.Commit != second || snap.Ref != "refs/heads/main" || content(t, snap, "a.yaml") != "two" || downloads.Load() != 1 {
		t.Errorf("after %d downloads: %+v", downloads.Load(), snap)
	}
	if third := r.commit(map[string]string{"a.yaml": "three"}); fetchOK(t, o).Commit != third {
		t.Error("the cache hides a push")
	}
}

func overwrite(t *testing.T, dir, pattern, content string) {
	t.Helper()
	names, err := fs.Glob(os.DirFS(dir), "*/"+pattern)
	if err != nil || len(names) != 1 {
		t.Fatalf("%s: found %v, %v", pattern, names, err)
	}
	writeFile(t, filepath.Join(dir, names[0]), content)
}
