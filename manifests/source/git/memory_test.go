package git

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

// sharedServer has a repository whose fetches share a Memory. Each step takes a second.
type sharedServer struct {
	*testing.T
	repo    *gittest.Repo
	server  *gittest.Server
	options Options
	now     time.Time
}

func newSharedServer(t *testing.T) *sharedServer {
	s := &sharedServer{T: t, repo: gittest.NewRepo(t), now: time.Unix(1e9, 0)}
	s.server = gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": s.repo})
	s.options = Options{
		URL: s.server.URL("fleet.git"), Branch: "main", Auth: Auth{CABundle: s.server.CA()}, CacheDir: t.TempDir(),
		Memory: NewMemory(), Since: s.now, Now: func() time.Time { return s.now },
	}
	return s
}

// expect fetches and probes ten times at once. want is the commit, or a part of the error.
func (s *sharedServer) expect(what, want string, requests int) {
	s.Helper()
	s.now = s.now.Add(time.Second)
	before := len(s.server.Requests())
	var all sync.WaitGroup
	for range 10 {
		all.Go(func() {
			snap, err := Fetch(s.Context(), s.options)
			if err == nil && snap.Commit != want || err != nil && !strings.Contains(err.Error(), want) {
				s.Errorf("%s: got %+v and %v, want %s", what, snap, err, want)
			}
		})
	}
	all.Wait()
	if answers, _ := Probe(s.Context(), s.options, time.Minute); s.options.Since.IsZero() {
		requests++
	} else if answers[0].Tip == "" && answers[0].Err == nil {
		s.Errorf("%s: the probe has no answer", what)
	}
	if got := len(s.server.Requests()) - before; got != requests {
		s.Errorf("%s: %d requests, want %d", what, got, requests)
	}
}

func TestFetchesShareOneLookAndOneDownload(t *testing.T) {
	s := newSharedServer(t)
	first := s.repo.Commit(map[string]string{"a": "1"})
	s.expect("at first", first, 2)
	second := s.repo.Commit(map[string]string{"a": "2"})
	s.expect("with an answer that is recent enough", first, 0)
	s.options.Since = s.now
	s.expect("after a push", second, 2)
	s.options.Since = s.now
	s.expect("unchanged", second, 1)
	s.repo.Git("tag", "--annotate", "--message", "release", "v1", first)
	s.options.Branch, s.options.Tag, s.options.Since = "", "v1", s.now
	s.expect("a new annotated tag", first, 2)
	s.options.Since = s.now
	s.expect("the same tag", first, 1)
	s.options.Since = time.Time{}
	s.expect("without Since", first, 10)
}

func TestAnswersAreNotSharedBetweenCredentials(t *testing.T) {
	s := newSharedServer(t)
	s.server.RequireBasic("user", "right")
	s.options.Auth.Username, s.options.Auth.Password = "user", "right"
	s.expect("with the password", s.repo.Commit(map[string]string{"a": "1"}), 2)
	s.options.Auth.Password = "wrong"
	s.expect("with another one", "check the credentials", 1)
}

func TestServerThatGetsTooManyRequests(t *testing.T) {
	s := newSharedServer(t)
	commit := s.repo.Commit(map[string]string{"a": "1"})
	s.server.Instead(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "60")
		w.WriteHeader(http.StatusTooManyRequests)
	}))
	s.expect("at first", "429, because it gets too many requests", 1)
	s.server.Instead(nil)
	s.now = s.now.Add(50 * time.Second)
	s.options.Since = s.now
	s.expect("during the pause", "429", 0)
	s.now = s.now.Add(10 * time.Second)
	s.expect("after it", commit, 2)
}
