//go:build real

package gitops

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

const (
	// plan is the name of the plan and of its cluster.
	plan = "prod"
	// waitLimit limits each wait. It is long enough for a machine under load.
	waitLimit = 5 * time.Minute
)

// bin has Refloat, and bin/real the programs of install.sh.
var bin, _ = filepath.Abs("../../../bin")

func installed(name string) string { return filepath.Join(bin, "real", name) }

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// number returns the value of an environment variable, or a default.
func number(t testing.TB, variable string, otherwise int) int {
	t.Helper()
	n, err := strconv.Atoi(cmp.Or(os.Getenv(variable), strconv.Itoa(otherwise)))
	if err != nil {
		t.Fatalf("%s is not a number: %v", variable, err)
	}
	return n
}

// await waits until check returns nil, and otherwise fails the test.
func await(t testing.TB, what string, check func() error) {
	t.Helper()
	if err := within(t, waitLimit, check); err != nil {
		t.Fatalf("wait for %s: %v", what, err)
	}
}

// within returns the last error of check if it does not return nil in time. It pauses longer after a slow check, so that
// it leaves the processors to what it waits for.
func within(t testing.TB, limit time.Duration, check func() error) error {
	for deadline := time.Now().Add(limit); ; {
		started := time.Now()
		err := check()
		if err == nil || started.After(deadline) {
			return err
		}
		select {
		case <-time.After(250*time.Millisecond + min(4*time.Since(started), 2*time.Second)):
		case <-t.Context().Done():
			return err
		}
	}
}

// bed is a sandbox and a repository that installs a tool. The tool runs in each cluster that has its pods.
type bed struct {
	*user.User
	*repository
	t    testing.TB
	tool *tool
	// management is a client for the management cluster.
	management client.Client
	// installation and entry are those of the tool, unless the test has moved them.
	installation, entry string
	// planFile is written by writePlan.
	planFile string
	// stockTiming leaves the tool the delays that it has by default. Set it before the first cluster.
	stockTiming bool
	// toolCutOff makes the Git server and the chart server unreachable for the tool, but not for Refloat.
	toolCutOff atomic.Bool
	// toolProxy is the address through which the tool reaches these servers.
	toolProxy string
	// crashing has the names of the programs that exit as soon as they start.
	crashing sync.Map
	// prepare is called for each new cluster before Refloat can reach it, and not in the goroutine of the test.
	prepare func(*cluster)

	mutex    sync.Mutex
	clusters map[string]*cluster
	// started counts all clusters so far.
	started int
}

// start starts a bed. It has no cluster yet, and the plan is not applied.
func start(t testing.TB, tool *tool) *bed {
	t.Helper()
	if only := os.Getenv("TOOL"); only != "" && only != tool.name {
		t.Skip("TOOL selects", only)
	}
	b := &bed{User: user.New(t), repository: newRepository(t), t: t, tool: tool, clusters: map[string]*cluster{}}
	b.installation, b.entry = tool.installation, tool.entry
	b.prepare = func(*cluster) {}
	b.toolProxy = b.serveProxy(b.toolCutOff.Load)
	t.Setenv("HTTP_PROXY", b.serveProxy(func() bool { return false }))
	b.StartSandbox()
	b.management = newClient(t, b.Config())
	b.interceptClusters()
	t.Cleanup(b.keep)
	b.commit(tool.files(t))
	b.writePlan("")
	return b
}

// forEachTool runs a test with a new bed for each tool.
func forEachTool(t *testing.T, test func(*testing.T, *bed)) {
	for _, tool := range []*tool{argoCD, flux} {
		t.Run(tool.name, func(t *testing.T) { test(t, start(t, tool)) })
	}
}

// writePlan writes the plan with more fields of its spec, which are indented by two spaces.
func (b *bed) writePlan(more string) {
	b.planFile = filepath.Join(b.Dir, "plan.yaml")
	must(b.t, os.WriteFile(b.planFile, fmt.Appendf(nil, `apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: %s, namespace: default}
spec:
  source: {url: %q, ref: {branch: main}}
  cluster: {name: %[1]s, path: cluster}
  state: [{path: %[3]s}]
%s`, plan, gitURL, b.entry, more), 0o600))
}

// tryRebuild applies the plan and rebuilds its cluster. Any goroutine can call it.
func (b *bed) tryRebuild(flags ...string) user.Result {
	return b.Run(append([]string{"rebuild", "-f", b.planFile, "--confirm", plan, "--again"}, flags...)...)
}

// rebuild is tryRebuild, but fails the test unless the run succeeds. It returns the new cluster.
func (b *bed) rebuild(flags ...string) *cluster {
	b.t.Helper()
	r := b.tryRebuild(flags...)
	if r.Code != 0 {
		b.t.Fatalf("the rebuild exits with %d:\n%s%s", r.Code, r.Stderr, r.Stdout)
	}
	return b.cluster(plan)
}

// runs returns all runs.
func (b *bed) runs() []v1beta1.RecoveryRun {
	b.t.Helper()
	var list v1beta1.RecoveryRunList
	must(b.t, b.management.List(b.t.Context(), &list))
	return list.Items
}

// controllerPID returns the process of Refloat's controller. The sandbox starts it again if it is killed.
func (b *bed) controllerPID() int {
	b.t.Helper()
	var status struct {
		Components []struct {
			Name string
			PID  int
		}
	}
	must(b.t, json.Unmarshal([]byte(b.Run("sandbox", "status", "-o", "json").Stdout), &status))
	for _, c := range status.Components {
		if c.Name == "controller" && c.PID > 0 {
			return c.PID
		}
	}
	b.t.Fatal("Refloat's controller does not run")
	return 0
}

// keep waits for a signal at the end of a test, if KEEP is set.
func (b *bed) keep() {
	if os.Getenv("KEEP") == "" {
		return
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	fmt.Fprintf(os.Stderr, `
The bed runs until Ctrl-C, or kill %d. To enter it: nsenter --net --target %[1]d (without root, add --user --preserve-credentials)
export %s HTTP_PROXY=%s PLAN=%s REPO=%s
The kubeconfig and the logs of each cluster are in %s

`, os.Getpid(), strings.Join(b.Environment(), " "), os.Getenv("HTTP_PROXY"), b.planFile, b.dir, filepath.Join(b.Dir, "clusters"))
	<-ctx.Done()
}

// TestKeep only starts a bed, for debugging.
func TestKeep(t *testing.T) {
	if os.Getenv("KEEP") == "" || os.Getenv("TOOL") == "" {
		t.Skip("set KEEP=1 and TOOL to get a bed without a cluster")
	}
	forEachTool(t, func(*testing.T, *bed) {})
}
