//go:build e2e

package sandbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// TestMain can run as controller or supervisor, as refloat does.
func TestMain(m *testing.M) {
	if len(os.Args) < 3 {
		os.Exit(m.Run())
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	var err error
	switch os.Args[1] {
	case "play-controller":
		server := &http.Server{Addr: os.Args[3], Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})} //nolint:gosec // a test
		go func() { <-ctx.Done(); server.Close() }()
		err = server.ListenAndServe()
	case "play-supervisor":
		err = Supervise(ctx, os.Args[2], logr.Discard())
	default:
		os.Exit(m.Run())
	}
	if err != nil && !errors.Is(err, http.ErrServerClosed) {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func options(t *testing.T, dir string) Options {
	t.Helper()
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	return Options{
		Dir:        dir,
		Controller: []string{program, "play-controller"},
		Provider:   []string{program, "play-controller"},
		Supervisor: []string{program, "play-supervisor", dir},
		Line:       func(line string) { t.Log(line) },
	}
}

// pids returns the process IDs of the running processes.
func pids(t *testing.T, dir string) map[string]int {
	t.Helper()
	status, err := Inspect(dir)
	if err != nil {
		t.Fatal(err)
	}
	running := map[string]int{}
	for _, c := range status.Components {
		if c.Running {
			running[c.Name] = c.PID
		}
	}
	return running
}

func kill(t *testing.T, pid int) {
	t.Helper()
	if pid == 0 { // this would kill the whole process group
		t.Fatal("the part to kill does not run")
	}
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
}

// killAndWait returns when the processes have ended. Up would adopt one that is still dying.
func killAndWait(t *testing.T, processes ...process.Record) {
	t.Helper()
	for _, p := range processes {
		if err := p.Stop(t.Context(), 0); err != nil {
			t.Fatal(err)
		}
	}
}

// core is the process of Cluster API.
const core = string(assets.ClusterAPICore)

var everyPart = []string{
	core, Controller, Provider, "etcd", "kube-apiserver", "kube-controller-manager", Supervisor,
}

func assertRunning(t *testing.T, dir string) map[string]int {
	t.Helper()
	running := pids(t, dir)
	for _, name := range everyPart {
		if running[name] == 0 {
			t.Errorf("%s does not run: %v", name, running)
		}
	}
	return running
}

// TestSandboxSurvives starts a sandbox, kills each of its processes with -9, repairs it, and purges
// it. Nothing may be left.
func TestSandboxSurvives(t *testing.T) {
	root, err := os.MkdirTemp("", "refloat-sandbox-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(root) })
	dir := filepath.Join(root, "box")
	t.Cleanup(func() {
		if err := Down(context.Background(), dir, true); err != nil {
			t.Errorf("down: %v", err)
		}
	})
	o := options(t, dir)
	mustUp(t, o)
	first := assertRunning(t, dir)
	assertCoreServes(t, dir)

	t.Run("everything listens on loopback only", func(t *testing.T) {
		for name, pid := range first {
			for _, address := range listening(t, pid) {
				if address != "0100007F" && address != "00000000000000000000000001000000" {
					t.Errorf("%s listens on %s", name, address)
				}
			}
		}
		if len(listening(t, first[core])) != 2 {
			t.Errorf("%s listens on %v, want its health and its webhooks", core, listening(t, first[core]))
		}
	})
	t.Run("a second up restarts only the supervisor", func(t *testing.T) {
		mustUp(t, o)
		for name, pid := range assertRunning(t, dir) {
			if name != Supervisor && pid != first[name] {
				t.Errorf("%s was restarted", name)
			}
		}
	})
	t.Run("the supervisor restarts killed parts", func(t *testing.T) {
		for _, name := range []string{Controller, Provider, core, "kube-apiserver"} {
			old := pids(t, dir)[name]
			kill(t, old)
			awaitOther(t, dir, name, old)
		}
	})
	t.Run("up restarts all killed parts", func(t *testing.T) {
		// First, or it would restart the others meanwhile.
		supervisor, err := process.Find(dir, Supervisor)
		if err != nil {
			t.Fatal(err)
		}
		killAndWait(t, supervisor)
		for _, below := range []string{dir, layout(dir).management()} {
			running, err := process.Running(below)
			if err != nil {
				t.Fatal(err)
			}
			killAndWait(t, running...)
		}
		mustUp(t, o)
		assertRunning(t, dir)
		assertCoreServes(t, dir)
	})
	t.Run("down stops processes whose files are gone", func(t *testing.T) {
		// A supervisor creates files while it starts. That is over when it has restarted a part of each directory.
		for _, name := range []string{"kube-controller-manager", Provider} {
			old := pids(t, dir)[name]
			kill(t, old)
			awaitOther(t, dir, name, old)
		}
		if err := os.RemoveAll(dir); err != nil {
			t.Fatal(err)
		}
		if err := Down(t.Context(), dir, true); err != nil {
			t.Fatal(err)
		}
		for _, below := range []string{dir, layout(dir).management()} {
			if left, err := process.Running(below); err != nil || len(left) > 0 {
				t.Errorf("still running for %s: %v, %v", below, left, err)
			}
		}
		mustUp(t, o)
		assertRunning(t, dir)
	})
	t.Run("down keeps the data, purge deletes it", func(t *testing.T) {
		if err := Down(t.Context(), dir, false); err != nil {
			t.Fatal(err)
		}
		if left, err := process.Running(dir); err != nil || len(left) > 0 {
			t.Errorf("still running: %v, %v", left, err)
		}
		if _, err := os.Stat(Kubeconfig(dir)); err != nil {
			t.Errorf("the kubeconfig is gone: %v", err)
		}
		if err := Down(t.Context(), dir, true); err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s is still there: %v", dir, err)
		}
		if _, err := Inspect(dir); !errors.Is(err, ErrNone) {
			t.Errorf("inspect after purge: %v, want ErrNone", err)
		}
	})
}

// mustUp starts a sandbox. If that fails, it shows how the parts have ended, because their logs are removed with the test.
func mustUp(t *testing.T, o Options) {
	t.Helper()
	err := Up(t.Context(), o)
	if err == nil {
		return
	}
	status, _ := Inspect(o.Dir)
	for _, c := range status.Components {
		if log, _ := os.ReadFile(c.Log); !c.Running && len(log) > 0 {
			t.Logf("%s does not run:\n%s", c.Name, cmp.Or(string(crash.Find(log)), process.Tail(c.Log)))
		}
	}
	t.Fatal(err)
}

// crash finds the start of a Go program's last words. The end of its log only has idle goroutines.
var crash = regexp.MustCompile(`(?m)^(panic: |fatal error: |F\d{4} )(.*\n){1,30}`)

// awaitOther waits until a part runs with another process ID. It polls, because the supervisor is
// another process.
func awaitOther(t *testing.T, dir, name string, old int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		if pid := pids(t, dir)[name]; pid != 0 && pid != old {
			return
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			t.Fatalf("%s was not restarted", name)
		}
	}
}

// assertCoreServes checks that the webhook of the core controller refuses an invalid Cluster. The
// Cluster has no topology: Cluster API v1.14.2 gives up on reading a ClusterClass after two seconds,
// and on a busy machine its cache takes longer to start.
func assertCoreServes(t *testing.T, dir string) {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", Kubeconfig(dir))
	if err != nil {
		t.Fatal(err)
	}
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		t.Fatal(err)
	}
	clusters := client.Resource(schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters"}).Namespace("default")
	invalid := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster",
		"metadata": map[string]any{"name": "invalid"},
		"spec": map[string]any{"infrastructureRef": map[string]any{
			"apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "LocalCluster", "name": "invalid"},
			"clusterNetwork": map[string]any{"pods": map[string]any{"cidrBlocks": []any{"not-a-range"}}}},
	}}
	testenv.Eventually(t, "the webhook to refuse a Cluster", func() error {
		_, err := clusters.Create(t.Context(), invalid, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		if apierrors.IsInvalid(err) && strings.Contains(err.Error(), "admission webhook") {
			return nil
		}
		return cmp.Or(err, errors.New("the Cluster was admitted"))
	})
	namespaces, err := kubernetes.NewForConfigOrDie(config).CoreV1().Namespaces().List(t.Context(), metav1.ListOptions{})
	if err != nil || len(namespaces.Items) < 3 {
		t.Errorf("namespaces: %v, %v", namespaces, err)
	}
}

// listening returns the addresses on which a process accepts TCP connections, in the format of the
// kernel.
func listening(t *testing.T, pid int) []string {
	t.Helper()
	sockets := map[string]bool{}
	fds, err := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid))
	if err != nil {
		t.Fatal(err)
	}
	for _, fd := range fds {
		if target, err := os.Readlink(fd); err == nil && strings.HasPrefix(target, "socket:[") {
			sockets[strings.Trim(target, "socket:[]")] = true
		}
	}
	var addresses []string
	for _, table := range []string{"/proc/net/tcp", "/proc/net/tcp6"} {
		data, err := os.ReadFile(table)
		if err != nil {
			continue // no IPv6 on this machine
		}
		for line := range strings.Lines(string(data)) {
			const listen = "0A"
			if f := strings.Fields(line); len(f) > 9 && f[3] == listen && sockets[f[9]] {
				host, _, _ := strings.Cut(f[1], ":")
				addresses = append(addresses, host)
			}
		}
	}
	return addresses
}

func TestPurgeRefusesOtherDirectories(t *testing.T) {
	dir := t.TempDir()
	precious := filepath.Join(dir, "thesis.txt")
	if err := os.WriteFile(precious, []byte("years of work"), 0o600); err != nil {
		t.Fatal(err)
	}
	// A directory with names that a sandbox uses is not a sandbox.
	if err := os.Mkdir(filepath.Join(dir, "git"), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, purge := range []bool{true, false} {
		if err := Down(t.Context(), dir, purge); !errors.Is(err, ErrNone) {
			t.Errorf("down, purge %v, of a directory that is not a sandbox: %v, want ErrNone", purge, err)
		}
	}
	if err := Up(t.Context(), options(t, dir)); err == nil {
		t.Error("up in a directory with other files: want an error")
	}
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) != 2 {
		t.Errorf("the directory has %v now (%v), want its two entries", entries, err)
	}
}

func TestEnvironmentHasNoTokens(t *testing.T) {
	t.Setenv("AWS_SECRET_ACCESS_KEY", "canary")
	t.Setenv("HOME", "/home/ada")
	t.Setenv(httpclient.AllowEnv, "")
	if env := (parts{settings: Settings{Untrusted: true}}).environment(); !slices.Contains(env, httpclient.AllowEnv+"=") {
		t.Errorf("the sandbox of refloat try may reach this machine: %v", env)
	}
	if env := (parts{}).environment(); slices.Contains(env, "AWS_SECRET_ACCESS_KEY=canary") || !slices.Contains(env, "HOME=/home/ada") {
		t.Errorf("environment of the parts: %v", env)
	}
}

// TestAudited checks that a repair of a sandbox keeps its audit setting.
func TestAudited(t *testing.T) {
	l := layout(t.TempDir())
	if got, err := ReadSettings(l.dir()); got.Audit || !errors.Is(err, ErrNone) {
		t.Error("audited without a sandbox")
	}
	for _, want := range []bool{true, false} {
		if err := l.writeSettings(Settings{Audit: want}); err != nil {
			t.Fatal(err)
		}
		if got, err := ReadSettings(l.dir()); got.Audit != want || err != nil {
			t.Errorf("audited %t, want %t: %v", got.Audit, want, err)
		}
	}
}
