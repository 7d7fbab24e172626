package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
)

// benchTry measures the CPU time and the memory of refloat try on kube-prometheus, with all processes of its sandbox.
func benchTry(ctx context.Context, out io.Writer, s settings) (err error) {
	if s.cases == "" {
		fmt.Fprintln(os.Stderr, "the figures of refloat try need kube-prometheus: make bench CASES=DIR")
		return nil
	}
	s.older = beforeOneIndex
	compared, clean, err := s.versions(ctx)
	if err != nil {
		return err
	}
	work, err := os.MkdirTemp("", "bench-try-")
	defer func() { err = errors.Join(err, clean(), os.RemoveAll(work)) }()
	repository := filepath.Join(work, "repository")
	if err := errors.Join(err, os.CopyFS(repository, os.DirFS(filepath.Join(s.cases, "kube-prometheus")))); err != nil {
		return err
	}
	var seconds, peaks [2][]float64
	rounds := 3 * s.rounds // on a shared machine, the CPU time of the same call can double within minutes
	for n := range 2 * (rounds + 1) {
		try := exec.CommandContext(ctx, compared[n%2].refloat, "try", repository, "--offline", "--report-dir", filepath.Join(work, "reports"))
		try.Env = append(os.Environ(), "GOGC=") // make sets it for the compiler
		u, output, err := measure(try)
		if err != nil {
			return fmt.Errorf("%s: %w: %s", try, err, output)
		}
		if n >= 2 { // the first call of each builds the programs of its sandbox
			seconds[n%2], peaks[n%2] = append(seconds[n%2], u.cpuSeconds), append(peaks[n%2], u.peakMiB)
		}
	}
	for i, prefix := range []string{"try.", "try.older_"} {
		figure(out, prefix+"cpu_seconds", median(seconds[i]), "s")
		figure(out, prefix+"peak", median(peaks[i]), "MiB")
	}
	figure(out, "try.cpu_to_older", median(seconds[0])/median(seconds[1]), "x")
	figure(out, "try.peak_to_older", median(peaks[0])/median(peaks[1]), "x")
	return nil
}
