package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/httpclient"
)

// interruptedTry runs refloat try, which ctx must interrupt. It checks the exit code and that no file is left, and returns the output.
func interruptedTry(ctx context.Context, t *testing.T, in io.Reader, dir string) string {
	t.Helper()
	reports, temporary := t.TempDir(), t.TempDir()
	t.Setenv("TMPDIR", temporary)
	t.Setenv("REFLOAT_OFFLINE", "")
	t.Setenv(httpclient.AllowEnv, "127.0.0.0/8")
	var out strings.Builder
	code := execute(ctx, []string{"try", dir, "--report-dir", reports}, cli.Env{In: in, Out: &out, Err: &out, Getenv: os.Getenv})
	if left, _ := os.ReadDir(temporary); code != cli.ExitUnknown || len(left) > 0 {
		t.Errorf("exit code %d, left %v:\n%s", code, left, &out)
	}
	return out.String()
}

func TestTryInterruptedInADownload(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		interrupt()
		<-r.Context().Done()
	}))
	defer server.Close()
	const config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: %s}}\n"
	release := `{apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: web}, spec: {url: "` + server.URL + `"}}
---
{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: web}, spec: {chart: {spec: {chart: web, sourceRef: {kind: HelmRepository, name: web}}}}}
`
	dir := t.TempDir()
	for name, content := range map[string]string{
		"a": fmt.Sprintf(config, "nowhere"), "b": fmt.Sprintf(config, "default"), "c": release, "d": fmt.Sprintf(config, "default"),
	} {
		cluster := filepath.Join(dir, "clusters", name)
		must(t, os.MkdirAll(filepath.Join(cluster, "flux-system"), 0o700))
		must(t, os.WriteFile(filepath.Join(cluster, "flux-system", "gotk-sync.yaml"), nil, 0o600))
		must(t, os.WriteFile(filepath.Join(cluster, "all.yaml"), []byte(content), 0o600))
	}
	out := interruptedTry(ctx, t, nil, dir)
	for _, want := range []string{
		"error missing-namespace", "probably, but its drill was interrupted", "not reached before the interrupt",
		"clusters/c/all.yaml:3: warning not-checked", "paths  clusters/d\n", "unknown, because its check was interrupted",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("want %q in:\n%s", want, out)
		}
	}
}

// silentTerminal interrupts the command that reads it, and never has a line.
type silentTerminal struct {
	interrupt func()
	closed    <-chan struct{}
}

func (s silentTerminal) Read([]byte) (int, error) {
	s.interrupt()
	<-s.closed
	return 0, io.EOF
}

func TestTryInterruptedWhileItReadsItsInput(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	interruptedTry(ctx, t, silentTerminal{interrupt, t.Context().Done()}, "-")
}
