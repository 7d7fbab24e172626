package subprocess

import (
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sync/semaphore"
)

// kind tells which calls a child can serve. It cannot raise its memory limit.
type kind struct {
	function string
	memory   int64
}

// process is a running child. No goroutine belongs to it between calls.
type process struct {
	kind    kind
	cmd     *exec.Cmd
	stdout  *io.LimitedReader
	stderr  io.Reader
	calls   *gob.Encoder
	replies *gob.Decoder
	// expiry stops the process while it is idle.
	expiry *time.Timer
}

func start(k kind, find func() (string, error)) (*process, error) {
	path, err := find()
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(path, argument(k.function)) //nolint:noctx // it serves later calls too
	cmd.Args[0], cmd.Dir, cmd.Env = "refloat", "/", environment()
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C is for the parent to handle
	stdin, errIn := cmd.StdinPipe()
	stdout, errOut := cmd.StdoutPipe()
	stderr, errErr := cmd.StderrPipe()
	if err := errors.Join(errIn, errOut, errErr); err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &process{kind: k, cmd: cmd, stdout: &io.LimitedReader{R: stdout}, stderr: stderr, calls: gob.NewEncoder(stdin)}
	p.replies = gob.NewDecoder(p.stdout)
	return p, nil
}

// environment returns the variables of a child.
func environment() []string {
	env := []string{
		"GOMAXPROCS=1",       // it runs one call at a time
		"GOGC=250",           // its heap is small, so the default would collect very often
		"MALLOC_ARENA_MAX=1", // with cgo, each thread would reserve 64 MiB of the limit
	}
	for _, name := range []string{"TZ", "ZONEINFO"} { // templates print dates in the local time zone
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		}
	}
	return env
}

// exchange sends a call and reads a reply of at most limit bytes. After an error, the process has
// ended.
func (p *process) exchange(ctx context.Context, call, reply any, limit int64) error {
	keep := context.AfterFunc(ctx, func() { _ = p.cmd.Process.Kill() })
	p.stdout.N = limit
	err := p.calls.Encode(call)
	if err == nil {
		err = p.replies.Decode(reply)
	}
	switch {
	case !keep():
		p.stop()
		return context.Cause(ctx)
	case err == nil:
		return nil
	case p.stdout.N <= 0:
		p.stop()
		return ErrAnswer
	}
	return p.failure()
}

// These match what the Go runtime, the C library and the race detector print before they give up.
var (
	stackOverflow = regexp.MustCompile(`goroutine stack exceeds`)
	outOfMemory   = regexp.MustCompile(`out of memory|cannot allocate memory|failed to allocate|` +
		`pthread_create failed|address space collisions`)
)

// failure ends a child that gave no reply and returns the reason. The error does not quote the
// child's output, which could contain secrets.
func (p *process) failure() error {
	const mostOutput = 64 << 10
	_ = p.cmd.Process.Kill() // this does not change the status of a process that is already exiting
	output, _ := io.ReadAll(io.LimitReader(p.stderr, mostOutput))
	p.stop()
	switch state := p.cmd.ProcessState; {
	case state.ExitCode() == exitCPU:
		return ErrCPU
	case stackOverflow.Match(output):
		return ErrStack
	case state.ExitCode() == exitMemory, outOfMemory.Match(output):
		return ErrMemory
	case state.ExitCode() < 0:
		return fmt.Errorf("%w: it ended (%s); try again", ErrUnavailable, state)
	default:
		return fmt.Errorf("internal error in Refloat; please report it: the child process ended (%s)", state)
	}
}

// stop ends the process and closes its pipes. It has no state to lose.
func (p *process) stop() {
	_ = p.cmd.Process.Kill()
	_ = p.cmd.Wait()
}

// idleTime is how long a child waits for another call.
const idleTime = time.Minute

// pool has the children of one program.
type pool struct {
	// turns has that many places for calls that run at the same time.
	turns  *semaphore.Weighted
	places int64
	// most limits the children that wait for a call.
	most int

	mu sync.Mutex
	// processes wait for a call, the most recently used one last.
	processes []*process
}

func newPool(most int) *pool {
	places := int64(min(runtime.GOMAXPROCS(0), most)) // more calls than cores would only slow each other down
	return &pool{turns: semaphore.NewWeighted(places), places: places, most: most}
}

// take removes a process of the kind from the pool; nil if there is none.
func (l *pool) take(k kind) *process {
	return l.remove(func(p *process) bool { return p.kind == k })
}

// remove removes the most recently used process that matches; nil if there is none.
func (l *pool) remove(matches func(*process) bool) *process {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, p := range slices.Backward(l.processes) {
		if matches(p) {
			l.processes = slices.Delete(l.processes, i, i+1)
			p.expiry.Stop()
			return p
		}
	}
	return nil
}

func (l *pool) put(p *process) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.processes) == l.most {
		l.processes[0].expiry.Stop()
		l.processes[0].stop()
		l.processes = slices.Delete(l.processes, 0, 1)
	}
	l.processes = append(l.processes, p)
	p.expiry = time.AfterFunc(idleTime, func() {
		if l.remove(func(other *process) bool { return other == p }) != nil {
			p.stop()
		}
	})
}

func (l *pool) stopAll() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, p := range l.processes {
		p.expiry.Stop()
		p.stop()
	}
	l.processes = nil
}
