// Package testenv starts real control planes for tests and benchmarks.
package testenv

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Plane is a running control plane.
type Plane struct {
	Config *rest.Config
	// AuditLog has one line of JSON for each write, if Options.Audit is set.
	AuditLog string
	// Etcd is the socket of the control plane's etcd.
	Etcd string
	dir  string
	done func() error
}

// Options of Start.
type Options struct {
	// Nodes is the number of nodes that kwok simulates.
	Nodes int
	// Audit enables AuditLog.
	Audit bool
	// Bare starts only etcd and the API server, for tests that need no controller of Kubernetes.
	Bare bool
	// APIServerFlags are added to the flags of the API server.
	APIServerFlags []string
}

// writesOnly is an audit policy for writes, without bodies.
const writesOnly = `{"apiVersion":"audit.k8s.io/v1","kind":"Policy","omitStages":["RequestReceived"],
"rules":[{"level":"Metadata","verbs":["create","update","patch","delete"]},{"level":"None"}]}`

// Start starts a control plane in a new temporary directory. Call Stop to end it. It also
// ends if this program is killed.
func Start(ctx context.Context, o Options) (*Plane, error) {
	// Outside of the time limit, because the first call builds them.
	binaries, err := assets.Get(ctx, assets.Options{Only: []assets.Name{assets.Kubernetes, assets.Kwok}})
	if err != nil {
		return nil, fmt.Errorf("get the Kubernetes binaries: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	dir, err := os.MkdirTemp("", "testenv-")
	if err != nil {
		return nil, fmt.Errorf("make a directory for the control plane: %w", err)
	}
	done, err := EndsWithUs(dir)
	if err != nil {
		return nil, errors.Join(err, os.Remove(dir))
	}
	p := &Plane{dir: dir, done: done, AuditLog: filepath.Join(dir, "plane", "log", "audit.log"),
		Etcd: filepath.Join(dir, "plane", "etcd:1")}
	if err := p.start(ctx, binaries, o); err != nil {
		return nil, errors.Join(err, p.Stop(context.WithoutCancel(ctx)))
	}
	return p, nil
}

func (p *Plane) start(ctx context.Context, binaries assets.Binaries, o Options) error {
	options := controlplane.Options{Dir: filepath.Join(p.dir, "plane"), Name: "test",
		Role: controlplane.Workload, Binaries: binaries, Log: logr.Discard()}
	if o.Bare {
		options.Role = controlplane.Bare
	}
	if o.Audit {
		options.AuditPolicy = []byte(writesOnly)
	}
	if len(o.APIServerFlags) > 0 {
		if err := p.addFlags(&options.Binaries, "kube-apiserver", o.APIServerFlags); err != nil {
			return err
		}
	}
	plane, err := controlplane.Start(ctx, options)
	if err != nil {
		return fmt.Errorf("start a control plane: %w", err)
	}
	p.Config = plane.AdminConfig()
	if err := p.awaitDefaults(ctx, options); err != nil {
		return err
	}
	return addNodes(ctx, p.Config, o.Nodes)
}

// addFlags replaces a component with a script that adds flags, because the product has no use for such an option.
func (p *Plane) addFlags(binaries *assets.Binaries, component string, flags []string) error {
	path := filepath.Join(p.dir, component)
	script := fmt.Sprintf("#!/bin/bash\nexec -a %s '%s' \"$@\" '%s'\n", component, binaries.Component(component), strings.Join(flags, "' '"))
	components := map[assets.Name]string{}
	maps.Copy(components, binaries.Components)
	components[assets.Name(component)] = path
	binaries.Components = components
	return os.WriteFile(path, []byte(script), 0o700) //nolint:gosec // It is a program.
}

// awaitDefaults waits for the objects that Kubernetes creates after its start, so that the first test
// does not spend its own time limits on them.
func (p *Plane) awaitDefaults(ctx context.Context, options controlplane.Options) error {
	client, err := corev1client.NewForConfig(p.Config)
	if err != nil {
		return err
	}
	if options.Role == controlplane.Bare {
		return retry(ctx, "the Namespace default", func() error {
			_, err := client.Namespaces().Get(ctx, "default", metav1.GetOptions{})
			return err
		})
	}
	return retry(ctx, "the controller manager to create the ServiceAccount default", func() error {
		// The controller manager exits if the API server is not healthy within ten seconds. Start restarts it.
		if _, err := process.Find(options.Dir, "kube-controller-manager"); err != nil {
			if _, err := controlplane.Start(ctx, options); err != nil {
				return err
			}
		}
		_, err := client.ServiceAccounts("default").Get(ctx, "default", metav1.GetOptions{})
		return err
	})
}

// Stop stops every process of the control plane and removes its files.
func (p *Plane) Stop(ctx context.Context) error {
	return errors.Join(controlplane.Purge(ctx, filepath.Join(p.dir, "plane")), os.RemoveAll(p.dir), p.done())
}

func addNodes(ctx context.Context, config *rest.Config, count int) error {
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		return err
	}
	nodes := client.Resource(schema.GroupVersionResource{Version: "v1", Resource: "nodes"})
	for i := range count {
		node := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "Node",
			"metadata": map[string]any{
				"name":        fmt.Sprintf("node-%d", i),
				"labels":      map[string]any{"type": "kwok", "kubernetes.io/os": "linux"},
				"annotations": map[string]any{"kwok.x-k8s.io/node": "fake"},
			},
		}}
		if _, err := nodes.Create(ctx, node, metav1.CreateOptions{}); err != nil {
			return fmt.Errorf("create node-%d: %w", i, err)
		}
	}
	return nil
}

// Main is for the TestMain of packages whose tests share a control plane. It returns the exit code.
func Main(m interface{ Run() int }, plane **Plane, o Options) int {
	ctx := context.Background()
	var err error
	if *plane, err = Start(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	code := m.Run()
	if err := (*plane).Stop(ctx); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return code
}
