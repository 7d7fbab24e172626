package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

// beforeTrueVerdict is the commit that refloat try is compared with.
const beforeTrueVerdict = "4fa74079"

// benchTry measures the CPU time of refloat try on kube-prometheus, with all processes of its sandbox.
func benchTry(ctx context.Context, out io.Writer, s settings) (err error) {
	if s.cases == "" {
		fmt.Fprintln(os.Stderr, "the figures of refloat try need kube-prometheus: make bench CASES=DIR")
		return nil
	}
	s.older = beforeTrueVerdict
	compared, clean, err := s.versions(ctx)
	if err != nil {
		return err
	}
	work, err := os.MkdirTemp("", "bench-try-")
	defer func() { err = errors.Join(err, clean(), os.RemoveAll(work)) }()
	repository := filepath.Join(work, "repository")
	// The sandbox detaches itself, so its time counts only if this process adopts it.
	if err := errors.Join(
		err,
		os.CopyFS(repository, os.DirFS(filepath.Join(s.cases, "kube-prometheus"))),
		unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0),
	); err != nil {
		return err
	}
	var seconds [2][]float64
	for n := range 2 * (s.rounds + 1) {
		try := exec.CommandContext(ctx, compared[n%2].refloat, "try", repository, "--offline", "--report-dir", filepath.Join(work, "reports"))
		took, err := cpuOf(try)
		if err != nil {
			return err
		}
		if n >= 2 { // the first call of each builds the programs of its sandbox
			seconds[n%2] = append(seconds[n%2], took)
		}
	}
	now, older := slices.Sorted(slices.Values(seconds[0]))[s.rounds/2], slices.Sorted(slices.Values(seconds[1]))[s.rounds/2]
	figure(out, "try.cpu_seconds", now, "s")
	figure(out, "try.older_cpu_seconds", older, "s")
	figure(out, "try.to_older", now/older, "x")
	return nil
}

// cpuOf runs a command, and returns the CPU seconds of all processes that have ended meanwhile.
func cpuOf(cmd *exec.Cmd) (float64, error) {
	var before, after unix.Rusage
	cmd.Env = append(os.Environ(), "GOGC=") // make sets it for the compiler
	if err := unix.Getrusage(unix.RUSAGE_CHILDREN, &before); err != nil {
		return 0, err
	}
	if text, err := cmd.CombinedOutput(); err != nil {
		return 0, fmt.Errorf("%s: %w: %s", cmd, err, text)
	}
	for pid := 1; pid > 0; {
		pid, _ = unix.Wait4(-1, nil, unix.WNOHANG, nil) // it fails when no child is left
	}
	err := unix.Getrusage(unix.RUSAGE_CHILDREN, &after)
	return time.Duration(after.Utime.Nano() + after.Stime.Nano() - before.Utime.Nano() - before.Stime.Nano()).Seconds(), err
}
