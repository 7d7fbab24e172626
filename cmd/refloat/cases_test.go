package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

const (
	casesDir = "testdata/cases"
	gapsFile = casesDir + "/known-gaps.txt"
	// rightAnswer begins the part of a script that checks the answer. A known gap excuses no failure before it.
	rightAnswer = "# Right:"
)

// TestCases runs the command without a cluster on small repositories that have the shapes and faults of
// real ones. Each script starts in its directory repo.
func TestCases(t *testing.T) {
	scripts, err := filepath.Glob(casesDir + "/*/*.txtar")
	if err != nil || len(scripts) == 0 {
		t.Fatalf("no cases in %s: %v", casesDir, err)
	}
	gaps := knownGaps(t)
	for script := range gaps {
		if !slices.Contains(scripts, script) {
			t.Errorf("%s lists %s, which does not exist", gapsFile, script)
		}
	}
	for _, script := range scripts {
		testscript.RunT(caseT{T: t, group: path.Base(path.Dir(script)), gap: gaps[script]}, testscript.Params{
			Files:               []string{script},
			RequireExplicitExec: true,
			Cmds:                map[string]func(*testscript.TestScript, bool, []string){"exits": exits, "commit": commitCase},
			Setup: func(env *testscript.Env) error {
				env.Cd = filepath.Join(env.WorkDir, "repo")
				env.Setenv("HOME", env.WorkDir)
				env.Setenv("KUBECONFIG", env.WorkDir+"/no-such-kubeconfig")
				env.Setenv("GIT_CONFIG_NOSYSTEM", "1")
				return nil
			},
		})
	}
}

// knownGaps returns what Refloat gets wrong, by the path of the script.
func knownGaps(t *testing.T) map[string]string {
	t.Helper()
	text, err := os.ReadFile(gapsFile)
	if err != nil {
		t.Fatal(err)
	}
	gaps := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if line = strings.TrimSpace(line); line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		name, reason, found := strings.Cut(line, ": ")
		if !found {
			t.Fatalf("%s: %q has no reason", gapsFile, line)
		}
		gaps[path.Join(casesDir, name+".txtar")] = reason
	}
	return gaps
}

// caseT runs one script. If it is a known gap, a wrong answer is a skip, and the right one is a failure.
type caseT struct {
	*testing.T
	group, gap string
}

func (c caseT) Verbose() bool { return false }

func (c caseT) Run(name string, script func(testscript.T)) {
	c.T.Run(c.group+"/"+name, func(t *testing.T) {
		script(caseT{T: t, gap: c.gap})
		if c.gap != "" {
			t.Errorf("the case passes; remove it from %s", gapsFile)
		}
	})
}

func (c caseT) FailNow() {
	if c.gap != "" {
		c.Skip("known gap: " + c.gap)
	}
	c.T.FailNow()
}

// Log receives the transcript of a script after its end. It has the comments up to the line that failed.
func (c caseT) Log(transcript ...any) {
	switch {
	case c.Skipped() && !strings.Contains(fmt.Sprint(transcript...), rightAnswer):
		c.Error(transcript...)
	case c.Failed():
		c.T.Log(transcript...)
	}
}

// exits runs "exits CODE[,CODE] PROGRAM ARGS". Afterward, stdout has both streams of the program.
func exits(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) < 2 {
		ts.Fatalf("usage: exits CODE[,CODE] PROGRAM ARGS")
	}
	code, exit := 0, &exec.ExitError{}
	if err := ts.Exec(args[1], args[2:]...); errors.As(err, &exit) {
		code = exit.ExitCode()
	} else {
		ts.Check(err)
	}
	if !slices.Contains(strings.Split(args[0], ","), strconv.Itoa(code)) {
		ts.Fatalf("exit code %d, want %s", code, args[0])
	}
	output := ts.ReadFile("stdout") + ts.ReadFile("stderr")
	fmt.Fprint(ts.Stdout(), output)
}

// commitCase commits the current directory, and replaces $WORK in the files that it is given.
func commitCase(ts *testscript.TestScript, _ bool, files []string) {
	expandFiles(ts, false, files)
	ts.Check(ts.Exec("git", "init", "-q", "-b", "main"))
	ts.Check(ts.Exec("git", "add", "."))
	ts.Check(ts.Exec("git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-q", "-m", "state"))
}
