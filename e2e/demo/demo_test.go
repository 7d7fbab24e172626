package demo

import (
	"bufio"
	"bytes"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// refloat is the result of make build, which has its helper beside it.
var refloat, _ = filepath.Abs("../../bin/refloat")

// demo is a running refloat demo.
type demo struct {
	cmd           *exec.Cmd
	work, reports string
	output        *bufio.Scanner
	seen          bytes.Buffer
}

func startDemo(t *testing.T, args ...string) *demo {
	t.Helper()
	return start(t, "demo", args...)
}

// start runs refloat demo or refloat try.
func start(t *testing.T, command string, args ...string) *demo {
	t.Helper()
	// go test cannot see that the programs under test have changed. It reuses no result if a variable
	// that a test read has another value.
	_ = os.Getenv("TEST_RUN")
	work, err := os.MkdirTemp(outerDir(t), "demo")
	if err != nil {
		t.Fatal(err)
	}
	d := &demo{work: work, reports: t.TempDir()}
	d.cmd = exec.CommandContext(t.Context(), refloat, append([]string{command, "--timeout", "10m", "--report-dir", d.reports}, args...)...)
	d.cmd.Dir, d.cmd.Env = work, append(os.Environ(), "TMPDIR="+work)
	d.cmd.Cancel = func() error { return d.cmd.Process.Signal(os.Interrupt) }
	output, err := d.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	d.cmd.Stderr, d.output = d.cmd.Stdout, bufio.NewScanner(output)
	if err := d.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.cmd.Wait() })
	return d
}

// outerDir returns a directory whose files and processes end with the test, even if that is killed. The directory
// of the test is too long for sockets.
func outerDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "refloat-demo-")
	if err != nil {
		t.Fatal(err)
	}
	done, err := testenv.EndsWithUs(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := done(); err != nil {
			t.Error(err)
		}
	})
	return dir
}

// until reads the output up to a line that matches, and returns the last group of the pattern.
func (d *demo) until(t *testing.T, pattern string) string {
	t.Helper()
	for d.output.Scan() {
		fmt.Fprintln(&d.seen, d.output.Text())
		if found := regexp.MustCompile(pattern).FindStringSubmatch(d.output.Text()); found != nil {
			return found[len(found)-1]
		}
	}
	t.Fatalf("no further line matches %q:\n%s", pattern, &d.seen)
	return ""
}

// ends checks the exit code, and that no process and no file is left.
func (d *demo) ends(t *testing.T, code int) {
	t.Helper()
	for d.output.Scan() {
		fmt.Fprintln(&d.seen, d.output.Text())
	}
	if _ = d.cmd.Wait(); d.cmd.ProcessState.ExitCode() != code {
		t.Errorf("%s, want exit code %d:\n%s", d.cmd.ProcessState, code, &d.seen)
	}
	if left, _ := os.ReadDir(d.work); len(left)+len(testenv.ProcessesOf(d.work)) > 0 {
		t.Errorf("left: %v, %v", left, testenv.ProcessesOf(d.work))
	}
}

// TestDemo runs the first command of the README. The sandbox that it keeps must show that the schedule
// and the policy created their runs, that only the morning used a recovery point, and that each step had another cluster.
func TestDemo(t *testing.T) {
	d := startDemo(t, "--web")
	const matches = ` +[0-9.ms]+ +\d{2,3} of \d{2,3} objects match`
	for _, row := range []string{"First build" + matches, "Night .* deleted", "Morning" + matches + ".*; from the last recovery point; ready", "Outage" + matches + ".*; noticed", "Drill" + matches + ".*; objective of .* met"} {
		d.until(t, "^"+row)
	}
	if page, err := os.ReadFile(d.until(t, "^Report: file://(.*)")); err != nil || !bytes.Contains(page, []byte("dev-drill")) {
		t.Errorf("the report is not that of the drill: %v", err)
	} else if bytes.Contains(page, []byte("matches no object")) {
		t.Error("the report has a note about an override that the user did not write")
	}
	checkDemoRuns(t, d.until(t, "export KUBECONFIG=(.*)"))
	jar, _ := cookiejar.New(nil)
	response, err := (&http.Client{Jar: jar}).Get(d.until(t, "^http://127.0.0.1:.*"))
	if err != nil {
		t.Fatal(err)
	}
	if response.Body.Close(); response.StatusCode != http.StatusOK {
		t.Errorf("the web page answers %s", response.Status)
	}
	if err := d.cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	d.ends(t, 0)
}

func checkDemoRuns(t *testing.T, kubeconfig string) {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	scheme, runs := runtime.NewScheme(), &v1beta1.RecoveryRunList{}
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	c, err := client.New(config, client.Options{Scheme: scheme})
	if err == nil {
		err = c.List(t.Context(), runs)
	}
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	clusters := map[string]bool{}
	for _, run := range runs.Items {
		succeeded := meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionSucceeded)
		got = append(got, fmt.Sprintf("%s schedule=%t policy=%t point=%t succeeded=%t",
			run.Spec.Operation, run.Spec.Schedule != nil, run.Spec.Proposal != nil, run.Status.Pinned != nil && run.Status.Pinned.Point != "", succeeded))
		if run.Status.Verification != nil {
			clusters[string(run.Status.Target.KubeSystemUID)] = true
		}
	}
	slices.Sort(got)
	if want := []string{
		"Drill schedule=false policy=false point=false succeeded=true",
		"Rebuild schedule=false policy=false point=false succeeded=true",
		"Rebuild schedule=false policy=true point=false succeeded=true",
		"Rebuild schedule=true policy=false point=true succeeded=true",
		"Teardown schedule=true policy=false point=false succeeded=true",
	}; !slices.Equal(got, want) || len(clusters) != 4 {
		t.Errorf("%d verified clusters, and these runs:\n%s", len(clusters), strings.Join(got, "\n"))
	}
}
