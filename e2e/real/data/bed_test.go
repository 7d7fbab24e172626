//go:build real

package data

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/e2e/support/testenv/realnodes"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
	"github.com/refloat-dev/refloat/providers/local/registry"
)

const (
	// The state paths of the repository.
	velero, postgres = "velero", "postgres"
	// plan is the name of the plan and of its cluster.
	plan = "prod"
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

// bed is a sandbox with real containers, an S3 server, and a repository with a plan.
type bed struct {
	*user.User
	t       testing.TB
	states  []string
	store   *store
	repo    *gittest.Repo
	repoDir string
	// planFile is written by writePlan.
	planFile string
}

// start starts a bed for these state paths. It has no cluster yet, and the plan is not applied.
func start(t testing.TB, states ...string) *bed {
	t.Helper()
	if err := realnodes.Unavailable(); err != nil {
		t.Fatal(err)
	}
	b := &bed{User: user.New(t), t: t, states: states}
	b.store = newStore(t, filepath.Join(b.Dir, "store"))
	mirror := b.startRegistry()
	b.StartSandbox("--nodes", "containers", "--image-mirror", "example.com="+mirror, fmt.Sprint("--egress=", b.store.port))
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
	rows, err := realnodes.Build(ctx, ".", "./testdata/rows", b.Dir)
	must(b.t, err)
	must(b.t, r.Add(ctx, "example.com/rows:1", rows))
	for _, state := range b.states {
		for _, i := range imagesOf(b.t, state) {
			must(b.t, r.Add(ctx, i.tag, i.archive(b.t)))
		}
	}
	return r.Address
}

// rebuild applies the plan and rebuilds its cluster.
func (b *bed) rebuild(flags ...string) user.Result {
	b.t.Helper()
	return b.Must(append([]string{"rebuild", "-f", b.planFile, "--confirm", plan, "--again"}, flags...)...)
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
	must(b.t, json.Unmarshal([]byte(b.Run("sandbox", "status", "-o", "json").Stdout), &status))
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
	file := filepath.Join(b.Dir, plan+".kubeconfig")
	fmt.Fprintf(os.Stderr, "\nThe bed runs until Ctrl-C, or kill %d.\nexport %s\nexport PLAN=%s REPO=%s CLUSTER_KUBECONFIG=%s S3=http://127.0.0.1:%d\n\n",
		os.Getpid(), strings.Join(b.Environment(), " "), b.planFile, b.repoDir, file, b.store.port)
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if text, err := b.KubeconfigOf(ctx, plan); err == nil {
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
