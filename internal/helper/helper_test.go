package helper

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/internal/subprocess"
)

// TestMain serves calls if this program was started as refloat-helper. Only then it provides the function.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && strings.HasSuffix(os.Args[1], Name) {
		Provide("upper", obey)
		Serve()
	}
	os.Exit(m.Run())
}

func obey(_ context.Context, text string) (string, error) {
	switch text {
	case "refused":
		return "", errors.New("not this one")
	case "broken":
		return strings.Repeat(text, -len(text)), nil
	case "gone":
		os.Exit(1)
	case "slow":
		select {}
	case "greedy":
		return strings.Repeat(text, 1<<30), nil
	case "pid":
		return strconv.Itoa(os.Getpid()), nil
	case "environment":
		return strings.Join(os.Environ(), " "), nil
	}
	return strings.ToUpper(text), nil
}

// install puts this program into PATH under the name of the helper.
func install(t *testing.T) {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.Symlink(self, filepath.Join(dir, Name)); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
}

func upper(ctx context.Context, text string) (answer string, err error) {
	err = Call(ctx, "upper", text, &answer)
	return answer, err
}

func TestCallsOfAProcess(t *testing.T) {
	install(t)
	t.Setenv("TOKEN", "canary")
	var all sync.WaitGroup
	for _, text := range []string{"a", "b", "c", "d", strings.Repeat("long", 1<<18)} {
		all.Go(func() {
			if got, err := upper(t.Context(), text); err != nil || got != strings.ToUpper(text) {
				t.Errorf("%.10s: %.20s, %v", text, got, err)
			}
		})
	}
	all.Wait()
	if env, err := upper(t.Context(), "environment"); err != nil || strings.Contains(env, "canary") {
		t.Errorf("the program has the environment %q: %v", env, err)
	}
	first, _ := upper(t.Context(), "pid")
	var missing *UnavailableError
	for text, want := range map[string]string{"refused": "not this one", "broken": "internal error in Refloat"} {
		if _, err := upper(t.Context(), text); err == nil || !strings.Contains(err.Error(), want) || errors.As(err, &missing) {
			t.Errorf("%s: %v", text, err)
		}
	}
	if pid, _ := upper(t.Context(), "pid"); pid != first {
		t.Error("an error of the function ended the program")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if _, err := upper(ctx, "slow"); !errors.As(err, &missing) {
		t.Errorf("a call that takes too long: %v", err)
	}
	for _, text := range []string{"gone", "greedy"} {
		if _, err := upper(t.Context(), text); !errors.As(err, &missing) || strings.Contains(err.Error(), text) {
			t.Errorf("%s: %v", text, err)
		}
	}
	if pid, err := upper(t.Context(), "pid"); err != nil || pid == first {
		t.Errorf("after its end: %s, %v", pid, err)
	}
}

func TestCanceledCallIsNotUnavailable(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := upper(ctx, "a"); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

// TestProgramsThatDoNotFit checks the errors for a missing program and for one of another release.
func TestProgramsThatDoNotFit(t *testing.T) {
	file := func(content string) string {
		path := filepath.Join(t.TempDir(), Name)
		if err := os.WriteFile(path, []byte(content), 0o755); err != nil {
			t.Fatal(err)
		}
		return path
	}
	var reply bytes.Buffer
	if err := gob.NewEncoder(&reply).Encode(struct{ Version string }{"v0.0.1"}); err != nil {
		t.Fatal(err)
	}
	defer func(before *subprocess.Function[question, response]) { program = before }(program)
	const unused = "refloat-unused" // no child of another test waits for calls under this name
	for path, want := range map[string]string{
		file("#!/bin/sh\ncat " + file(reply.String()) + "\nexec cat >/dev/null\n"): "has version v0.0.1, and refloat has version",
		file("#!/bin/sh\n"):                "ended",
		filepath.Join(t.TempDir(), "none"): "no such file",
	} {
		program = subprocess.InProgram[question, response](unused, func(string) (string, error) { return path, nil }, 1)
		_, err := upper(t.Context(), "a")
		var missing *UnavailableError
		if !errors.As(err, &missing) || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	t.Setenv("PATH", t.TempDir())
	program = subprocess.InProgram[question, response](unused, Find, 1)
	if _, err := upper(t.Context(), "a"); err == nil || err.Error() != unused+" is missing: install it in the folder of refloat" {
		t.Error(err)
	}
}

func TestCallInThisProcess(t *testing.T) {
	Provide("length", func(_ context.Context, text string) (int, error) { return len(text), nil })
	var n int
	if err := Call(t.Context(), "length", "four", &n); err != nil || n != 4 {
		t.Errorf("%d, %v", n, err)
	}
}
