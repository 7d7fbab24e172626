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

	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	localsandbox "github.com/refloat-dev/refloat/providers/local/sandbox"
)

// sandboxSection is the heading under which a guide has its walk-through.
const sandboxSection = "Try it in the sandbox"

// TestScheduleThroughDST shows a teardown and a rebuild that a schedule starts at its times.
func TestTutorialFirstNight(t *testing.T) {
	r := followTutorial(t, "first-night.md")
	r.followPageForDevelopers(t)
	const down, up = "Teardown of dev by a user", "Rebuild of dev by a user"
	r.sandbox.hasRuns(t, "Drill of dev by a user", down, up, down, up)
}

// promptedCommand matches a command that is shown with its output.
var promptedCommand = regexp.MustCompile(`(?m)^\$ (.*)$`)

// followPageForDevelopers grants the role of that page for the running plan dev, and runs its commands with only that role.
func (r *reader) followPageForDevelopers(t *testing.T) {
	t.Helper()
	page, err := os.ReadFile("../../docs/start/developers.md")
	if err != nil {
		t.Fatal(err)
	}
	markdown := promptedCommand.ReplaceAllString(string(page), "```sh\n$1\n```")
	script := func(headings ...string) (all string) {
		for _, heading := range headings {
			commands, err := commandsOf(markdown, heading)
			if err != nil {
				t.Fatalf("%q: %v", heading, err)
			}
			all += commands
		}
		return all
	}
	config, err := clientcmd.LoadFromFile(filepath.Join(r.sandbox.dir, "kubeconfig"))
	if err != nil {
		t.Fatal(err)
	}
	for _, user := range config.AuthInfos {
		user.Impersonate, user.ImpersonateGroups = "dana", []string{"developers"}
	}
	own := filepath.Join(r.state, "dana.kubeconfig")
	if err := clientcmd.WriteToFile(*config, own); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.types(t, "refloat kubeconfig --stop") })
	r.types(t, "export KUBECONFIG="+filepath.Join(r.sandbox.dir, "kubeconfig")+"\n"+
		strings.ReplaceAll(script("The role to ask for"), "NAMESPACE", "default"))
	r.types(t, "export KUBECONFIG="+own+"\n"+"kubectl get secrets 2>&1 | grep dana\n"+
		script("Use the cluster", "Keep it up tonight", "Put it to sleep", "Is it up?", "Wake it"))
}

func TestTutorialProductionIsDown(t *testing.T) {
	s := followTutorial(t, "production-is-down.md").sandbox
	s.hasRuns(t, "Rebuild of shop-eu by a user", "Failover of shop-eu by a policy")
	s.must(t, "verify", "shop-us")
}

func TestTutorialDrillForAnAudit(t *testing.T) {
	followTutorial(t, "drill-for-an-audit.md").sandbox.hasRuns(t, "Drill of shop by a user")
}

func TestGuideForRecoveryPoints(t *testing.T) {
	followGuide(t, "docs/guides/recovery-points.md", sandboxSection).hasRuns(t,
		"Rebuild of shop by a user", "Teardown of shop by a user", "Rebuild of shop by a user")
}

func TestGuideForAttacks(t *testing.T) {
	followGuide(t, "docs/guides/after-an-attack.md", sandboxSection).hasRuns(t, "Rebuild of shop by a user", "Rebuild of shop by a user")
}

func TestReadme(t *testing.T) { followGuide(t, "README.md", "Use it") }

// shellBlock matches a block of commands, or a comment with a command that waits where a reader would.
var shellBlock = regexp.MustCompile("(?ms)^```sh\n(.*?)^```$|^<!-- wait: (.*?) -->$")

// scriptOf returns the commands in a Markdown text as one script. A text without commands is an error.
func scriptOf(markdown string) (string, error) {
	script := ""
	for _, block := range shellBlock.FindAllStringSubmatch(markdown, -1) {
		script += strings.TrimSpace(block[1]+block[2]) + "\n"
	}
	if strings.TrimSpace(script) == "" {
		return "", errors.New("no sh block found")
	}
	return script, nil
}

// commandsOf returns the script in one section of a Markdown text.
func commandsOf(markdown, heading string) (string, error) {
	_, section, _ := strings.Cut(markdown, "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	return scriptOf(section)
}

func TestCommandsOf(t *testing.T) {
	const guide = "# Guide\n\n## Two\n\n```sh\na\n```\n\n```yaml\nb: c\n```\n\n<!-- wait: w -->\n\n```sh\nd\n```\n\n" +
		"## None\n\nText.\n\n## Last\n\n```sh\ne\n```\n"
	for heading, want := range map[string]string{"Two": "a\nw\nd\n", "Last": "e\n", "None": "", "Missing": ""} {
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

// reader is a user who types commands in a repository with the examples.
type reader struct {
	sandbox    *sandbox
	state, dir string
}

// newReader returns a reader, and the page that they follow.
func newReader(t *testing.T, file string) (*reader, string) {
	t.Helper()
	parallel(t)
	markdown, err := os.ReadFile(filepath.Join("../..", file))
	if err := errors.Join(err, buildKubectl()); err != nil {
		t.Fatal(err)
	}
	s, state := sandboxOfUser(t)
	return &reader{sandbox: s, state: state, dir: newRepository(t, filesOf(t, "../../examples", "examples/")).dir}, string(markdown)
}

// types runs a script, and fails at the first command that fails.
func (r *reader) types(t *testing.T, script string) {
	t.Helper()
	// A page has several runs, and its last commands run after the end of the test's context.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.Context()), 3*testenv.Timeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-eux", "-c", script)
	cmd.Dir = r.dir
	// With this KUBECONFIG, a page that lacks its export cannot reach a cluster of the user.
	cmd.Env = append(cmd.Environ(), "KUBECONFIG="+os.DevNull, "XDG_STATE_HOME="+r.state, "TMPDIR="+r.state, "KUBECACHEDIR="+r.state,
		"PATH="+filepath.Dir(box.refloat)+string(filepath.ListSeparator)+os.Getenv("PATH"))
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &out, &out, 10*time.Second
	err := cmd.Run()
	t.Log(out.String())
	if err != nil {
		t.Fatalf("%v\n%s", err, r.sandbox.run(t, "get", "runs").stdout)
	}
}

// followGuide runs the commands of a section unchanged. It returns the sandbox that they start, which ends with the test.
func followGuide(t *testing.T, file, heading string) *sandbox {
	t.Helper()
	r, markdown := newReader(t, file)
	script, err := commandsOf(markdown, heading)
	if err != nil {
		t.Fatalf("%s, %q: %v", file, heading, err)
	}
	r.types(t, script)
	return r.sandbox
}

// followTutorial runs all commands of a tutorial, and returns its reader. Those under "Clean up" run at the end of the test.
func followTutorial(t *testing.T, name string) *reader {
	t.Helper()
	r, markdown := newReader(t, "docs/tutorials/"+name)
	steps, end, _ := strings.Cut(markdown, "\n## Clean up\n")
	script, err := scriptOf(steps)
	cleanUp, endErr := scriptOf(end)
	if err := errors.Join(err, endErr); err != nil {
		t.Fatalf("%s needs commands before and after the heading Clean up: %v", name, err)
	}
	r.types(t, atNoon(script))
	t.Cleanup(func() { r.types(t, cleanUp) })
	return r
}

var scheduleZone = regexp.MustCompile(`timeZone: \S+`)

// atNoon moves the schedules of a script to a time zone in which it is noon, so that no evening or morning comes during the test.
func atNoon(script string) string {
	hoursBehindUTC := time.Now().UTC().Hour() - 12
	return scheduleZone.ReplaceAllString(script, fmt.Sprintf("timeZone: Etc/GMT%+d", hoursBehindUTC))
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
