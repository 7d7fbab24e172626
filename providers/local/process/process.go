// Package process runs child processes that outlive the process that started them, and finds them
// again.
//
// A record in the directory of a child describes it. Before a child is used, the record is compared
// with the kernel's data: process ID, start time, boot, and a token in the environment. Signals are
// sent only through a pidfd that was opened before this check. So a process that reuses the ID
// never gets a signal.
//
// If the starter is killed before it writes the record, the next Start finds the child in /proc by
// its token and stops it. The starter holds a lock meanwhile. The child shares this lock until it
// executes its program, so no other process searches before the token is visible.
package process

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// ErrNotRunning means that the process of a record does not run.
var ErrNotRunning = errors.New("process is not running")

const (
	recordDir = "run"
	logDir    = "log"

	// Environment variables that mark a child.
	envDir   = "REFLOAT_PROCESS_DIR"
	envName  = "REFLOAT_PROCESS_NAME"
	envToken = "REFLOAT_PROCESS_TOKEN" //nolint:gosec // The name of a variable.
)

// nameForm restricts names to valid file names.
var nameForm = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,62}$`)

// Spec describes a process to run. Its working directory is the one that has its record.
type Spec struct {
	// Name of the process. It is unique in its directory.
	Name string
	// Path is the absolute path of the program.
	Path string
	// Args is the argument vector, starting with the name of the program.
	Args []string
	// Env is the environment of the child. This package adds its marks.
	Env []string
	// Inputs represents everything that the process reads when it starts, such as a digest of its
	// configuration files. If it changes, the process is replaced.
	Inputs string
}

// digest changes if a running process no longer matches the spec.
func (s Spec) digest() string {
	h := sha256.New()
	// Another target of the garbage collector is not worth a restart.
	env := slices.DeleteFunc(slices.Clone(s.Env), func(v string) bool { return strings.HasPrefix(v, "GOGC=") })
	for _, list := range [][]string{{s.Path, s.Inputs}, s.Args, env} {
		fmt.Fprintf(h, "%d\n", len(list))
		for _, item := range list {
			fmt.Fprintf(h, "%d:%s", len(item), item)
		}
	}
	return hex.EncodeToString(h.Sum(nil))
}

func (s Spec) validate() error {
	if !nameForm.MatchString(s.Name) {
		return fmt.Errorf("process name %q: use only lower-case letters, digits and dashes", s.Name)
	}
	if !filepath.IsAbs(s.Path) {
		return fmt.Errorf("process %s: the program %q is not an absolute path", s.Name, s.Path)
	}
	if len(s.Args) == 0 {
		return fmt.Errorf("process %s: the argument vector is empty", s.Name)
	}
	return nil
}

// Record identifies one process uniquely.
type Record struct {
	Name string `json:"name"`
	PID  int    `json:"pid"`
	// StartTicks is the start time in clock ticks since boot.
	StartTicks uint64 `json:"startTicks"`
	BootID     string `json:"bootID"`
	Token      string `json:"token"`
	// Digest of the spec.
	Digest    string    `json:"digest"`
	StartedAt time.Time `json:"startedAt"`
	// Dir is the directory of the process.
	Dir string `json:"dir"`
}

// LogPath returns the path of the log with the process's standard output and standard error. The
// log of the previous process with this name has the suffix ".1".
func (r Record) LogPath() string { return LogPath(r.Dir, r.Name) }

// LogPath returns the path of the log of the process called name in dir.
func LogPath(dir, name string) string { return filepath.Join(dir, logDir, name+".log") }

func recordPath(dir, name string) string { return filepath.Join(dir, recordDir, name+".json") }
func lockPath(dir, name string) string   { return filepath.Join(dir, recordDir, name+".lock") }

// maxTail is the maximum number of bytes that Tail returns.
const maxTail = 2 << 10

// Tail returns the last complete lines of a log, at most 2 KiB. It returns "" if the log cannot be
// read.
func Tail(path string) string {
	f, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()
	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		return ""
	}
	from := max(0, size-maxTail)
	data, err := io.ReadAll(io.NewSectionReader(f, from, maxTail))
	if err != nil {
		return ""
	}
	text := string(data)
	if from > 0 {
		_, text, _ = strings.Cut(text, "\n")
	}
	return strings.TrimSpace(text)
}

// Canonical returns the path of a directory as it is in the environment of processes. The directory
// need not exist.
func Canonical(dir string) (string, error) {
	abs, err := filepath.Abs(dir)
	if err != nil {
		return "", fmt.Errorf("directory %s: %w", dir, err)
	}
	if real, err := filepath.EvalSymlinks(abs); err == nil {
		return real, nil
	}
	if parent, err := filepath.EvalSymlinks(filepath.Dir(abs)); err == nil {
		return filepath.Join(parent, filepath.Base(abs)), nil
	}
	return abs, nil
}
