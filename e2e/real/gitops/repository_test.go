//go:build real

package gitops

import (
	"crypto/tls"
	"crypto/x509"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

// Refloat and the tools reach these addresses through a proxy.
const (
	gitURL    = "http://git.example.com/fleet.git"
	chartsURL = "http://charts.example.com/charts"
)

// repository is a Git repository with its server. Each commit publishes the charts in its directory charts.
type repository struct {
	*gittest.Repo
	test testing.TB
	dir  string
	// head is the last commit.
	head        string
	gitServer   *gittest.Server
	chartServer *charttest.Server
	// published has the texts of the files Chart.yaml so far, because a version is published once.
	published map[string]bool
}

func newRepository(t testing.TB) *repository {
	r := &repository{Repo: gittest.NewRepo(t), test: t, chartServer: charttest.New(t), published: map[string]bool{}}
	r.dir = r.Git("rev-parse", "--show-toplevel")
	r.gitServer = gittest.NewServer(t, map[string]*gittest.Repo{path.Base(gitURL): r.Repo})
	r.chartServer.ArchivesAt(chartsURL)
	r.commit(filesOf(t, "testdata/cluster", "cluster"))
	return r
}

// commit commits files, and what else has changed in the work tree.
func (r *repository) commit(files map[string]string) {
	r.test.Helper()
	r.head = r.Commit(files)
	found, _ := filepath.Glob(filepath.Join(r.dir, "charts/*/Chart.yaml"))
	for _, file := range found {
		text, err := os.ReadFile(file)
		must(r.test, err)
		if !r.published[string(text)] {
			r.published[string(text)] = true
			r.chartServer.Add(charttest.Pack(filesOf(r.test, filepath.Dir(file), "")))
		}
	}
}

// edit runs a shell script in the work tree, and commits the result.
func (r *repository) edit(script string) {
	r.test.Helper()
	cmd := exec.Command("sh", "-eu", "-c", script)
	cmd.Dir = r.dir
	if output, err := cmd.CombinedOutput(); err != nil {
		r.test.Fatalf("%s: %v\n%s", script, err, output)
	}
	if r.Git("status", "--porcelain") == "" {
		r.test.Fatalf("%s changes nothing", script)
	}
	r.commit(nil)
}

// serveProxy starts an HTTP proxy for gitURL and chartsURL, and returns its address.
func (r *repository) serveProxy(down func() bool) string {
	targets := map[string]string{"git.example.com": r.gitServer.URL(""), "charts.example.com": r.chartServer.URL()}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(r.gitServer.CA())
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		target, err := url.Parse(targets[request.URL.Hostname()])
		if err != nil || target.Host == "" || down() {
			http.Error(w, "no route to host", http.StatusBadGateway)
			return
		}
		proxy := httputil.NewSingleHostReverseProxy(target)
		proxy.Transport = transport
		proxy.ServeHTTP(w, request)
	}))
	r.test.Cleanup(server.Close)
	return server.URL
}

// filesOf returns the files below a directory, with a prefix instead of that directory.
func filesOf(t testing.TB, dir, prefix string) map[string]string {
	t.Helper()
	files, root := map[string]string{}, os.DirFS(dir)
	must(t, fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(root, name)
		files[path.Join(prefix, name)] = string(text)
		return err
	}))
	return files
}
