package data

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/e2e/testenv"
	"github.com/refloat-dev/refloat/e2e/testenv/realnodes"
	"github.com/refloat-dev/refloat/internal/gittest"
	"github.com/refloat-dev/refloat/providers/local/registry"
)

const (
	// The state paths of the repository.
	velero, postgres = "velero", "postgres"
	// plan is the name of the plan and of its cluster.
	plan = "prod"
	// patience limits each wait. It is long enough for a machine under load.
	patience = 10 * time.Minute
)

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

// eventually waits until check returns nil.
func eventually(t testing.TB, what string, check func(context.Context) error) {
	t.Helper()
	var last error
	if wait.PollUntilContextTimeout(t.Context(), 250*time.Millisecond, patience, true, func(ctx context.Context) (bool, error) {
		last = check(ctx)
		return last == nil, nil
	}) != nil {
		t.Fatalf("wait for %s: %v", what, last)
	}
}

// workDir returns a directory whose files and processes end with the test. It skips the test without root.
func workDir(t testing.TB) string {
	if err := realnodes.Unavailable(); err != nil {
		t.Skip(err)
	}
	dir, err := os.MkdirTemp("", "refloat-data-") // that of the test is too long for sockets
	must(t, err)
	done, err := testenv.EndsWithUs(dir)
	must(t, err)
	t.Cleanup(func() { must(t, done()) })
	return dir
}

// bed is a sandbox with real containers, an S3 server, and a repository with a plan.
type bed struct {
	t            testing.TB
	dir, program string
	states       []string
	store        *store
	repo         *gittest.Repo
	repoDir      string
	// planFile is written by writePlan.
	planFile string
}

// start starts a bed for these state paths. It has no cluster yet, and the plan is not applied.
func start(t testing.TB, states ...string) *bed {
	t.Helper()
	b := &bed{t: t, dir: workDir(t), states: states}
	t.Setenv("TMPDIR", b.dir)
	var err error
	b.program, err = filepath.Abs(cmp.Or(os.Getenv("REFLOAT_TEST_PROGRAM"), "../../bin/refloat"))
	must(t, err)
	b.store = newStore(t, filepath.Join(b.dir, "store"))
	mirror := b.startRegistry()
	b.must("sandbox", "up", "--nodes", "containers", "--image-mirror", "example.com="+mirror, fmt.Sprint("--egress=", b.store.port))
	t.Cleanup(func() { b.must("sandbox", "down", "--purge") })
	b.repo = gittest.NewRepo(t)
	b.repoDir = b.repo.Git("rev-parse", "--show-toplevel")
	b.commit(b.files())
	b.createSecrets()
	b.writePlan("")
	b.store.await()
	t.Cleanup(b.keep)
	t.Cleanup(func() { b.logPods(plan); b.logPods("standby") })
	return b
}

func (b *bed) startRegistry() (address string) {
	ctx := b.t.Context()
	r, err := registry.Start(ctx, "127.0.0.1:0", nil)
	must(b.t, err)
	b.t.Cleanup(func() { must(b.t, r.Close()) })
	rows, err := realnodes.Build(ctx, ".", "./testdata/rows", b.dir)
	must(b.t, err)
	must(b.t, r.Add(ctx, "example.com/rows:1", rows))
	for _, state := range b.states {
		for _, i := range imagesOf(b.t, state) {
			must(b.t, r.Add(ctx, i.tag, i.archive(b.t)))
		}
	}
	return r.Address
}

// environment makes the sandbox of the bed the default one, and its management cluster the current one.
func (b *bed) environment() []string {
	return []string{"XDG_STATE_HOME=" + b.dir, "KUBECONFIG=" + b.kubeconfig(), "REFLOAT_OFFLINE=1"}
}

func (b *bed) kubeconfig() string { return filepath.Join(b.dir, "refloat", "sandbox", "kubeconfig") }

// result is the result of one command.
type result struct {
	stdout, stderr string
	code           int
}

// run runs refloat. The code is -1 if it could not run or was killed. Any goroutine can call it.
func (b *bed) run(args ...string) result {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(b.t.Context()), 2*patience) // it also runs after the test
	defer cancel()
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, b.program, args...)
	cmd.Stdout, cmd.Stderr, cmd.Env = &stdout, &stderr, append(os.Environ(), b.environment()...)
	started := time.Now()
	if err := cmd.Run(); err != nil && cmd.ProcessState.ExitCode() < 0 {
		fmt.Fprintln(&stderr, err)
	}
	b.t.Logf("refloat %s: %.0f s", strings.Join(args, " "), time.Since(started).Seconds())
	return result{stdout: stdout.String(), stderr: stderr.String(), code: cmd.ProcessState.ExitCode()}
}

// must runs refloat and fails the test unless it exits with 0.
func (b *bed) must(args ...string) result {
	b.t.Helper()
	r := b.run(args...)
	if r.code != 0 {
		b.t.Fatalf("refloat %s: exit code %d\n%s\n%s", strings.Join(args, " "), r.code, r.stdout, r.stderr)
	}
	return r
}

// rebuild applies the plan and rebuilds its cluster.
func (b *bed) rebuild(flags ...string) result {
	b.t.Helper()
	return b.must(append([]string{"rebuild", "-f", b.planFile, "--confirm", plan, "--again"}, flags...)...)
}

// killController sends SIGKILL to Refloat's controller. The sandbox starts it again. It reports whether one
// was running.
func (b *bed) killController() bool {
	b.t.Helper()
	var status struct {
		Components []struct {
			Name string
			PID  int
		}
	}
	must(b.t, json.Unmarshal([]byte(b.run("sandbox", "status", "-o", "json").stdout), &status))
	for _, c := range status.Components {
		if c.Name == "controller" && c.PID > 0 {
			return syscall.Kill(c.PID, syscall.SIGKILL) == nil
		}
	}
	return false
}

// keep waits for a signal if KEEP is set. Meanwhile, it renews the kubeconfig of the cluster.
func (b *bed) keep() {
	if os.Getenv("KEEP") == "" {
		return
	}
	ctx, stop := signal.NotifyContext(context.WithoutCancel(b.t.Context()), os.Interrupt, syscall.SIGTERM)
	defer stop()
	file := filepath.Join(b.dir, plan+".kubeconfig")
	fmt.Fprintf(os.Stderr, "\nThe bed runs until Ctrl-C, or kill %d.\nexport %s\nexport PLAN=%s REPO=%s CLUSTER_KUBECONFIG=%s S3=http://127.0.0.1:%d\n\n",
		os.Getpid(), strings.Join(b.environment(), " "), b.planFile, b.repoDir, file, b.store.port)
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if text, err := b.kubeconfigOf(ctx, plan); err == nil {
			must(b.t, os.WriteFile(file, text, 0o600))
		}
	}, 2*time.Second)
}

// TestKeep only starts a bed, for debugging. KEEP has its state paths.
func TestKeep(t *testing.T) {
	states := os.Getenv("KEEP")
	if !strings.Contains(states, velero) && !strings.Contains(states, postgres) {
		t.Skip("set KEEP=velero,postgres to get a bed without a cluster")
	}
	start(t, strings.Split(states, ",")...)
}
