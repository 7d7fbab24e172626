//go:build real

package containers

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/e2e/support/testenv/realnodes"
)

// refloat is the program that make builds.
const refloat = "../../../bin/refloat"

// TestTry runs the example of docs/guides/containers.md. Its sandbox runs beside the shared cluster, with the
// same addresses.
func TestTry(t *testing.T) {
	t.Parallel()
	hello, err := realnodes.Build(t.Context(), "../../..", "./examples/containers/hello", t.TempDir())
	must(t, err)
	address := startRegistry(t, "example.com/hello:1="+hello)
	reports := t.TempDir()
	out, err := exec.CommandContext(t.Context(), refloat, "try", "../../../examples/containers/manifests", "--path", ".", "--nodes", "containers",
		"--image-mirror", "example.com="+address, "--offline", "--kubernetes-version", "1.36", "--timeout", "10m", "--report-dir", reports).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "Would come up: yes\n") || strings.Contains(string(out), "not provable") {
		t.Fatalf("%v\n%s", err, out)
	}
	report, err := os.ReadFile(filepath.Join(reports, "drill-manifests.json"))
	if err != nil || strings.Contains(string(report), `"simulated"`) || !strings.Contains(string(report), "smoke-test") {
		t.Errorf("%v\n%s", err, report)
	}
}

// TestTryKilled kills refloat try while its nodes run.
func TestTryKilled(t *testing.T) {
	t.Parallel()
	temporary, err := os.MkdirTemp("", "killed-")
	must(t, err)
	cmd := exec.CommandContext(t.Context(), refloat, "try", "../../../examples/containers/manifests", "--path", ".", "--nodes", "containers",
		"--image-mirror", "example.com="+shared.Registry.Address, "--offline", "--kubernetes-version", "1.36", "--report-dir", t.TempDir())
	cmd.Env = append(os.Environ(), "TMPDIR="+temporary)
	stderr, err := cmd.StderrPipe()
	must(t, err)
	must(t, cmd.Start())
	for lines := bufio.NewScanner(stderr); lines.Scan() && !strings.Contains(lines.Text(), "✔ Provision"); {
		t.Log(lines.Text())
	}
	if !slices.ContainsFunc(usersOf(temporary), func(p string) bool { return strings.HasSuffix(p, " kubelet") }) {
		t.Error("no kubelet runs")
	}
	must(t, cmd.Process.Kill())
	_ = cmd.Wait() // it was killed
	// The test is not the parent of these processes, so it gets no event.
	err = wait.PollUntilContextTimeout(t.Context(), 200*time.Millisecond, waitTimeout, true, func(context.Context) (bool, error) {
		files, err := os.ReadDir(temporary)
		return len(files)+len(usersOf(temporary)) == 0, err
	})
	if err != nil {
		t.Errorf("%v; left: %v", err, usersOf(temporary))
	}
}

// startRegistry runs refloat sandbox registry until the test ends, and returns its address.
func startRegistry(t *testing.T, images ...string) string {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	cmd := exec.CommandContext(ctx, refloat, append([]string{"sandbox", "registry", "--addr", "127.0.0.1:0"}, images...)...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	stderr, err := cmd.StderrPipe()
	must(t, err)
	must(t, cmd.Start())
	t.Cleanup(func() {
		stop()
		_ = cmd.Wait() // the context has ended
	})
	line, _ := bufio.NewReader(stderr).ReadString('\n')
	address := regexp.MustCompile(`listens on (\S+);`).FindStringSubmatch(line)
	if address == nil {
		t.Fatal(line)
	}
	return address[1]
}
