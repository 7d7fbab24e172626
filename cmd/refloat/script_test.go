package main

import (
	"errors"
	goflag "flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/internal/httpclient"
)

// A new process needs several times longer to start and to fill its caches than most commands need for their work.
var processes = goflag.Bool("processes", false, "start a process for each command of a script, as the suite scenarios does")

// TestMain makes the test binary act as refloat if a script starts it by that name, or if it starts itself with a command.
func TestMain(m *testing.M) {
	hasCommand := len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-")
	if hasCommand || filepath.Base(os.Args[0]) == "refloat" {
		main()
	}
	m.Run()
}

// pathWithRefloat returns a value for PATH with which a script finds the program.
func pathWithRefloat(t *testing.T) string {
	t.Helper()
	self, err := os.Executable()
	must(t, err)
	dir := t.TempDir()
	must(t, os.Symlink(self, filepath.Join(dir, "refloat")))
	return dir + string(filepath.ListSeparator) + os.Getenv("PATH")
}

// TestScript runs scripts with the real command, each in its own directory and without a cluster.
func TestScript(t *testing.T) {
	runScripts(scriptT{T: t}, testscript.Params{
		Dir: "testdata/script",
		Setup: func(env *testscript.Env) error {
			if err := writeReports(env.WorkDir); err != nil {
				return err
			}
			// A sparse file that is larger than all limits.
			huge := filepath.Join(env.WorkDir, "huge")
			if err := os.WriteFile(huge, nil, 0o600); err != nil {
				return err
			}
			return os.Truncate(huge, 100<<20)
		},
	})
}

// runScripts adds the commands and variables that all scripts have, and runs them.
func runScripts(t scriptT, params testscript.Params) {
	setup := params.Setup
	params.Setup = func(env *testscript.Env) error {
		env.Setenv("PATH", pathWithRefloat(t.T))
		env.Setenv("HOME", env.WorkDir)
		env.Setenv("KUBECONFIG", env.WorkDir+"/no-such-kubeconfig")
		env.Setenv(httpclient.AllowEnv, "127.0.0.0/8")
		env.Setenv("SCRATCH", t.TempDir())
		return setup(env)
	}
	params.Cmds = map[string]func(*testscript.TestScript, bool, []string){
		"refloat": refloat, "code": lastCode, "exits": exits, "commit": commitCase, "expand": expandFiles, "marked": marked,
	}
	testscript.RunT(t, params)
}

// refloat runs "[!] refloat ARGS" like exec does, but in this process. A script needs "exec refloat" to give it a standard
// input, and for what a process reads only at its start.
func refloat(ts *testscript.TestScript, negated bool, args []string) {
	code, stdout, stderr := runRefloat(ts, args)
	fmt.Fprint(ts.Stdout(), stdout)
	fmt.Fprint(ts.Stderr(), stderr)
	ts.Setenv("EXIT_CODE", strconv.Itoa(code))
	if negated != (code != 0) {
		ts.Fatalf("unexpected exit code %d", code)
	}
}

// lastCode runs "code CODE", which checks the exit code of the last command refloat.
func lastCode(ts *testscript.TestScript, negated bool, args []string) {
	if got := ts.Getenv("EXIT_CODE"); negated || !slices.Equal(args, []string{got}) {
		ts.Fatalf("exit code %s", got)
	}
	ts.Setenv("EXIT_CODE", "") // "exec refloat" does not set it
}

// exits runs "exits CODE[,CODE] refloat ARGS". Afterward, stdout has both streams of the program.
func exits(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) < 2 || args[1] != "refloat" {
		ts.Fatalf("usage: exits CODE[,CODE] refloat ARGS")
	}
	code, stdout, stderr := runRefloat(ts, args[2:])
	fmt.Fprint(ts.Stdout(), stdout+stderr)
	if !slices.Contains(strings.Split(args[0], ","), strconv.Itoa(code)) {
		ts.Fatalf("exit code %d, want %s", code, args[0])
	}
}

// remark matches a note or a warning that was wrapped.
var remark = regexp.MustCompile(`(?m)^ *(?:note|warning): .*(?:\n  .*)+`)

// runRefloat returns each note and warning in one line, so that no script depends on where it is wrapped.
func runRefloat(ts *testscript.TestScript, args []string) (code int, stdout, stderr string) {
	defer func() {
		stderr = remark.ReplaceAllStringFunc(stderr, func(lines string) string { return strings.Join(strings.Fields(lines), " ") })
	}()
	if !*processes {
		return runInProcess(ts, args)
	}
	err := ts.Exec("refloat", args...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		code = exit.ExitCode()
	} else {
		ts.Check(err)
	}
	return code, ts.ReadFile("stdout"), ts.ReadFile("stderr")
}

// runInProcess gives this process the directory, variables and streams of the script while the command runs.
func runInProcess(ts *testscript.TestScript, args []string) (code int, stdout, stderr string) {
	ownDir, err := os.Getwd()
	ts.Check(err)
	defer enter(ts, ownDir, os.Environ())
	ts.Check(ts.Exec("sh", "-c", `exec env >"$SCRATCH/env"`)) // testscript cannot list the variables
	scratch := ts.Getenv("SCRATCH")
	enter(ts, ts.MkAbs("."), strings.Split(ts.ReadFile(scratch+"/env"), "\n"))

	for name, stream := range map[string]**os.File{"stdin": &os.Stdin, "stdout": &os.Stdout, "stderr": &os.Stderr} {
		file, err := os.Create(filepath.Join(scratch, name))
		ts.Check(err)
		defer file.Close()
		defer replace(stream, file)()
	}
	// Kustomize and Helm write to the standard logger, and scripts check that no secret gets there.
	defer log.SetOutput(log.Writer())
	log.SetOutput(os.Stderr)
	// client-go has read HOME at the start. No script may reach a cluster of the user.
	defer replace(&clientcmd.RecommendedHomeFile, filepath.Join(ts.Getenv("HOME"), ".kube", "config"))()
	defer replace(&os.Args, append([]string{"refloat"}, args...))()
	code = runProcess()
	return code, ts.ReadFile(scratch + "/stdout"), ts.ReadFile(scratch + "/stderr")
}

func replace[T any](variable *T, value T) (restore func()) {
	old := *variable
	*variable = value
	return func() { *variable = old }
}

// enter changes the directory and replaces all variables of this process.
func enter(ts *testscript.TestScript, dir string, env []string) {
	ts.Check(os.Chdir(dir))
	os.Clearenv()
	for _, entry := range env {
		if name, value, found := strings.Cut(entry, "="); found {
			ts.Check(os.Setenv(name, value))
		}
	}
}
