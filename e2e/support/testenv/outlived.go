package testenv

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/refloat-dev/refloat/providers/local/cgroup"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Control planes outlive the process that starts them, and a killed process cannot clean up. So
// another process waits for its end and stops them.

// survivorVariable is the environment variable that makes this program that other process. Its
// value is the directory.
const survivorVariable = "REFLOAT_TEST_SURVIVOR"

func init() { // runs before main and TestMain
	if dir := os.Getenv(survivorVariable); dir != "" {
		os.Exit(survive(dir)) //nolint:forbidigo // this process has no main of its own
	}
}

// survive waits until its standard input is closed, which happens when the parent ends, and cleans
// up.
func survive(dir string) int {
	signal.Ignore(os.Interrupt, syscall.SIGTERM) // a signal to all processes with this name is meant for the parent
	_, _ = io.Copy(io.Discard, os.Stdin)
	ctx := context.Background()
	// Twice, because a supervisor may have started another process before it was stopped.
	if errors.Join(process.StopBelow(ctx, dir), process.StopBelow(ctx, dir), removeGroups(dir), os.RemoveAll(dir)) != nil {
		return 1 // there is no parent to report this to
	}
	return 0
}

// removeGroups removes the control groups of all nodes below dir.
func removeGroups(dir string) (err error) {
	_ = filepath.WalkDir(dir, func(path string, _ fs.DirEntry, _ error) error { // another survivor can remove files meanwhile
		if !strings.HasSuffix(path, "/plane/nodes") {
			return nil
		}
		entries, _ := os.ReadDir(path)
		for _, e := range entries {
			err = errors.Join(err, cgroup.Remove(filepath.Join(path, e.Name())))
		}
		return fs.SkipDir
	})
	return err
}

// EndsWithUs stops every process for dir, and for directories below it, when this program ends,
// even if it is killed. Then it removes dir. Call done to do this earlier.
func EndsWithUs(dir string) (done func() error, err error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	survivor := exec.Command(self) //nolint:noctx // it ends when its standard input does
	survivor.Env = append(os.Environ(), survivorVariable+"="+dir)
	survivor.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // so that signals to a process group or a terminal do not end it
	stdin, err := survivor.StdinPipe()
	if err != nil {
		return nil, err
	}
	// No output, because a reader of a test's output waits until every process has closed it.
	if err := survivor.Start(); err != nil {
		return nil, fmt.Errorf("start what ends the processes of %s: %w", dir, err)
	}
	return func() error {
		if err := errors.Join(stdin.Close(), survivor.Wait()); err != nil {
			return fmt.Errorf("make sure that nothing of %s is left: %w", dir, err)
		}
		return nil
	}, nil
}

// ProcessesOf returns the processes with this path in their command line or environment. Control
// planes have their directory in the environment.
func ProcessesOf(path string) []string {
	var found []string
	for _, name := range []string{"cmdline", "environ"} {
		files, _ := filepath.Glob("/proc/[0-9]*/" + name)
		for _, f := range files {
			data, err := os.ReadFile(f)
			if err == nil && bytes.Contains(data, []byte(path)) {
				found = append(found, f)
			}
		}
	}
	return found
}
