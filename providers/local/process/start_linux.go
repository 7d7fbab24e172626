package process

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/refloat-dev/refloat/providers/local/filelock"
)

// replaceGrace is the time that a process gets to end before it is replaced.
const replaceGrace = 5 * time.Second

// Start starts the process of the spec for dir, unless it runs, and reports whether it started it.
// A running process that matches the spec is kept, whoever started it. One that differs is
// replaced.
//
// The process has its own session and outlives this one. It has no standard input. Its output goes
// to a log of mode 0600. Each process starts a new log.
func Start(ctx context.Context, dir string, spec Spec, now time.Time) (Record, bool, error) {
	if err := spec.validate(); err != nil {
		return Record{}, false, err
	}
	dir, err := prepare(dir)
	if err != nil {
		return Record{}, false, err
	}
	lock, err := filelock.Acquire(ctx, lockPath(dir, spec.Name), nil)
	if err != nil {
		return Record{}, false, fmt.Errorf("start %s: %w", spec.Name, err)
	}
	defer lock.Release()

	r, err := readRecord(dir, spec.Name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Record{}, false, err
	}
	if err == nil && r.Digest == spec.digest() && r.Alive() {
		return r, false, nil
	}
	if err := stop(ctx, replaceGrace, func(m Record) bool { return m.Dir == dir && m.Name == spec.Name }); err != nil {
		return Record{}, false, err
	}
	r, err = launch(dir, spec, now)
	return r, err == nil, err
}

// StopAll stops every process of dir, with or without a record. The groups are stopped one after the
// other, then all processes without a group. dir need not exist any more. The records stay, as after a crash.
//
// The caller must ensure that no process is started for dir meanwhile.
func StopAll(ctx context.Context, dir string, grace time.Duration, groups ...[]string) error {
	dir, err := Canonical(dir)
	if err != nil {
		return err
	}
	for _, group := range groups {
		if err := stop(ctx, grace, func(r Record) bool { return r.Dir == dir && slices.Contains(group, r.Name) }); err != nil {
			return err
		}
	}
	return stop(ctx, grace, func(r Record) bool { return r.Dir == dir })
}

// StopBelow kills every process of dir and of the directories below it. The directories need not
// exist any more.
func StopBelow(ctx context.Context, dir string) error {
	dir, err := Canonical(dir)
	if err != nil {
		return err
	}
	return stop(ctx, 0, func(r Record) bool { return strings.HasPrefix(r.Dir+"/", dir+"/") })
}

// Running returns every live process that was started for dir, with or without a record.
func Running(dir string) ([]Record, error) {
	dir, err := Canonical(dir)
	if err != nil {
		return nil, err
	}
	return marked(func(r Record) bool { return r.Dir == dir })
}

// stop stops the chosen processes in parallel.
func stop(ctx context.Context, grace time.Duration, chosen func(Record) bool) error {
	records, err := marked(chosen)
	if err != nil {
		return err
	}
	results := make(chan error)
	for _, r := range records {
		go func() { results <- r.Stop(ctx, grace) }()
	}
	var failed []error
	for range records {
		failed = append(failed, <-results)
	}
	return errors.Join(failed...)
}

// launch starts the process and records it. If the record cannot be written, it stops the process.
func launch(dir string, spec Spec, now time.Time) (Record, error) {
	log, err := openLog(dir, spec.Name)
	if err != nil {
		return Record{}, err
	}
	defer log.Close()
	r := Record{Name: spec.Name, Token: rand.Text(), Digest: spec.digest(), StartedAt: now.UTC(), Dir: dir}
	if r.BootID, err = bootID(); err != nil {
		return Record{}, err
	}
	cmd := &exec.Cmd{
		Path: spec.Path, Args: spec.Args, Dir: dir,
		// These marks replace inherited ones, because the last value of a variable counts.
		Env: append(slices.Clone(spec.Env), envDir+"="+dir, envName+"="+spec.Name, envToken+"="+r.Token),
		// The log is a file, not a pipe, so that the child does not depend on this process.
		Stdout: log, Stderr: log,
		SysProcAttr: &syscall.SysProcAttr{Setsid: true},
	}
	if err := cmd.Start(); err != nil {
		return Record{}, fmt.Errorf("start %s: %w", spec.Name, err)
	}
	r.PID = cmd.Process.Pid
	// The process ID cannot be reused before Wait is called.
	r.StartTicks, err = startTicks(r.PID)
	if err == nil || errors.Is(err, os.ErrProcessDone) {
		err = writeRecord(r)
	}
	if err != nil {
		err = errors.Join(fmt.Errorf("record %s (process %d): %w", spec.Name, r.PID, err), cmd.Process.Kill())
	}
	go func() { _ = cmd.Wait() }() // collects the process when it ends; the log has the reason
	return r, err
}

// openLog starts a new log and keeps one old one, so that a process that ends repeatedly does not
// fill the disk.
func openLog(dir, name string) (*os.File, error) {
	path := LogPath(dir, name)
	if err := os.Rename(path, path+".1"); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("rotate the log of %s: %w", name, err)
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND|os.O_EXCL, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the log of %s: %w", name, err)
	}
	return f, nil
}

func prepare(dir string) (string, error) {
	for _, sub := range []string{recordDir, logDir} {
		if err := os.MkdirAll(filepath.Join(dir, sub), 0o700); err != nil {
			return "", fmt.Errorf("create the directory of a process: %w", err)
		}
	}
	return Canonical(dir)
}
