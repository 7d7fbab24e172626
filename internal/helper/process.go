package helper

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/internal/release"
)

// idle is how long the program runs without a call.
const idle = time.Minute

// greeting is the first line of the program.
type greeting struct {
	Version string `json:"version"`
}

// request and answer are one line each.
type request struct {
	ID       uint64          `json:"id"`
	Function string          `json:"function"`
	Request  json.RawMessage `json:"request"`
}

type answer struct {
	ID     uint64          `json:"id"`
	Answer json.RawMessage `json:"answer,omitempty"`
	Error  string          `json:"error,omitempty"`
}

// shared is the program that all calls of this process use.
var shared pool

// pool starts the program when needed and ends it after a while without calls.
type pool struct {
	path string // of the program; empty means to look for it

	mu      sync.Mutex
	running *process
	calls   int // under way
	rest    *time.Timer
}

func (p *pool) call(ctx context.Context, function string, raw json.RawMessage) (json.RawMessage, error) {
	running, err := p.begin(ctx)
	if err != nil {
		return nil, err
	}
	defer p.done()
	return running.call(ctx, function, raw)
}

func (p *pool) begin(ctx context.Context) (*process, error) {
	if ctx.Err() != nil {
		return nil, over(ctx, "the start")
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.rest != nil {
		p.rest.Stop()
	}
	if p.running == nil || closed(p.running.ended) {
		path, err := p.find()
		if err != nil {
			return nil, err
		}
		if p.running, err = start(ctx, path); err != nil {
			return nil, err
		}
	}
	p.calls++
	return p.running, nil
}

func (p *pool) done() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.calls--; p.calls == 0 {
		p.rest = time.AfterFunc(idle, p.end)
	}
}

func (p *pool) end() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.calls == 0 && p.running != nil {
		p.running.kill()
		p.running = nil
	}
}

// find returns the path of the program: beside this one, or in PATH.
func (p *pool) find() (string, error) {
	if p.path != "" {
		return p.path, nil
	}
	return Find(Name)
}

// Find returns the path of another program of Refloat, in the folder of this one or in PATH.
func Find(name string) (string, error) {
	if self, err := os.Executable(); err == nil {
		if path := beside(self, name); usable(path) {
			return path, nil
		}
	}
	path, err := exec.LookPath(name)
	if err != nil {
		return "", unavailable("%s is missing: install it in the folder of refloat", name)
	}
	return path, nil
}

// beside returns the path of a file in the folder of a program. It follows links, because krew starts
// refloat through one, and on macOS os.Executable returns the link.
func beside(program, name string) string {
	if target, err := filepath.EvalSymlinks(program); err == nil {
		program = target
	}
	return filepath.Join(filepath.Dir(program), name)
}

func usable(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && info.Mode()&0o111 != 0
}

// process is a running program.
type process struct {
	cmd     *exec.Cmd
	in      io.WriteCloser
	writing sync.Mutex
	ended   chan struct{}

	mu      sync.Mutex
	last    uint64
	waiting map[uint64]chan answer
}

func start(ctx context.Context, path string) (*process, error) {
	cmd := exec.Command(path) //nolint:noctx // it serves later calls too, and ends with its standard input
	cmd.Env = []string{}      // it needs no credentials of this process
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, unavailable("start %s: %v", path, err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, unavailable("start %s: %v", path, err)
	}
	if err := cmd.Start(); err != nil {
		return nil, unavailable("start %s: %v", path, err)
	}
	p := &process{cmd: cmd, in: in, ended: make(chan struct{}), waiting: map[uint64]chan answer{}}
	greeted := make(chan greeting, 1)
	go func() {
		defer close(p.ended)
		p.read(out, greeted)
		_ = in.Close()
		_ = cmd.Wait() // the calls under way report the end
	}()
	select {
	case g, ok := <-greeted:
		if ok && g.Version == release.Version() {
			return p, nil
		}
		p.kill()
		if !ok {
			return nil, unavailable("%s ended at its start: install it again", path)
		}
		return nil, unavailable("%s has version %s, and refloat has version %s: install both from the same release, and restart refloat",
			path, g.Version, release.Version())
	case <-ctx.Done():
		p.kill()
		return nil, over(ctx, "the start")
	}
}

// read passes the answers to the calls until the program ends.
func (p *process) read(out io.Reader, greeted chan<- greeting) {
	defer close(greeted)
	d := json.NewDecoder(bufio.NewReader(out))
	var first greeting
	if d.Decode(&first) != nil {
		return
	}
	greeted <- first
	for {
		var a answer
		if d.Decode(&a) != nil {
			return
		}
		p.mu.Lock()
		waiting := p.waiting[a.ID]
		delete(p.waiting, a.ID)
		p.mu.Unlock()
		if waiting != nil {
			waiting <- a
		}
	}
}

// kill ends the program. It has no state to lose.
func (p *process) kill() { _ = p.cmd.Process.Kill() }

// ending returns an error with the reason why the program ended, such as "signal: killed".
func (p *process) ending(function string) error {
	return unavailable("%s ended during %s (%s)", Name, function, p.cmd.ProcessState)
}

// over returns the error for a context that ended. After a time limit, the same call can succeed
// later, so nothing may be taken for checked.
func over(ctx context.Context, what string) error {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return unavailable("%s did not finish %s in time", Name, what)
	}
	return fmt.Errorf("wait for %s of %s: %w", what, Name, ctx.Err())
}

func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

func (p *process) call(ctx context.Context, function string, raw json.RawMessage) (json.RawMessage, error) {
	received := make(chan answer, 1)
	p.mu.Lock()
	p.last++
	id := p.last
	p.waiting[id] = received
	p.mu.Unlock()
	go func() { // the program may not read
		p.writing.Lock()
		defer p.writing.Unlock()
		_ = json.NewEncoder(p.in).Encode(request{ID: id, Function: function, Request: raw}) // it fails if the program ended
	}()
	defer func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.waiting, id)
	}()
	select {
	case a := <-received:
		if a.Error != "" {
			return nil, errors.New(a.Error)
		}
		return a.Answer, nil
	case <-p.ended:
		return nil, p.ending(function)
	case <-ctx.Done():
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			p.kill() // it may be stuck; other calls are tried again
		}
		return nil, over(ctx, function)
	}
}
