package main

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

// world is a repository with the suites one and two, which pass.
type world struct {
	*gittest.Repo
	t *testing.T
	// takes is how long the next suites take.
	takes time.Duration
}

func newWorld(t *testing.T) *world {
	w := &world{Repo: gittest.NewRepo(t), t: t, takes: time.Minute}
	w.Commit(map[string]string{
		tableFile: tableHeader, "e2e/real/one/run.sh": "true", "e2e/real/two/run.sh": "true", "recovery/delete.go": "first",
	})
	return w
}

// suites runs a command line, which may begin with one variable. It returns the output and the error as one text.
func (w *world) suites(line string) (string, bool) {
	var out bytes.Buffer
	now := time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)
	r := repository{dir: w.Git("rev-parse", "--show-toplevel"), out: &out, env: []string{"PATH=" + os.Getenv("PATH")}}
	r.now = func() time.Time {
		now = now.Add(w.takes)
		return now
	}
	args := strings.Fields(line)
	if strings.Contains(args[0], "=") {
		r.env, args = append(r.env, args[0]), args[1:]
	}
	if err := r.command(w.t.Context(), args); err != nil {
		return out.String() + err.Error(), false
	}
	return out.String(), true
}

func (w *world) succeeds(line, want string) {
	w.t.Helper()
	if out, ok := w.suites(line); !ok || !strings.Contains(out, want) {
		w.t.Errorf("%s: success is %t, with %q; want success with %q", line, ok, out, want)
	}
}

func (w *world) fails(line, want string) {
	w.t.Helper()
	if out, ok := w.suites(line); ok || !strings.Contains(out, want) {
		w.t.Errorf("%s: success is %t, with %q; want a failure with %q", line, ok, out, want)
	}
}

func (w *world) nextIs(want string) {
	w.t.Helper()
	if out, ok := w.suites("next"); !ok || out != want {
		w.t.Errorf("next: success is %t, with %q; want %q", ok, out, want)
	}
}

func TestReleaseNeedsEverySuiteOnItsProductCode(t *testing.T) {
	for file, isProduct := range map[string]bool{
		"recovery/delete.go": true, "go.mod": true, "manifests/kinds/products/flux.yaml": true, "deploy/chart/files/values.yaml": true,
		"README.md": false, "docs/images/demo.svg": false, "recovery/delete_test.go": false, "recovery/testdata/a.yaml": false,
	} {
		t.Run(file, func(t *testing.T) {
			w := newWorld(t)
			w.fails("check", "product code: one, two;")
			w.succeeds("run one", "Commit "+tableFile)
			w.fails("check", "product code: two;")
			w.succeeds("run", "Suite two passed")
			w.succeeds("check", "")

			w.Commit(map[string]string{file: "second"})
			if isProduct {
				w.fails("check", "product code: one, two;")
			} else {
				w.succeeds("check", "")
			}
		})
	}
}

func TestOnlyAWholePassOnOneCommitIsRecorded(t *testing.T) {
	for name, c := range map[string]struct {
		script, line, want string
		ok                 bool
	}{
		"failure":           {script: "echo no micromamba; false", line: "run one", want: "no micromamba\nsuite one failed"},
		"selected tests":    {script: "true", line: "RUN=TestA run one", want: "because RUN is set", ok: true},
		"edit meanwhile":    {script: "echo x >recovery/delete.go", line: "run one", want: "not one unchanged commit", ok: true},
		"no such suite":     {script: "true", line: "run three", want: "SUITE must be one of: one, two"},
		"the next one runs": {script: "false", line: "run", want: "Suite two passed"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.Commit(map[string]string{"e2e/real/one/run.sh": c.script})
			if c.ok {
				w.succeeds(c.line, c.want)
			} else {
				w.fails(c.line, c.want)
			}
			if changes := w.Git("diff", tableFile); strings.Contains(changes, "\n+one") {
				t.Errorf("the table has a pass:\n%s", changes)
			}
		})
	}
}

func TestUncommittedChangesAreNotReleased(t *testing.T) {
	w := newWorld(t)
	w.succeeds("run", "")
	w.Git("rm", "recovery/delete.go")
	w.fails("check", "changes that no suite has tested")
}

func TestNextIsFurthestBehind(t *testing.T) {
	w := newWorld(t)
	w.nextIs("")
	w.succeeds("run", "")
	w.nextIs("")

	w.Commit(map[string]string{"recovery/delete.go": "second"})
	w.succeeds("run one", "")
	w.Commit(map[string]string{"recovery/delete.go": "third"})
	w.nextIs("two")

	w.takes = (ciMinutes + 1) * time.Minute
	w.succeeds("run two", "")
	w.Commit(map[string]string{"recovery/delete.go": "fourth"})
	w.succeeds("run one", "")
	w.Commit(map[string]string{"recovery/delete.go": "fifth"})
	w.nextIs("")
}

func TestUnknownCommitIsFurthestBehind(t *testing.T) {
	w := newWorld(t)
	w.Commit(map[string]string{tableFile: tableHeader + "two " + strings.Repeat("0", 40) + " 2027-01-01 5\n"})
	w.succeeds("run one", "")
	w.nextIs("two")
	w.fails("check", "product code: two;")
}
