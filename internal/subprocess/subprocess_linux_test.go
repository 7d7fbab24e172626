package subprocess

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"go.uber.org/goleak"
)

type order struct {
	Do    string
	Bytes int
	Path  string
	Data  Value
}

type outcome struct {
	PID  int
	Text string
	Data Value
}

var (
	probe  Function[order, outcome]
	limits = Limits{CPU: time.Minute, Memory: 512 << 20, Answer: 1 << 20}
	held   [][]byte
)

func init() { probe.Register("probe", obey) }

func obey(o order) outcome {
	out := outcome{PID: os.Getpid()}
	switch o.Do {
	case "spin":
		if pipe, err := os.OpenFile(o.Path, os.O_WRONLY, 0); err == nil {
			fmt.Fprintln(pipe, out.PID)
			defer pipe.Close()
		}
		for n := 0; n >= 0; {
			n = (n + 1) % 2
		}
	case "wait":
		<-time.After(300 * time.Millisecond)
	case "recurse":
		return obey(o)
	case "allocate":
		held = [][]byte{make([]byte, o.Bytes)}
	case "grow":
		for {
			held = append(held, make([]byte, 1<<20))
		}
	case "litter":
		for range 1000 {
			held = [][]byte{make([]byte, 1<<20)}
		}
	case "use":
		held = [][]byte{bytes.Repeat([]byte("x"), o.Bytes)}
		held = nil
	case "answer":
		out.Text = strings.Repeat("x", o.Bytes)
	case "print":
		fmt.Fprint(os.Stdout, "noise")
	case "panic":
		panic("canary")
	case "environment":
		out.Text = strings.Join(os.Environ(), " ")
	case "echo":
		out.Data, _ = Pack(o.Data.Unpack())
	}
	return out
}

func TestMain(m *testing.M) {
	if path := os.Getenv("SPIN_AND_REPORT_TO"); path != "" {
		probe.Call(context.Background(), limits, order{Do: "spin", Path: path})
		os.Exit(1)
	}
	goleak.VerifyTestMain(m)
}

func ask(t *testing.T, l Limits, o order) outcome {
	t.Helper()
	out, _, err := probe.Call(t.Context(), l, o)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestLimitsEndOnlyTheChild(t *testing.T) {
	short := limits
	short.CPU = 50 * time.Millisecond
	for name, test := range map[string]struct {
		order  order
		limits Limits
		want   error
	}{
		"loop":             {order{Do: "spin"}, short, ErrCPU},
		"recursion":        {order{Do: "recurse"}, limits, ErrStack},
		"many allocations": {order{Do: "grow"}, limits, ErrMemory},
		"one allocation":   {order{Do: "allocate", Bytes: 1 << 30}, limits, ErrMemory},
		"large answer":     {order{Do: "answer", Bytes: 2 << 20}, limits, ErrAnswer},
		"waiting":          {order{Do: "wait"}, short, nil},
		"garbage":          {order{Do: "litter"}, limits, nil},
		"output":           {order{Do: "print"}, limits, nil},
	} {
		t.Run(name, func(t *testing.T) {
			if _, _, err := probe.Call(t.Context(), test.limits, test.order); !errors.Is(err, test.want) {
				t.Errorf("got %v, want %v", err, test.want)
			}
			ask(t, limits, order{})
		})
	}
}

func TestLargeCallRunsAgainAlone(t *testing.T) {
	l := limits
	l.Memory = 1 << 30
	other := ask(t, l, order{}).PID
	large := ask(t, l, order{Do: "allocate", Bytes: 330 << 20}).PID
	if syscall.Kill(other, 0) == nil || syscall.Kill(large, 0) == nil {
		t.Error("a child still holds memory")
	}
}

func TestIdleChildReturnsItsMemory(t *testing.T) {
	const used = 100 << 20
	l := limits
	l.Memory = 1 << 30
	statm, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", ask(t, l, order{Do: "use", Bytes: used}).PID))
	if err != nil {
		t.Fatal(err)
	}
	var size, resident int
	if _, err := fmt.Sscan(string(statm), &size, &resident); err != nil || resident*os.Getpagesize() >= used {
		t.Errorf("the child holds %d pages: %v", resident, err)
	}
}

func TestChildIsReusedOrReplaced(t *testing.T) {
	first := ask(t, limits, order{}).PID
	if first == os.Getpid() || ask(t, limits, order{}).PID != first {
		t.Fatal("the calls did not run in one child")
	}
	syscall.Kill(first, syscall.SIGKILL)
	if ask(t, limits, order{}).PID == first {
		t.Error("a killed child answered")
	}
}

func TestParallelCallsGetTheirOwnAnswers(t *testing.T) {
	var calls sync.WaitGroup
	for n := range 20 {
		calls.Go(func() {
			if out, _, err := probe.Call(t.Context(), limits, order{Do: "answer", Bytes: n}); err != nil || len(out.Text) != n {
				t.Errorf("call %d: %q, %v", n, out.Text, err)
			}
		})
	}
	calls.Wait()
}

func TestSecretsStayOnTheirSide(t *testing.T) {
	copies.stopAll()
	t.Setenv("TOKEN", "canary")
	if env := ask(t, limits, order{Do: "environment"}).Text; env == "" || strings.Contains(env, "canary") {
		t.Errorf("the child has the environment %q", env)
	}
	if _, _, err := probe.Call(t.Context(), limits, order{Do: "panic"}); err == nil || strings.Contains(err.Error(), "canary") {
		t.Errorf("got %v", err)
	}
}

// spinning waits until the child that begin starts is in its loop. The reader ends with the child.
func spinning(t *testing.T, begin func(path string)) (pid int, alive io.Reader) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	begin(path)
	pipe, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { pipe.Close() })
	pipe.SetReadDeadline(time.Now().Add(limits.CPU / 2))
	r := bufio.NewReader(pipe)
	if _, err := fmt.Fscanln(r, &pid); err != nil {
		t.Fatal(err)
	}
	return pid, r
}

func TestCancellationEndsTheChild(t *testing.T) {
	ctx, cancel := context.WithCancelCause(t.Context())
	enough, result := errors.New("enough"), make(chan error)
	pid, _ := spinning(t, func(path string) {
		go func() {
			_, _, err := probe.Call(ctx, limits, order{Do: "spin", Path: path})
			result <- err
		}()
	})
	cancel(enough)
	if err := <-result; !errors.Is(err, enough) || syscall.Kill(pid, 0) == nil {
		t.Errorf("got %v, or the child still runs", err)
	}
}

func TestKilledChildIsUnavailable(t *testing.T) {
	copies.stopAll()
	result := make(chan error)
	pid, _ := spinning(t, func(path string) {
		go func() {
			_, _, err := probe.Call(t.Context(), limits, order{Do: "spin", Path: path})
			result <- err
		}()
	})
	syscall.Kill(pid, syscall.SIGKILL)
	if err := <-result; !errors.Is(err, ErrUnavailable) {
		t.Errorf("got %v", err)
	}
}

func TestChildEndsWithKilledParent(t *testing.T) {
	parent := exec.Command("/proc/self/exe")
	_, alive := spinning(t, func(path string) {
		parent.Env = []string{"SPIN_AND_REPORT_TO=" + path}
		if err := parent.Start(); err != nil {
			t.Fatal(err)
		}
	})
	parent.Process.Kill()
	parent.Wait()
	if _, err := io.ReadAll(alive); err != nil {
		t.Errorf("the child still runs: %v", err)
	}
}

// TestAnotherProgramHasItsOwnTurns checks that its calls do not wait for renderings, and that they share
// the given number of children.
func TestAnotherProgramHasItsOwnTurns(t *testing.T) {
	if err := copies.turns.Acquire(t.Context(), copies.places); err != nil {
		t.Fatal(err)
	}
	defer copies.turns.Release(copies.places)
	other := InProgram[order, outcome]("probe", func(string) (string, error) { return executable() }, 1)
	defer other.pool.stopAll()
	var calls sync.WaitGroup
	for range 8 {
		calls.Go(func() {
			if _, _, err := other.Call(t.Context(), limits, order{}); err != nil {
				t.Error(err)
			}
		})
	}
	calls.Wait()
	if n := len(other.pool.processes); n != 1 {
		t.Errorf("%d children", n)
	}
}

func TestChildOfAnotherVersionIsNotKept(t *testing.T) {
	pid := ask(t, limits, order{}).PID
	defer func(before string) { version = before }(version)
	version = "v0.0.1"
	if _, _, err := probe.Call(t.Context(), limits, order{}); !errors.Is(err, ErrUnavailable) || syscall.Kill(pid, 0) == nil {
		t.Errorf("got %v, or the child still runs", err)
	}
}

func TestFunctionMustBeRegisteredInInit(t *testing.T) {
	var late Function[order, outcome]
	if _, _, err := late.Call(t.Context(), limits, order{}); err == nil || !strings.Contains(err.Error(), "not registered") {
		t.Errorf("got %v", err)
	}
	late.Register("late", obey)
	if _, _, err := late.Call(t.Context(), limits, order{}); err == nil || !strings.Contains(err.Error(), "exit status 2") {
		t.Errorf("got %v", err)
	}
}

func TestValuesKeepTheirTypes(t *testing.T) {
	data := map[string]any{
		"scalars": []any{nil, "", "\xff", true, false, 1, int64(math.MinInt64), 1.0, json.Number("1e3")},
		"empty":   []any{[]any{}, []any(nil), map[string]any{}, map[string]any(nil)},
		"typed":   []map[string]any{{"labels": map[string]string{"a": ""}, "segments": []string{"a"}}, nil},
		"null":    nil,
	}
	packed, err := Pack(data)
	if err != nil {
		t.Fatal(err)
	}
	if got := ask(t, limits, order{Do: "echo", Data: packed}).Data.Unpack(); !reflect.DeepEqual(got, data) {
		t.Errorf("got %#v", got)
	}
	if _, err := Pack([]any{struct{}{}}); err == nil {
		t.Error("an unknown type is accepted")
	}
}
