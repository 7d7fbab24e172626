//go:build e2e

package stories

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	localsandbox "github.com/refloat-dev/refloat/providers/local/sandbox"
)

// sandboxSection is the heading under which a guide has its walk-through.
const sandboxSection = "Try it in the sandbox"

func TestGuideForSchedules(t *testing.T) {
	followGuide(t, "docs/guides/schedules.md", sandboxSection).hasRuns(t,
		"Rebuild of shop by a user", "Teardown of shop by a schedule", "Rebuild of shop by a schedule")
}

func TestGuideForFailover(t *testing.T) {
	s := followGuide(t, "docs/guides/failover.md", sandboxSection)
	s.hasRuns(t, "Rebuild of shop-eu by a user", "Failover of shop-eu by a policy")
	s.must(t, "verify", "shop-us")
}

func TestGuideForDrills(t *testing.T) {
	followGuide(t, "docs/guides/drills.md", sandboxSection).hasRuns(t, "Drill of shop by a user")
}

func TestGuideForRecoveryPoints(t *testing.T) {
	followGuide(t, "docs/guides/recovery-points.md", sandboxSection).hasRuns(t, "Rebuild of shop by a user", "Teardown of shop by a user", "Rebuild of shop by a user")
}

func TestGuideForAttacks(t *testing.T) {
	followGuide(t, "docs/guides/after-an-attack.md", sandboxSection).hasRuns(t, "Rebuild of shop by a user", "Rebuild of shop by a user")
}

func TestReadme(t *testing.T) { followGuide(t, "README.md", "Use it") }

var shellBlock = regexp.MustCompile("(?ms)^```sh\n(.*?)^```$")

// commandsOf returns the shell blocks in one section of a Markdown text, as one script. A section
// without commands is an error.
func commandsOf(markdown, heading string) (string, error) {
	_, section, _ := strings.Cut(markdown, "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	script := ""
	for _, block := range shellBlock.FindAllStringSubmatch(section, -1) {
		script += block[1]
	}
	if strings.TrimSpace(script) == "" {
		return "", fmt.Errorf("no sh block found under the heading %q", heading)
	}
	return script, nil
}

func TestCommandsOf(t *testing.T) {
	const guide = "# Guide\n\n## Two\n\n```sh\na\n```\n\n```yaml\nb: c\n```\n\n```sh\nd\n```\n\n## None\n\nText.\n\n## Last\n\n```sh\ne\n```\n"
	for heading, want := range map[string]string{"Two": "a\nd\n", "Last": "e\n", "None": "", "Missing": ""} {
		if got, err := commandsOf(guide, heading); got != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %q, %v; want %q", heading, got, err, want)
		}
	}
}

// buildKubectl puts kubectl beside the programs under test.
var buildKubectl = sync.OnceValue(func() error {
	out, err := exec.Command("go", "build", "-trimpath", "-ldflags=-s -w", "-o", filepath.Dir(box.refloat)+"/", "../support/testenv/kubectl").CombinedOutput()
	if err != nil {
		return fmt.Errorf("build kubectl: %w\n%s", err, out)
	}
	return nil
})

// followGuide runs the commands of a section unchanged, in a repository with the examples, and fails
// at the first one that fails. It returns the sandbox that they start, which ends with the test.
func followGuide(t *testing.T, file, heading string) *sandbox {
	t.Helper()
	parallel(t)
	markdown, err := os.ReadFile(filepath.Join("../..", file))
	if err != nil {
		t.Fatal(err)
	}
	script, err := commandsOf(string(markdown), heading)
	if err := errors.Join(err, buildKubectl()); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	s, state := sandboxOfUser(t)
	ctx, cancel := context.WithTimeout(t.Context(), 3*testenv.Timeout) // a guide has several runs
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-eux", "-c", script)
	cmd.Dir = newRepository(t, filesOf(t, "../../examples", "examples/")).dir
	// With this KUBECONFIG, a guide that lacks its export cannot reach a cluster of the user.
	cmd.Env = append(cmd.Environ(), "KUBECONFIG="+os.DevNull, "XDG_STATE_HOME="+state, "TMPDIR="+state, "KUBECACHEDIR="+state,
		"PATH="+filepath.Dir(box.refloat)+string(filepath.ListSeparator)+os.Getenv("PATH"))
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &out, &out, 10*time.Second
	err = cmd.Run()
	t.Log(out.String())
	if err != nil {
		t.Fatalf("%s, %q: %v\n%s", file, heading, err, s.run(t, "get", "runs").stdout)
	}
	return s
}

// sandboxOfUser returns a new state directory, and the sandbox that commands without --dir have
// in it. It is below the home of the tests, so that it also ends if they are killed.
func sandboxOfUser(t *testing.T) (s *sandbox, state string) {
	t.Helper()
	state = filepath.Join(box.home, t.Name())
	own := filepath.Join(state, "refloat")
	usual, err := localsandbox.DefaultDir()
	// All sandboxes must reserve their ports in one registry.
	if err := errors.Join(err, os.MkdirAll(own, 0o700), os.Symlink(filepath.Join(filepath.Dir(usual), "ports"), filepath.Join(own, "ports"))); err != nil {
		t.Fatal(err)
	}
	s = &sandbox{refloat: box.refloat, dir: filepath.Join(own, "sandbox"), home: state}
	t.Cleanup(func() {
		if err := errors.Join(s.down(), os.RemoveAll(state)); err != nil {
			t.Error(err)
		}
	})
	return s, state
}

// hasRuns checks that the sandbox has these runs, the oldest first, and that all have succeeded.
func (s *sandbox) hasRuns(t *testing.T, want ...string) {
	t.Helper()
	var runs v1beta1.RecoveryRunList
	if err := json.Unmarshal([]byte(s.must(t, "get", "runs", "-o", "json").stdout), &runs); err != nil {
		t.Fatal(err)
	}
	slices.SortStableFunc(runs.Items, func(a, b v1beta1.RecoveryRun) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	var got []string
	for _, run := range runs.Items {
		by := "a user"
		if run.Spec.Schedule != nil {
			by = "a schedule"
		} else if run.Spec.Proposal != nil {
			by = "a policy"
		}
		got = append(got, fmt.Sprintf("%s of %s by %s", run.Spec.Operation, run.Spec.PlanRef.Name, by))
		if !succeeded(&run) {
			t.Errorf("run %s has not succeeded: %+v", run.Name, run.Status.Failure)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("the runs are %q, want %q", got, want)
	}
}
