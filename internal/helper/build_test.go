package helper

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// cloneWith returns a pool in a clone with a helper of an earlier commit. Each build adds a line to
// the file "builds" and runs the recipe.
func cloneWith(t *testing.T, recipe string) *pool {
	t.Helper()
	dir := t.TempDir()
	p := &pool{clone: dir, path: filepath.Join(dir, Name)}
	t.Cleanup(p.end)
	err := errors.Join(
		os.WriteFile(filepath.Join(dir, "Makefile"), []byte("build-helper:\n\techo >>builds\n\t"+recipe+"\n"), 0o600),
		os.WriteFile(p.path, []byte("#!/bin/sh\necho '{\"version\": \"earlier\"}'\n"), 0o700),
		syscall.Mkfifo(filepath.Join(dir, "gate"), 0o600),
	)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func wantBuilds(t *testing.T, p *pool, want int) {
	t.Helper()
	if lines, _ := os.ReadFile(filepath.Join(p.clone, "builds")); len(lines) != want {
		t.Errorf("%d builds, want %d", len(lines), want)
	}
}

func TestStaleHelperIsBuiltOnceByACall(t *testing.T) {
	p := cloneWith(t, "cat gate; ln -sf "+installed(t)+" "+Name)
	if p.built(t.Context()) {
		t.Error("a helper of another version counts as built")
	}
	wantBuilds(t, p, 0)

	ctx, cancel := context.WithCancel(t.Context())
	opened := make(chan *os.File, 1)
	go func() { // the first caller gives up during the build
		gate, _ := os.OpenFile(filepath.Join(p.clone, "gate"), os.O_WRONLY, 0)
		cancel()
		opened <- gate
	}()
	if _, err := p.call(ctx, "upper", []byte(`"a"`)); !errors.Is(err, ErrBuilding) {
		t.Fatalf("during the build: %v", err)
	}
	(<-opened).Close()
	if got, err := p.call(t.Context(), "upper", []byte(`"a"`)); string(got) != `"A"` || !p.built(t.Context()) {
		t.Errorf("after the build: %s, %v", got, err)
	}
	wantBuilds(t, p, 1)
}

func TestFailedBuildIsExplainedAndNotRepeated(t *testing.T) {
	p := cloneWith(t, "echo 'Go is not installed.' >&2; false")
	for range 2 {
		_, err := p.call(t.Context(), "upper", []byte(`"a"`))
		if _, ok := errors.AsType[*UnavailableError](err); !ok || !strings.HasSuffix(err.Error(), "cannot be built in "+p.clone+": Go is not installed.") {
			t.Errorf("got %v", err)
		}
	}
	wantBuilds(t, p, 1)
}

func TestInterruptEndsTheBuild(t *testing.T) {
	p := cloneWith(t, "sleep 600 >gate")
	b := p.startBuild()
	gate, err := os.Open(filepath.Join(p.clone, "gate"))
	if err != nil {
		t.Fatal(err)
	}
	defer gate.Close()
	if err := syscall.Kill(os.Getpid(), syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	io.ReadAll(gate) // it returns when the last process of the build has ended
	if <-b.done; b.err == nil || !strings.Contains(b.err.Error(), "signal") {
		t.Errorf("got %v", b.err)
	}
}

func TestACopyBuildsNothing(t *testing.T) {
	defer func(before string) { source = before }(source)
	if source = t.TempDir(); ownClone() != "" {
		t.Errorf("a program outside of %s would run make there", source)
	}
}
