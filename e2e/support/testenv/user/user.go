// Package user runs the built program as a user does, with a sandbox that ends with the test.
package user

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// waitTimeout limits each wait. It is long enough for a machine under load.
const waitTimeout = 10 * time.Minute

// Eventually waits until check returns nil, and otherwise fails the test.
func Eventually(t testing.TB, what string, check func(context.Context) error) {
	t.Helper()
	var last error
	if wait.PollUntilContextTimeout(t.Context(), 250*time.Millisecond, waitTimeout, true, func(ctx context.Context) (bool, error) {
		last = check(ctx)
		return last == nil, nil
	}) != nil {
		t.Fatalf("wait for %s: %v", what, last)
	}
}

// User has a directory whose files and processes end with the test.
type User struct {
	Dir     string
	t       testing.TB
	program string
}

// New returns a user of the program in REFLOAT_TEST_PROGRAM, or else in bin. It is for packages directly below e2e/real.
func New(t testing.TB) *User {
	t.Helper()
	u := &User{t: t}
	var err error
	u.program, err = filepath.Abs(cmp.Or(os.Getenv("REFLOAT_TEST_PROGRAM"), "../../../bin/refloat"))
	u.check(err)
	u.Dir, err = os.MkdirTemp("", "refloat-user-") // that of the test is too long for sockets
	u.check(err)
	done, err := testenv.EndsWithUs(u.Dir)
	u.check(err)
	t.Cleanup(func() { u.check(done()) })
	t.Setenv("TMPDIR", u.Dir)
	return u
}

func (u *User) check(err error) {
	u.t.Helper()
	if err != nil {
		u.t.Fatal(err)
	}
}

// StartSandbox starts the sandbox with flags.
func (u *User) StartSandbox(flags ...string) {
	u.t.Helper()
	u.Must(append([]string{"sandbox", "up"}, flags...)...)
	u.t.Cleanup(func() { u.Must("sandbox", "down", "--purge") })
}

// Environment makes the sandbox the default one, and its management cluster the current one.
func (u *User) Environment() []string {
	return []string{"XDG_STATE_HOME=" + u.Dir, "KUBECONFIG=" + u.kubeconfig(), "REFLOAT_OFFLINE=1"}
}

func (u *User) kubeconfig() string { return filepath.Join(u.Dir, "refloat", "sandbox", "kubeconfig") }

// Config returns the access to the management cluster.
func (u *User) Config() *rest.Config {
	config, err := clientcmd.BuildConfigFromFlags("", u.kubeconfig())
	u.check(err)
	config.QPS = -1
	return config
}

// Management returns a client for the management cluster.
func (u *User) Management() *kubernetes.Clientset { return kubernetes.NewForConfigOrDie(u.Config()) }

// KubeconfigOf returns the kubeconfig of the cluster that now has a name.
func (u *User) KubeconfigOf(ctx context.Context, name string) ([]byte, error) {
	secret, err := u.Management().CoreV1().Secrets("default").Get(ctx, name+"-kubeconfig", metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	return secret.Data["value"], nil
}

// Result is the result of one command. Code is -1 if it could not run or was killed.
type Result struct {
	Stdout, Stderr string
	Code           int
}

// Run runs refloat. Any goroutine can call it.
func (u *User) Run(args ...string) Result {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(u.t.Context()), 2*waitTimeout) // it also runs after the test
	defer cancel()
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, u.program, args...)
	cmd.Stdout, cmd.Stderr, cmd.Env = &stdout, &stderr, append(os.Environ(), u.Environment()...)
	started := time.Now()
	if err := cmd.Run(); err != nil && cmd.ProcessState.ExitCode() < 0 {
		fmt.Fprintln(&stderr, err)
	}
	u.t.Logf("refloat %s: %.0f s", strings.Join(args, " "), time.Since(started).Seconds())
	return Result{Stdout: stdout.String(), Stderr: stderr.String(), Code: cmd.ProcessState.ExitCode()}
}

// Must runs refloat, and fails the test unless it exits with 0.
func (u *User) Must(args ...string) Result {
	u.t.Helper()
	return u.expect(0, "", args)
}

// Says runs refloat, and fails the test unless it exits with a code and prints a text. It logs the output.
func (u *User) Says(code int, want string, args ...string) Result {
	u.t.Helper()
	r := u.expect(code, want, args)
	u.t.Log(r.Stderr + r.Stdout)
	return r
}

func (u *User) expect(code int, want string, args []string) Result {
	u.t.Helper()
	r := u.Run(args...)
	if r.Code != code || !Has(r.Stdout+r.Stderr, want) {
		u.t.Fatalf("refloat %s: exit code %d; want %d and %q\n%s\n%s", strings.Join(args, " "), r.Code, code, want, r.Stdout, r.Stderr)
	}
	return r
}

// wrapped matches the break and the indentation with which a paragraph continues.
var wrapped = regexp.MustCompile(`\n *`)

// Has reports whether an output contains a text, also if it was wrapped in the middle of that.
func Has(output, text string) bool {
	return strings.Contains(output, text) || strings.Contains(wrapped.ReplaceAllString(output, " "), text)
}
