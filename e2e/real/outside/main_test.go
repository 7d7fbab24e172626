//go:build real

package outside

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// programs is the directory that run.sh fills.
var programs = os.Getenv("OUTSIDE_PROGRAMS")

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func read(t testing.TB, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	return string(text)
}

// world is a sandbox and a repository.
type world struct {
	*user.User
	t    *testing.T
	repo *gittest.Repo
}

func newWorld(t *testing.T) *world {
	if programs == "" {
		t.Fatal("OUTSIDE_PROGRAMS is not set; run make test-real SUITE=outside")
	}
	if all, err := net.Interfaces(); err != nil || slices.ContainsFunc(all, func(i net.Interface) bool { return i.Flags&net.FlagUp != 0 && i.Flags&net.FlagLoopback == 0 }) {
		t.Fatalf("the tests need a network namespace with only loopback, and found %v (%v); run make test-real SUITE=outside", all, err)
	}
	return &world{User: user.New(t), t: t, repo: gittest.NewRepo(t)}
}

// plan writes a plan whose cluster has its name, and returns the file. more has other fields of the spec.
func (w *world) plan(name, state, more string) string {
	file := filepath.Join(w.Dir, name+".yaml")
	must(w.t, os.WriteFile(file, fmt.Appendf(nil, `{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: %s, namespace: default}, spec: {
  source: {url: "file://%s", ref: {branch: main}}, cluster: {name: %[1]s, path: cluster}, state: [{path: %[3]s}], %s}}`,
		name, w.repo.Git("rev-parse", "--show-toplevel"), state, more), 0o600))
	return file
}

// cluster returns a client for the cluster that now has a name.
func (w *world) cluster(name string) *kubernetes.Clientset {
	text, err := w.KubeconfigOf(w.t.Context(), name)
	must(w.t, err)
	config, err := clientcmd.RESTConfigFromKubeConfig(text)
	must(w.t, err)
	return kubernetes.NewForConfigOrDie(config)
}

// serve starts a program until the test ends, and waits until it answers at a URL.
func (w *world) serve(url string, env []string, program string, args ...string) {
	dir, path := filepath.Join(w.Dir, "servers"), filepath.Join(programs, program)
	must(w.t, os.MkdirAll(dir, 0o700))
	spec := process.Spec{Name: filepath.Base(program), Path: path, Args: append([]string{path}, args...), Env: append(env, "HOME="+dir)}
	record, _, err := process.Start(w.t.Context(), dir, spec, time.Now())
	must(w.t, err)
	w.t.Cleanup(func() {
		if w.t.Failed() {
			w.t.Logf("%s says: %s", spec.Name, process.Tail(process.LogPath(dir, spec.Name)))
		}
	})
	user.Eventually(w.t, spec.Name, func(ctx context.Context) error {
		if _, err := process.Find(dir, record.Name); err != nil {
			w.t.Fatal(err)
		}
		return call(ctx, url, nil, nil)
	})
}

// call gets a URL, or posts JSON to it, and decodes the answer unless into is nil. headers are names and values.
func call(ctx context.Context, url string, body, into any, headers ...string) error {
	method, text := http.MethodGet, []byte(nil)
	if body != nil {
		method = http.MethodPost
		text, _ = json.Marshal(body)
	}
	request, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(text))
	if err != nil {
		return err
	}
	for pair := range slices.Chunk(headers, 2) {
		request.Header.Set(pair[0], pair[1])
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	answer, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil || response.StatusCode >= 300 {
		return errors.Join(err, fmt.Errorf("%s: %s: %s", url, response.Status, answer))
	}
	if into == nil {
		return nil
	}
	return json.Unmarshal(answer, into)
}
