package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/testenv"
	"github.com/refloat-dev/refloat/e2e/testenv/fluxpeer"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/source"
)

const (
	// chainLength is the number of Kustomizations. Each depends on the previous one.
	chainLength = 6
	chainURL    = "https://git.example.com/fleet.git"
	chainEntry  = "clusters/bench"
	// chainNodes is the number of nodes.
	chainNodes = 3
	// chainLimit is the time limit of a contender. kustomize-controller needs about 150 seconds on
	// any machine.
	chainLimit = 10 * time.Minute
)

// benchChain measures how long a new cluster takes until everything in a repository for Flux is
// ready, with Refloat and with Flux's own kustomize-controller. That spends most of its time
// waiting for the interval at which it checks dependsOn again.
func benchChain(ctx context.Context, out io.Writer, s settings) error {
	if s.rounds < 1 || s.chainRounds < 1 {
		return nil
	}
	peer, err := fluxpeer.Build(ctx, "../testenv/fluxpeer/controller")
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "chain: left out, because Flux's kustomize-controller cannot be built here:", err)
		return nil
	}
	files, err := chainFiles(chainLength, func(n int) []manifests.Object {
		return []manifests.Object{testenv.Deployment(link(n), "web", 2)}
	})
	if err != nil {
		return err
	}
	var ours, theirs []float64
	for round := range max(s.rounds, s.chainRounds) {
		if round < s.rounds {
			took, err := chainTurn(ctx, "refloat", round, func(ctx context.Context, p *testenv.Plane) (time.Duration, error) {
				return chainByRefloat(ctx, p, files)
			})
			if err != nil {
				return err
			}
			ours = append(ours, took.Seconds())
		}
		if round < s.chainRounds {
			took, err := chainTurn(ctx, "kustomize-controller", round, func(ctx context.Context, p *testenv.Plane) (time.Duration, error) {
				return fluxChain(ctx, peer, p.Config, filepath.Dir(p.Etcd), files, chainDefinitions(chainLength))
			})
			if err != nil {
				return err
			}
			theirs = append(theirs, took.Seconds())
		}
	}
	fmt.Fprintf(os.Stderr, "chain of %d: refloat %.2f s, kustomize-controller %.2f s\n", chainLength, median(ours), median(theirs))
	figure(out, "rebuild.flux_chain_ratio", median(theirs)/median(ours), "x")
	return nil
}

// chainTurn runs one contender on a new control plane. The result counts only if everything is
// ready in the end.
func chainTurn(ctx context.Context, name string, round int, rebuild func(context.Context, *testenv.Plane) (time.Duration, error)) (took time.Duration, err error) {
	plane, err := testenv.Start(ctx, testenv.Options{Nodes: chainNodes})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, plane.Stop(context.WithoutCancel(ctx))) }()
	limited, cancel := context.WithTimeoutCause(ctx, chainLimit, fmt.Errorf("the chain is not ready after %s", chainLimit))
	defer cancel()
	if took, err = rebuild(limited, plane); err != nil {
		return 0, fmt.Errorf("chain by %s: %w", name, err)
	}
	if err := chainIsReady(limited, plane); err != nil {
		return 0, fmt.Errorf("chain by %s: %w", name, err)
	}
	fmt.Fprintf(os.Stderr, "round %d: %s had the chain ready after %.2f s\n", round+1, name, took.Seconds())
	return took, nil
}

// chainByRefloat measures the engine from the rendering to the last healthy object.
func chainByRefloat(ctx context.Context, p *testenv.Plane, files map[string]string) (time.Duration, error) {
	return timeChain(ctx, files, func(state *gitops.Result) error {
		g, err := order.Build(state.Objects, order.Options{Simulated: true, Units: state.Units})
		if err == nil {
			_, err = apply.Run(ctx, g, apply.Options{Config: p.Config, Simulated: true})
		}
		return err
	})
}

// timeChain returns how long it takes to render a repository and to use the result.
func timeChain(ctx context.Context, files map[string]string, use func(*gitops.Result) error) (time.Duration, error) {
	dir, err := os.MkdirTemp("", "bench-chain-")
	if err != nil {
		return 0, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if err := writeTree(dir, files); err != nil {
		return 0, err
	}
	snapshot, err := source.Directory(dir)
	if err != nil {
		return 0, err
	}
	started := time.Now()
	state, err := gitops.Expand(ctx, snapshot, []string{chainEntry}, gitops.Options{Repository: flux.Repository{URLs: []string{chainURL}}})
	if err != nil {
		return 0, err
	}
	err = use(state)
	return time.Since(started), err
}

// chainIsReady checks that a contender has completed all of its work.
func chainIsReady(ctx context.Context, p *testenv.Plane) error {
	client, err := kubernetes.NewForConfig(p.Config)
	if err != nil {
		return err
	}
	for n := range chainLength {
		if _, err := client.CoreV1().ConfigMaps(link(n)).Get(ctx, "settings", metav1.GetOptions{}); err != nil {
			return err
		}
		d, err := client.AppsV1().Deployments(link(n)).Get(ctx, "web", metav1.GetOptions{})
		if err != nil {
			return err
		}
		if !available(d) {
			return fmt.Errorf("Deployment %s/web was said to be ready and has %d pods available", d.Namespace, d.Status.AvailableReplicas)
		}
	}
	return nil
}

func link(n int) string { return fmt.Sprintf("link-%d", n) }

// chainFiles returns the repository: the Kustomizations and their manifests.
func chainFiles(length int, workloads func(link int) []manifests.Object) (map[string]string, error) {
	files := map[string]string{}
	add := func(name string, objects ...map[string]any) error {
		for _, o := range objects {
			document, err := yaml.Marshal(o)
			if err != nil {
				return err
			}
			files[name] += "---\n" + string(document)
		}
		return nil
	}
	var definitions []map[string]any
	for _, d := range chainDefinitions(length) {
		definitions = append(definitions, d.Object)
	}
	if err := add(path.Join(chainEntry, "chain.yaml"), definitions...); err != nil {
		return nil, err
	}
	for n := range length {
		for _, o := range append([]manifests.Object{testenv.Namespace(link(n)), testenv.ConfigMap(link(n), "settings", "x")}, workloads(n)...) {
			if err := add(path.Join("apps", link(n), "app.yaml"), o.Object); err != nil {
				return nil, err
			}
		}
	}
	return files, nil
}

// chainDefinitions returns the source and the Kustomizations, each with a dependency on the
// previous one.
func chainDefinitions(length int) []*unstructured.Unstructured {
	all := []*unstructured.Unstructured{{Object: map[string]any{
		"apiVersion": "source.toolkit.fluxcd.io/v1", "kind": "GitRepository",
		"metadata": map[string]any{"namespace": fluxpeer.Namespace, "name": "fleet"},
		"spec":     map[string]any{"interval": "10m", "url": chainURL, "ref": map[string]any{"branch": "main"}},
	}}}
	for n := range length {
		spec := map[string]any{
			"interval": "10m", "timeout": "5m", "path": "./apps/" + link(n), "prune": true, "wait": true,
			"sourceRef": map[string]any{"kind": "GitRepository", "name": "fleet"},
		}
		if n > 0 {
			spec["dependsOn"] = []any{map[string]any{"name": link(n - 1)}}
		}
		all = append(all, &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization",
			"metadata": map[string]any{"namespace": fluxpeer.Namespace, "name": link(n)}, "spec": spec,
		}})
	}
	return all
}
