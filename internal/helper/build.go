package helper

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/internal/text"
)

// source is the clone from which make built this program. The linker sets it. It is empty in
// releases, which never build anything.
var source = ""

const (
	buildLimit = 30 * time.Minute
	// buildPause is the time for which a failed build is not repeated.
	buildPause = time.Minute
)

// ErrBuilding is the cause of an UnavailableError while the program is being built.
var ErrBuilding = errors.New(Name + " is being built, which takes a few minutes")

// buildScript runs make, and ends its process group when the standard input closes. So the build
// never outlives Refloat, even after kill -9. The second signal is for a child that a shell started while it
// blocked the first.
const buildScript = `exec 3<&0
{ read -r _ <&3; trap '' TERM; kill -TERM 0; sleep 1; kill -KILL 0; } >/dev/null 2>&1 &
watcher=$!
make -s build-helper </dev/null
status=$?
kill $watcher
exit $status`

// build is one attempt to build the program. err and ended are set when done is closed.
type build struct {
	done  chan struct{}
	err   error
	ended time.Time
}

// Built reports whether a function can be called without a build of the program. Callers that can
// do without the function use it to spare users that time. It is always true in a release.
func Built(ctx context.Context, function string) bool {
	return lookup(function) != nil || shared.built(ctx)
}

// Prepare builds the program unless it is Built. If ctx ends first, the build continues for later calls.
func Prepare(ctx context.Context, function string) error {
	if lookup(function) != nil {
		return nil
	}
	return shared.prepare(ctx)
}

// ownClone returns the clone in which the program can be built; "" if there is none. A copy of
// refloat has none, because another user may own that path on the machine where the copy runs.
func ownClone() string {
	self, err := os.Executable()
	if err != nil || source == "" || beside(self, Name) != filepath.Join(source, "bin", Name) {
		return ""
	}
	return source
}

// built is false if the program is missing or has another version, and can be built.
func (p *pool) built(ctx context.Context) bool {
	if p.clone == "" {
		return true
	}
	_, err := p.begin(ctx)
	if err == nil {
		p.done()
	}
	return err == nil
}

func (p *pool) prepare(ctx context.Context) error {
	b := p.underWay() // it can end between the check and the start of another one
	if p.built(ctx) {
		return nil
	}
	if ctx.Err() != nil {
		return over(ctx, "the start")
	}
	if b == nil {
		b = p.startBuild()
	}
	select {
	case <-b.done:
		return b.err
	case <-ctx.Done():
		return &UnavailableError{reason: ErrBuilding.Error(), cause: ErrBuilding}
	}
}

// underWay returns the build that has not ended; nil if there is none.
func (p *pool) underWay() *build {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.build == nil || closed(p.build.done) {
		return nil
	}
	return p.build
}

// startBuild returns the build that is under way or has just ended, or else starts one.
func (p *pool) startBuild() *build {
	p.mu.Lock()
	defer p.mu.Unlock()
	if b := p.build; b != nil && (!closed(b.done) || b.err != nil && time.Since(b.ended) < buildPause) {
		return b
	}
	b := &build{done: make(chan struct{})}
	p.build = b
	go func() {
		defer close(b.done)
		if err := runMake(p.clone, os.Stderr); err != nil {
			b.err = unavailable("%s is needed, and cannot be built in %s: %v", Name, p.clone, err)
		}
		b.ended = time.Now()
	}()
	return b
}

// runMake builds the program in a clone. Its error has the first lines of the output of make.
func runMake(clone string, progress io.Writer) error {
	// Some callers have no context, and the build is not in the process group that gets Ctrl-C.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	ctx, cancel := context.WithTimeout(ctx, buildLimit)
	defer cancel()
	fmt.Fprintf(progress, "Building %s, which decrypts SOPS files and validates objects; the first time, this takes a few minutes\n", Name)
	var complaint bytes.Buffer
	cmd := exec.CommandContext(ctx, "/bin/sh", "-c", buildScript)
	cmd.Dir, cmd.Env, cmd.Stderr = clone, append(os.Environ(), "FOR_VERSION="+release.Version()), &complaint
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	in, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	cmd.Cancel = in.Close
	if err = cmd.Run(); err == nil {
		return nil
	} else if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if message, _, _ := strings.Cut(complaint.String(), "\nmake"); message != "" {
		return errors.New(text.Line(message, 400))
	}
	return err
}
