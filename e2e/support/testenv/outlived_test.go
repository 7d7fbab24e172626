//go:build e2e

package testenv

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/providers/local/process"
)

// startsPlane makes the test binary start a control plane, print its directory, and wait to be
// killed.
const startsPlane = "REFLOAT_TEST_STARTS_PLANE"

func TestMain(m *testing.M) {
	if os.Getenv(startsPlane) == "" {
		os.Exit(m.Run())
	}
	p, err := Start(context.Background(), Options{})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Fprintln(os.Stdout, p.dir)
	select {}
}

// TestKilledTestLeavesNothing kills a test binary that has started a control plane. Nothing may be
// left.
func TestKilledTestLeavesNothing(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), Timeout)
	defer cancel()
	binary := exec.CommandContext(ctx, self)
	binary.Env, binary.Stderr = append(os.Environ(), startsPlane+"=yes"), t.Output()
	out, err := binary.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := binary.Start(); err != nil {
		t.Fatal(err)
	}
	line, readErr := bufio.NewReader(out).ReadString('\n')
	dir := strings.TrimSpace(line)
	running, err := process.Running(filepath.Join(dir, "plane"))
	if readErr != nil || err != nil || len(running) < 2 {
		t.Errorf("in %q run %v (%v, %v), want a control plane", dir, running, readErr, err)
	}
	if err := binary.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = binary.Wait() // it was killed
	for _, r := range running {
		if err := r.Wait(ctx); err != nil {
			t.Errorf("%s outlives the test binary: %v", r.Name, err)
		}
	}
	// The files are removed after the processes, without an event.
	if err := wait.PollUntilContextCancel(ctx, 20*time.Millisecond, true, func(context.Context) (bool, error) {
		_, err := os.Stat(dir)
		return errors.Is(err, fs.ErrNotExist), nil
	}); err != nil {
		t.Errorf("%s is left: %v", dir, err)
	}
}
