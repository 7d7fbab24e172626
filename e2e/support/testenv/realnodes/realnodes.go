// Package realnodes starts a cluster with real containers and a registry, for tests and benchmarks.
// It uses the code of the local provider, without a management cluster.
package realnodes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/controllers/workload"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/nodes"
	"github.com/refloat-dev/refloat/providers/local/registry"
)

func init() { // runs before main and TestMain
	if child := nodes.Child(os.Args); child != nil {
		if err := child(); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
		os.Exit(1) //nolint:forbidigo // this process has no main of its own
	}
}

const startTimeout = 5 * time.Minute

// Options of Start.
type Options struct {
	// Nodes is the number of nodes.
	Nodes int
	// Registry wraps the handler of the registry. It can be nil.
	Registry func(http.Handler) http.Handler
	// Egress is as in nodes.Settings.
	Egress bool
}

// Cluster is a running cluster.
type Cluster struct {
	Config *rest.Config
	// Registry is the mirror of all registries, except that unreachable.example has none.
	Registry *registry.Registry
	// Dir is the directory of the control plane.
	Dir string
	// Answered is when the control plane was ready, and FirstNode when the first node was.
	Answered, FirstNode time.Time
	stops               []func() error
}

// Unavailable returns why this process may not run nodes, or nil.
func Unavailable() error { return nodes.Check() }

// Start starts a cluster and returns when its nodes are ready. Call Stop to end it. It also ends if
// this program is killed.
func Start(ctx context.Context, o Options) (*Cluster, error) {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	c := &Cluster{}
	plane, err := c.startPlane(ctx, o)
	if err == nil {
		c.Config, c.Answered = plane.AdminConfig(), time.Now()
		err = c.addNodes(ctx, plane, o.Nodes)
	}
	if err != nil {
		return nil, errors.Join(err, c.Stop())
	}
	return c, nil
}

func (c *Cluster) startPlane(ctx context.Context, o Options) (*controlplane.Plane, error) {
	dir, err := os.MkdirTemp("", "realnodes-")
	if err != nil {
		return nil, err
	}
	done, err := testenv.EndsWithUs(dir)
	if err != nil {
		return nil, errors.Join(err, os.Remove(dir))
	}
	c.Dir = filepath.Join(dir, "plane")
	c.stops = append(c.stops, done, func() error { return controlplane.Purge(context.WithoutCancel(ctx), c.Dir) })
	if c.Registry, err = registry.Start(ctx, "127.0.0.1:0", o.Registry); err != nil {
		return nil, err
	}
	c.stops = append(c.stops, c.Registry.Close)
	settings := nodes.Settings{Offline: true, Egress: o.Egress, Mirrors: []imagemirror.Mirror{
		{From: imagemirror.AnyRegistry, To: "http://" + c.Registry.Address}, {From: "unreachable.example", To: "http://127.0.0.1:1"},
	}}
	if os.Getenv("XDG_STATE_HOME") != os.TempDir() { // reserved ports must not be recorded in the user's state directory
		err = os.Setenv("XDG_STATE_HOME", filepath.Join(dir, "state"))
	}
	if err := errors.Join(err, settings.FindPrograms()); err != nil {
		return nil, err
	}
	binaries, err := assets.Get(ctx, assets.Options{Only: []assets.Name{assets.Kubernetes, assets.Kwok}, Containers: true})
	if err != nil {
		return nil, err
	}
	process, err := nodes.Process(settings, binaries.Node)
	if err != nil {
		return nil, err
	}
	return controlplane.Start(ctx, controlplane.Options{
		Dir:      c.Dir,
		Name:     "test",
		Role:     controlplane.Containers,
		Binaries: binaries,
		Nodes:    process,
		Log:      logr.Discard(),
	})
}

func (c *Cluster) addNodes(ctx context.Context, plane *controlplane.Plane, count int) error {
	log.SetLogger(logr.Discard())
	changed := make(chan struct{}, 1)
	helpers := workload.New(workload.Options{
		Config: c.Config, Log: logr.Discard(), Containers: true, Volumes: controlplane.VolumesDir(c.Dir),
		NodesChanged: func() {
			select {
			case changed <- struct{}{}:
			default:
			}
		},
	})
	if err := helpers.Prepare(ctx); err != nil {
		return err
	}
	helpers.SetNodes(workload.Pool{Cluster: "default/test", Count: count})
	background, stop := context.WithCancel(context.WithoutCancel(ctx))
	var running sync.WaitGroup
	var helpersErr, planeErr error
	running.Go(func() { helpersErr = helpers.Run(background) })
	running.Go(func() { planeErr = plane.Run(background) })
	c.stops = append(c.stops, func() error { stop(); running.Wait(); return errors.Join(helpersErr, planeErr) })
	for helpers.Nodes().Ready < count {
		select {
		case <-changed:
			if c.FirstNode.IsZero() && helpers.Nodes().Ready > 0 {
				c.FirstNode = time.Now()
			}
		case <-ctx.Done():
			return fmt.Errorf("wait for %d nodes: %w", count, ctx.Err())
		}
	}
	c.FirstNode = cmp.Or(c.FirstNode, time.Now())
	return nil
}

// Stop stops every process of the cluster and removes its files.
func (c *Cluster) Stop() (err error) {
	for i := len(c.stops) - 1; i >= 0; i-- {
		err = errors.Join(err, c.stops[i]())
	}
	return err
}

// Build builds a Go program of the module in dir, and returns its path in out.
func Build(ctx context.Context, dir, pkg, out string) (string, error) {
	path := filepath.Join(out, filepath.Base(pkg))
	cmd := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-o", path, pkg)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if output, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s: %w: %s", pkg, err, output)
	}
	return path, nil
}
