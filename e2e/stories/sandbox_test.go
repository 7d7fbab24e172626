//go:build e2e

package stories

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

// box is the sandbox that all tests share. Each test uses its own names in it.
var box *sandbox

// upgradeFrom is the checkout of an earlier version, which then runs the sandbox. See TestUpgrade.
var upgradeFrom = os.Getenv("UPGRADE_FROM")

type sandbox struct {
	refloat string // the command under test
	dir     string // of the sandbox
	home    string // HOME of the command, so that the tests do not use the user's files
}

func TestMain(m *testing.M) {
	flag.Parse()
	ctrllog.SetLogger(logr.Discard()) // without a logger, the first warning of a server prints a stack trace
	if err := limitBusyTests(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(testMain(m))
}

func testMain(m *testing.M) (code int) {
	work, err := os.MkdirTemp("", "refloat-e2e-")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	done, err := testenv.EndsWithUs(work)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer func() {
		if err := done(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			code = 1
		}
	}()
	// This directory has an additional time zone. See TestScheduleThroughDST.
	if err := os.Setenv("ZONEINFO", filepath.Join(work, "zoneinfo")); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	box = &sandbox{refloat: filepath.Join(work, "refloat"), dir: filepath.Join(work, "sandbox"), home: work}
	defer func() {
		if err := box.down(); err != nil {
			fmt.Fprintln(os.Stderr, "sandbox down:", err)
			code = 1
		}
	}()
	if err := box.up(); err != nil {
		fmt.Fprintln(os.Stderr, "sandbox up:", err)
		return 1
	}
	return m.Run()
}

func (s *sandbox) up() error {
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Minute)
	defer cancel()
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-o", filepath.Dir(s.refloat)+"/", "./cmd/...")
	build.Dir = cmp.Or(upgradeFrom, "../..")
	build.Stdout, build.Stderr = os.Stderr, os.Stderr
	if err := build.Run(); err != nil {
		return fmt.Errorf("build: %w", err)
	}
	return s.begin(ctx)
}

// addKubeadm adds upstream's providers to the shared sandbox. They take minutes to build, so only
// the tests that need them ask for them. No other test may run meanwhile.
var addKubeadm = sync.OnceValue(func() error {
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Minute)
	defer cancel()
	return box.begin(ctx, "--with", "kubeadm")
})

// begin starts the sandbox with the programs from the user's cache.
func (s *sandbox) begin(ctx context.Context, flags ...string) error {
	up := exec.CommandContext(ctx, s.refloat, append([]string{"sandbox", "up", "--dir", s.dir, "--audit"}, flags...)...)
	up.Stdout, up.Stderr = io.Discard, os.Stderr
	return up.Run()
}

// down purges the sandbox and checks that no processes and files are left.
func (s *sandbox) down() error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	out, err := exec.CommandContext(ctx, s.refloat, "sandbox", "down", "--purge", "--dir", s.dir).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	if _, err := os.Stat(s.dir); !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("%s is still there: %w", s.dir, err)
	}
	if left := testenv.ProcessesOf(s.dir); len(left) > 0 {
		return fmt.Errorf("processes left: %s", strings.Join(left, "; "))
	}
	return nil
}

// clusterFiles returns the prefix of the files of a cluster.
func (s *sandbox) clusterFiles(cluster string) string {
	return filepath.Join(s.dir, "clusters", cluster+"-")
}

// planeDir returns the directory of a cluster's control plane.
func (s *sandbox) planeDir(t *testing.T, cluster string) string {
	t.Helper()
	found, err := filepath.Glob(s.clusterFiles(cluster) + "*/plane")
	if err != nil || len(found) != 1 {
		t.Fatalf("control planes of cluster %s: %v, %v; want one", cluster, found, err)
	}
	return found[0]
}

// result is the result of one command.
type result struct {
	stdout, stderr string
	code           int
}

// run runs refloat with the sandbox as its management cluster.
func (s *sandbox) run(t *testing.T, args ...string) result {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, s.refloat, args...)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	cmd.Env = append(os.Environ(), "KUBECONFIG="+filepath.Join(s.dir, "kubeconfig"), "HOME="+s.home)
	err := cmd.Run()
	exit, isExit := errors.AsType[*exec.ExitError](err)
	if err != nil && !isExit {
		t.Fatalf("refloat %s: %v\n%s", strings.Join(args, " "), err, stderr.String())
	}
	r := result{stdout: stdout.String(), stderr: stderr.String()}
	if isExit {
		r.code = exit.ExitCode()
	}
	return r
}

// must runs refloat and fails the test unless it exits with 0.
func (s *sandbox) must(t *testing.T, args ...string) result {
	t.Helper()
	r := s.run(t, args...)
	if r.code != 0 {
		t.Fatalf("refloat %s: exit code %d\nstdout:\n%s\nstderr:\n%s", strings.Join(args, " "), r.code, r.stdout, r.stderr)
	}
	return r
}

// management returns a client configuration for the management cluster.
func (s *sandbox) management(t *testing.T) *rest.Config {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", filepath.Join(s.dir, "kubeconfig"))
	if err != nil {
		t.Fatal(err)
	}
	config.QPS = -1
	return config
}

// acting returns the access of one of Refloat's accounts to the management cluster.
func (s *sandbox) acting(t *testing.T, account string) *rest.Config {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", filepath.Join(s.dir, "controller.kubeconfig"))
	if err != nil {
		t.Fatal(err)
	}
	config.QPS = -1
	config.Impersonate.UserName = "system:serviceaccount:" + deploy.Namespace + ":" + account
	return config
}

// status has the fields of `sandbox status -o json` that the tests need.
type status struct {
	Components []struct {
		Name    string `json:"name"`
		PID     int    `json:"pid"`
		Running bool   `json:"running"`
	} `json:"components"`
}

// pid returns the process ID of a component of the sandbox. After a kill, it waits for the next process.
func (s *sandbox) pid(t *testing.T, component string) (pid int) {
	t.Helper()
	eventually(t, component+" to run", func(context.Context) (bool, error) {
		var st status
		r := s.run(t, "sandbox", "status", "--dir", s.dir, "-o", "json")
		if r.code != 0 { // a process is missing
			return false, nil
		}
		err := json.Unmarshal([]byte(r.stdout), &st)
		for _, c := range st.Components {
			if c.Name == component && c.Running {
				pid = c.PID
			}
		}
		return pid != 0, err
	})
	return pid
}

// says fails the test unless a command ended with this code and printed all texts.
func (r result) says(t *testing.T, code int, texts ...string) {
	t.Helper()
	if r.code != code || slices.ContainsFunc(texts, func(text string) bool { return !user.Has(r.stdout+r.stderr, text) }) {
		t.Fatalf("exit code %d, want %d and %q:\n%s%s", r.code, code, texts, r.stdout, r.stderr)
	}
}
