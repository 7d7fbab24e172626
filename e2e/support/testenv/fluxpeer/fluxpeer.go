// Package fluxpeer runs Flux's kustomize-controller for tests, and stands in for its
// source-controller.
package fluxpeer

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	module = "github.com/fluxcd/kustomize-controller"
	// Namespace is the namespace of Flux objects.
	Namespace = "flux-system"
	// buildLimit is long, because the first build takes minutes.
	buildLimit = 30 * time.Minute
	stopDelay  = 10 * time.Second
)

// Controller is Flux's kustomize-controller.
type Controller struct {
	// Flags change its default settings.
	Flags []string
	// Log gets its output, if it is not nil. Read it after Run has returned.
	Log     io.Writer
	program string
	// definition is the path of its CustomResourceDefinition.
	definition string
}

// Build builds the version that the module in dir pins. It caches the program by version in the
// user's cache directory, so only the first build takes long.
func Build(ctx context.Context, dir string) (*Controller, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, buildLimit, fmt.Errorf("the build took more than %s", buildLimit))
	defer cancel()
	if _, err := goIn(ctx, dir, "mod", "download", module); err != nil {
		return nil, err
	}
	found, err := goIn(ctx, dir, "list", "-m", "-f", "{{.Version}}\n{{.Dir}}", module)
	if err != nil {
		return nil, err
	}
	version, sources, _ := strings.Cut(found, "\n")
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	p := &Controller{
		program:    filepath.Join(cache, "refloat", "bench", "kustomize-controller-"+version),
		definition: filepath.Join(sources, "config", "crd", "bases", "kustomize.toolkit.fluxcd.io_kustomizations.yaml"),
	}
	fmt.Fprintln(os.Stderr, "Building kustomize-controller", version, "which takes some minutes the first time")
	_, err = goIn(ctx, dir, "build", "-ldflags=-s -w", "-o", p.program, module)
	return p, err
}

// goIn runs the Go command in the module that pins the controller's version.
func goIn(ctx context.Context, dir string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	cmd.WaitDelay = stopDelay
	var complaint bytes.Buffer
	cmd.Stderr = &complaint
	text, err := cmd.Output()
	if ctx.Err() != nil {
		return "", fmt.Errorf("go %s: %w", args[0], context.Cause(ctx))
	}
	if err != nil {
		output := complaint.Bytes()
		return "", fmt.Errorf("go %s: %w: %s", args[0], err, output[max(0, len(output)-1000):])
	}
	return strings.TrimSpace(string(text)), nil
}

// Run runs the controller on a control plane with Flags, and calls use when it is
// ready. The context of use ends if the controller ends. Run leaves no processes or files behind.
func (p *Controller) Run(ctx context.Context, kubeconfig string, use func(context.Context) error) (err error) {
	dir, err := os.MkdirTemp("", "bench-flux-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	ctx, cancel := context.WithCancelCause(ctx)
	cmd := exec.CommandContext(ctx, p.program, "--metrics-addr=127.0.0.1:0", "--health-addr=127.0.0.1:0")
	cmd.Args = append(cmd.Args, p.Flags...)
	cmd.Env = []string{"KUBECONFIG=" + kubeconfig, "RUNTIME_NAMESPACE=" + Namespace, "HOME=" + dir, "TMPDIR=" + dir}
	cmd.Dir = dir
	output := &controllerLog{working: make(chan struct{})}
	cmd.Stdout = io.MultiWriter(output, cmp.Or(p.Log, io.Discard))
	cmd.Stderr = cmd.Stdout
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = stopDelay
	if err := cmd.Start(); err != nil {
		cancel(nil)
		return err
	}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = cmd.Wait()
		cancel(fmt.Errorf("kustomize-controller ended by itself: %s", cmd.ProcessState))
	}()
	defer func() {
		cancel(nil)
		<-ended
	}()
	select {
	case <-output.working:
		err = use(ctx)
	case <-ctx.Done():
	}
	if ctx.Err() != nil {
		return fmt.Errorf("%w; kustomize-controller said last: %s", context.Cause(ctx), output.last())
	}
	return err
}

// startedWorkers is in the log of controllers when they are ready.
const startedWorkers = "Starting workers"

// controllerLog has the end of a controller's log.
type controllerLog struct {
	working chan struct{}

	mu      sync.Mutex
	started bool
	kept    []byte
}

const keptLog = 8 << 10

func (l *controllerLog) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.kept = append(l.kept, b...)
	if !l.started && bytes.Contains(l.kept, []byte(startedWorkers)) {
		l.started = true
		close(l.working)
	}
	l.kept = l.kept[max(0, len(l.kept)-keptLog):]
	return len(b), nil
}

func (l *controllerLog) last() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return string(l.kept[max(0, len(l.kept)-1000):])
}
