package main

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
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
		runScripts(scriptT{T: t, group: path.Base(path.Dir(script)), gap: gaps[script]}, testscript.Params{
			Files: []string{script},
			Setup: func(env *testscript.Env) error {
				env.Cd = filepath.Join(env.WorkDir, "repo")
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

// scriptT runs one script. If it is a known gap, a wrong answer is a skip, and the right one is a failure.
type scriptT struct {
	*testing.T
	group, gap string
}

func (c scriptT) Verbose() bool { return false }

// Parallel does nothing if the commands run in this process, which has only one directory and one environment.
func (c scriptT) Parallel() {
	if *processes {
		c.T.Parallel()
	}
}

func (c scriptT) Run(name string, script func(testscript.T)) {
	c.T.Run(path.Join(c.group, name), func(t *testing.T) {
		script(scriptT{T: t, gap: c.gap})
		if c.gap != "" {
			t.Errorf("the case passes; remove it from %s", gapsFile)
		}
	})
}

func (c scriptT) FailNow() {
	if c.gap != "" {
		c.Skip("known gap: " + c.gap)
	}
	c.T.FailNow()
}

// Log receives the transcript of a script after its end. It has the comments up to the line that failed.
func (c scriptT) Log(transcript ...any) {
	switch {
	case c.Skipped() && !strings.Contains(fmt.Sprint(transcript...), rightAnswer):
		c.Error(transcript...)
	case c.Failed():
		c.T.Log(transcript...)
	}
}

// commitCase commits the current directory, and replaces $WORK in the files that it is given.
func commitCase(ts *testscript.TestScript, _ bool, files []string) {
	expandFiles(ts, false, files)
	ts.Check(ts.Exec("git", "init", "-q", "-b", "main"))
	ts.Check(ts.Exec("git", "add", "."))
	ts.Check(ts.Exec("git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-q", "-m", "state"))
}
