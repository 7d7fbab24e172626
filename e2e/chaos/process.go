package chaos

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"sync"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/refloat-dev/refloat/e2e/chaos/seeded"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/shard"
)

// errand is the configuration of a controller process.
type errand struct {
	// Kubeconfig for the proxy of the management cluster.
	Kubeconfig []byte
	// Namespace that the controller watches.
	Namespace string
	CacheDir  string
	Store     pointStore
	// Elect enables leader election.
	Elect bool
	Role  shard.Role
}

// processVariable is the environment variable that makes this program a controller.
const processVariable = "REFLOAT_CHAOS_PROCESS"

// Process runs a controller and returns when it ends, if the parent process requested that. Main
// functions must call it first.
func Process() (was bool, err error) {
	raw := os.Getenv(processVariable)
	if raw == "" {
		return false, nil
	}
	var e errand
	if err := json.Unmarshal([]byte(raw), &e); err != nil {
		return true, fmt.Errorf("%s: %w", processVariable, err)
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin) // until the parent ends
		stop()
	}()
	return true, e.run(ctx, clock.RealClock{}, os.Stderr)
}

// run runs a controller in the same way as the product.
func (e errand) run(ctx context.Context, c clock.WithTicker, out io.Writer) error {
	access, err := clientcmd.RESTConfigFromKubeConfig(e.Kubeconfig)
	if err != nil {
		return err
	}
	access.QPS = -1
	log := funcr.New(func(prefix, args string) { fmt.Fprintln(out, prefix, args) }, funcr.Options{})
	mgr, err := e.manager(access, log)
	if err != nil {
		return err
	}
	if err := queue.Index(ctx, mgr.GetFieldIndexer()); err != nil {
		return err
	}
	points, err := e.Store.open()
	if err != nil {
		return err
	}
	options := controller.Options{
		CacheDir: e.CacheDir, Points: points, Retention: point.Retention{Count: 30}, Clock: c, Log: log,
		Role: e.Role, ShardLeases: mgr.GetAPIReader(), ShardLeasesIn: e.Namespace,
	}
	if err := controller.SetupWithManager(mgr, options); err != nil {
		return err
	}
	if err := mgr.Start(ctx); err != nil && ctx.Err() == nil {
		return fmt.Errorf("run a controller: %w", err)
	}
	return nil
}

// leaderLease is how long others wait after a leader was killed.
const leaderLease = 3 * time.Second

func (e errand) manager(access *rest.Config, log logr.Logger) (ctrl.Manager, error) {
	scheme := runtime.NewScheme()
	if err := controller.AddToScheme(scheme); err != nil {
		return nil, err
	}
	cached, err := e.Role.Cached(access)
	if err != nil {
		return nil, err
	}
	lease, renew, retry := leaderLease, 2*time.Second, 250*time.Millisecond
	return ctrl.NewManager(access, ctrl.Options{
		Scheme: scheme, Logger: log, NewClient: e.Role.NewClient,
		Metrics:                 server.Options{BindAddress: "0"},
		Cache:                   cache.Options{ByObject: cached, DefaultNamespaces: map[string]cache.Config{e.Namespace: {}}},
		Controller:              config.Controller{SkipNameValidation: ptr.To(true)},
		LeaderElection:          e.Elect,
		LeaderElectionID:        e.Role.Lease(),
		LeaderElectionNamespace: e.Namespace,
		LeaseDuration:           &lease, RenewDeadline: &renew, RetryPeriod: &retry,
		LeaderElectionReleaseOnCancel: true,
	})
}

// process is a controller under test.
type process interface {
	// kill kills the process like kill -9. When it returns, the process sends no more requests.
	kill()
	freeze()
	thaw()
	// stop stops the process gracefully, or kills it.
	stop()
}

// child is a controller in its own process.
type child struct {
	cmd   *exec.Cmd
	stdin io.Closer
	ended chan struct{}
}

func startChild(e errand, bug string, out io.Writer) (*child, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	raw, err := json.Marshal(e)
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(self) //nolint:noctx // it ends when its standard input does
	cmd.Env = append(os.Environ(), processVariable+"="+string(raw), "GOMAXPROCS=2", "GOGC=off", "GOMEMLIMIT=512MiB", seeded.Variable+"="+bug)
	cmd.Stdout, cmd.Stderr = out, out
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start a controller: %w", err)
	}
	c := &child{cmd: cmd, stdin: stdin, ended: make(chan struct{})}
	go func() {
		_ = cmd.Wait() // its exit code does not matter
		close(c.ended)
	}()
	return c, nil
}

func (c *child) signal(s os.Signal) { _ = c.cmd.Process.Signal(s) }

func (c *child) kill() {
	c.signal(syscall.SIGKILL)
	<-c.ended
}

func (c *child) freeze() { c.signal(syscall.SIGSTOP) }
func (c *child) thaw()   { c.signal(syscall.SIGCONT) }

func (c *child) stop() {
	c.thaw()
	_ = c.stdin.Close()
	timer := time.NewTimer(5 * time.Second)
	defer timer.Stop()
	select {
	case <-c.ended:
	case <-timer.C:
		c.kill()
	}
}

// task is a controller in this process. It cannot be killed or frozen.
type task struct {
	cancel context.CancelFunc
	ended  chan struct{}
}

func startTask(ctx context.Context, e errand, c clock.WithTicker, out io.Writer) *task {
	ctx, cancel := context.WithCancel(ctx)
	t := &task{cancel: cancel, ended: make(chan struct{})}
	go func() {
		defer close(t.ended)
		if err := e.run(ctx, c, out); err != nil && !errors.Is(err, context.Canceled) {
			fmt.Fprintln(out, "the controller ended:", err)
		}
	}()
	return t
}

func (t *task) kill()   { t.stop() }
func (t *task) freeze() {}
func (t *task) thaw()   {}
func (t *task) stop()   { t.cancel(); <-t.ended }

// transcript stores the log of controllers, up to a limit.
type transcript struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

const maxTranscript = 4 << 20

func (t *transcript) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.buf.Len() < maxTranscript {
		t.buf.Write(p)
	}
	return len(p), nil
}

func (t *transcript) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.buf.String()
}
