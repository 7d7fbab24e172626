package assets

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	progressEvery = 15 * time.Second
	// stopDelay is the time that the Go command gets to end after an interrupt.
	stopDelay = 10 * time.Second
	// maxOutput is the maximum length of the Go command's output in an error.
	maxOutput = 4 << 10
)

// goCommand runs the Go command from PATH.
type goCommand struct {
	path     string
	clock    clock.WithTicker
	progress func(string)
	// compiling is held by one of the builds that share their packages, which would otherwise each
	// compile them.
	compiling sync.Mutex
}

func findGo(o Options) (*goCommand, error) {
	path, err := exec.LookPath("go")
	if err != nil {
		return nil, fmt.Errorf("programs that cannot be downloaded must be built: "+
			"install Go 1.27, or set REFLOAT_ASSETS to a directory with prebuilt ones: %w", err)
	}
	return &goCommand{path: path, clock: o.Clock, progress: o.Progress}, nil
}

// command returns a Go command with the user's environment, except for variables that would change
// pinned versions or the target platform. cgo is off, as for Refloat itself, so that the builds share
// compiled packages in the cache. GOGC=200 makes the build about 10 % faster.
func (g *goCommand) command(ctx context.Context, dir string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, g.path, args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GOFLAGS=", "GOWORK=off", "GO111MODULE=on", "GOEXPERIMENT=", "CGO_ENABLED=0",
		"GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH, "GOGC="+cmp.Or(os.Getenv("GOGC"), "200"))
	return cmd
}

// toolchain describes all inputs of the build besides the recipe.
func (g *goCommand) toolchain(ctx context.Context, dir string) (string, error) {
	cmd := g.command(ctx, dir, "env", "-json", "GOVERSION", "GOOS", "GOARCH", "CGO_ENABLED", "GOAMD64", "GOARM64")
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("ask %s for its version: %w", g.path, err)
	}
	var env map[string]string
	if err := json.Unmarshal(out, &env); err != nil {
		return "", fmt.Errorf("ask %s for its version: %w", g.path, err)
	}
	var b strings.Builder
	for name, value := range sortedmap.All(env) {
		fmt.Fprintf(&b, "%s=%s\n", name, value)
	}
	return b.String(), nil
}

// build compiles the recipe in dir into output. dir contains the files of the recipe.
func (g *goCommand) build(ctx context.Context, r recipe, dir, output string) error {
	for _, e := range r.edits {
		if err := g.apply(ctx, e, dir); err != nil {
			return fmt.Errorf("edit %s of %s for %s: %w", e.file, e.module, r.name, err)
		}
	}
	if r.sharesPackages() {
		g.compiling.Lock() // the build that has it ends with the same context
		defer g.compiling.Unlock()
	}
	// The compiler flags are those of the Makefile, so that both share the cache.
	cmd := g.command(ctx, dir, "build", "-mod=readonly", "-trimpath", "-gcflags=all=-dwarf=false", "-v",
		"-ldflags", r.ldflags(), "-o", output, r.target)
	// An interrupted Go command leaves its temporary files, so they go where the caller removes them.
	cmd.Env = append(cmd.Env, "GOTMPDIR="+filepath.Dir(dir))
	cmd.WaitDelay = stopDelay
	inGroup(cmd)
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	var compiled atomic.Int64
	stop := g.report(r, &compiled)
	defer stop()
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("build %s: %w", r.name, err)
	}
	complaint := readOutput(stderr, &compiled)
	if err := cmd.Wait(); err != nil {
		if ctx.Err() != nil {
			return fmt.Errorf("build %s: %w", r.name, context.Cause(ctx))
		}
		return fmt.Errorf("build %s: %w", r.name, goError(err, complaint))
	}
	return nil
}

// unreachable matches the reason in a message of the Go command about a module proxy.
var unreachable = regexp.MustCompile(`(dial tcp|proxyconnect|module lookup disabled).*`)

// goError returns an error with the output of the Go command. Without a network, that output has a
// line for each module, so it is replaced.
func goError(err error, output string) error {
	if reason := unreachable.FindString(output); reason != "" {
		return fmt.Errorf("its Go modules cannot be downloaded (%s). Check the network and GOPROXY", reason)
	}
	return fmt.Errorf("%w: %s", err, output)
}

// readOutput counts the compiled packages and returns all other lines. It reads to the end, so that
// the Go command never blocks.
func readOutput(output io.Reader, compiled *atomic.Int64) string {
	var complaint strings.Builder
	lines := bufio.NewScanner(output)
	for lines.Scan() {
		line := lines.Text()
		switch {
		case strings.HasPrefix(line, "go: downloading "):
		case !strings.ContainsAny(line, " \t:"):
			compiled.Add(1) // with -v, each package path is on its own line
		case complaint.Len()+len(line) < maxOutput:
			complaint.WriteString(line + "\n")
		}
	}
	// The scan stops at a line that is too long.
	_, _ = io.Copy(io.Discard, output)
	return strings.TrimSpace(complaint.String())
}

// report prints the progress of the build at intervals.
func (g *goCommand) report(r recipe, compiled *atomic.Int64) (stop func()) {
	began := g.clock.Now()
	ticker := g.clock.NewTicker(progressEvery)
	done, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		for {
			select {
			case <-ticker.C():
				g.progress(fmt.Sprintf("Building %s: %s so far, %d packages compiled",
					r.name, text.Duration(g.clock.Since(began).Round(time.Second)), compiled.Load()))
			case <-done:
				return
			}
		}
	}()
	return func() {
		ticker.Stop()
		close(done)
		<-ended
	}
}

// buildIn builds the recipe in the directory work, and checks the program at output.
func (g *goCommand) buildIn(ctx context.Context, r recipe, work, output string) error {
	source := filepath.Join(work, "source")
	if err := r.unpack(source); err != nil {
		return err
	}
	if err := g.build(ctx, r, source, output); err != nil {
		return err
	}
	return checkVersion(ctx, r, output)
}

// workPrefix returns the prefix of the directories in which a cache entry is built.
func workPrefix(final string) string { return ".build-" + filepath.Base(final) + "-" }
