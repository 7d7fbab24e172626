package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/e2e/testenv"
	"github.com/refloat-dev/refloat/e2e/testenv/fluxpeer"
	"github.com/refloat-dev/refloat/e2e/testenv/realnodes"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery/engine"
)

const (
	megabyte = 1_000_000
	// registryRate is the bytes per second that all nodes share.
	registryRate = 50 * megabyte
	// containerNodes is the number of nodes, and of the replicas of each Deployment.
	containerNodes = 2
	// startupSeconds stands for the time that a real program needs until it is ready.
	startupSeconds = 5
)

// imageSizes has the megabytes of the image of each Deployment, by Kustomization: controllers, platform
// services, backends and frontends. Each Kustomization depends on the previous one.
var imageSizes = [][]int{{30, 20}, {50, 30}, {60, 40}, {50, 40}}

// fluxTuned are settings that Flux suggests for faster reconciliation. The defaults are 30s and 4.
var fluxTuned = []string{"--requeue-dependency=5s", "--concurrent=10"}

// rebuilder brings an empty cluster to ready.
type rebuilder struct {
	name    string
	rounds  int
	rebuild func(context.Context, *realnodes.Cluster) (time.Duration, error)
}

// benchContainers measures the time from an empty cluster with ready nodes until all pods of a
// repository are ready, with real containers. Flux gets a head start: its kustomize-controller already
// runs, outside of the cluster, and the repository is already fetched.
func benchContainers(ctx context.Context, out io.Writer, s settings) error {
	if err := realnodes.Unavailable(); err != nil {
		fmt.Fprintln(os.Stderr, "containers: skipped:", err)
		return nil
	}
	dir, err := os.MkdirTemp("", "bench-containers-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	images, err := paddedPrograms(ctx, dir)
	if err != nil {
		return err
	}
	contenders, err := rebuilders(ctx, s)
	if err != nil {
		return err
	}
	seconds := map[string][]float64{}
	for round := range max(s.rounds, s.chainRounds) {
		for _, c := range contenders {
			if round >= c.rounds {
				continue
			}
			if err := containerTurn(ctx, c, images, seconds); err != nil {
				return fmt.Errorf("containers with %s: %w", c.name, err)
			}
		}
	}
	printContainers(out, seconds)
	return nil
}

func printContainers(out io.Writer, seconds map[string][]float64) {
	for _, name := range []string{"control_plane", "first_node", "refloat", "flux", "flux_tuned"} {
		if len(seconds[name]) > 0 {
			figure(out, "containers."+name+"_seconds", median(seconds[name]), "s")
		}
	}
	for _, name := range []string{"flux", "flux_tuned"} {
		if len(seconds[name]) > 0 && len(seconds["refloat"]) > 0 {
			figure(out, "containers."+name+"_ratio", median(seconds[name])/median(seconds["refloat"]), "x")
		}
	}
}

func rebuilders(ctx context.Context, s settings) ([]rebuilder, error) {
	files, err := chainFiles(len(imageSizes), containerWorkloads)
	if err != nil {
		return nil, err
	}
	all := []rebuilder{{"refloat", s.rounds, func(ctx context.Context, c *realnodes.Cluster) (time.Duration, error) {
		return timeChain(ctx, files, func(state *gitops.Result) error {
			_, err := engine.New(engine.Options{}).Apply(ctx, &engine.Rendered{State: state.Objects, Units: state.Units},
				engine.Target{Config: c.Config}, engine.ApplyLimits{}, func(engine.ApplyProgress) {})
			return err
		})
	}}}
	if s.chainRounds < 1 {
		return all, nil
	}
	peer, err := fluxpeer.Build(ctx, "../testenv/fluxpeer/controller")
	if err != nil {
		fmt.Fprintln(os.Stderr, "containers: Flux is left out, because its kustomize-controller cannot be built here:", err)
		return all, ctx.Err()
	}
	flux := func(name string, flags []string) rebuilder {
		return rebuilder{name, s.chainRounds, func(ctx context.Context, c *realnodes.Cluster) (time.Duration, error) {
			peer.Flags = flags
			return fluxChain(ctx, peer, c.Config, c.Dir, files, chainDefinitions(len(imageSizes)))
		}}
	}
	fmt.Fprintln(os.Stderr, "containers: flux has its default settings, flux_tuned has", strings.Join(fluxTuned, " "))
	return append(all, flux("flux", nil), flux("flux_tuned", fluxTuned)), nil
}

// containerTurn runs one contender on a new cluster, and adds its times to seconds.
func containerTurn(ctx context.Context, r rebuilder, images map[string]string, seconds map[string][]float64) (err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, chainLimit, fmt.Errorf("not ready after %s", chainLimit))
	defer cancel()
	started := time.Now()
	c, err := realnodes.Start(ctx, realnodes.Options{Nodes: containerNodes, Registry: throttled})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	for image, file := range images {
		if err := c.Registry.Add(ctx, image, file); err != nil {
			return err
		}
	}
	took, err := r.rebuild(ctx, c)
	if err == nil {
		err = containersAreReady(ctx, c)
	}
	if err != nil {
		return err
	}
	for name, d := range map[string]time.Duration{r.name: took, "control_plane": c.Answered.Sub(started), "first_node": c.FirstNode.Sub(started)} {
		seconds[name] = append(seconds[name], d.Seconds())
	}
	load, _ := os.ReadFile("/proc/loadavg")
	fmt.Fprintf(os.Stderr, "containers: %s was ready after %.2f s; load average %.4s\n", r.name, took.Seconds(), load)
	return nil
}

// containersAreReady checks that a contender has completed all of its work.
func containersAreReady(ctx context.Context, c *realnodes.Cluster) error {
	client, err := kubernetes.NewForConfig(c.Config)
	if err != nil {
		return err
	}
	for n := range imageSizes {
		for _, o := range containerWorkloads(n) {
			d, err := client.AppsV1().Deployments(o.GetNamespace()).Get(ctx, o.GetName(), metav1.GetOptions{})
			if err != nil {
				return err
			}
			if !available(d) {
				return fmt.Errorf("%s has only %d available pods", o.ID(), d.Status.AvailableReplicas)
			}
		}
	}
	return nil
}

func imageName(n, i int) string { return fmt.Sprintf("example.com/%s/app-%d:1", link(n), i) }

func containerWorkloads(n int) (objects []manifests.Object) {
	for i := range imageSizes[n] {
		d := testenv.Deployment(link(n), fmt.Sprintf("app-%d", i), containerNodes)
		_ = unstructured.SetNestedSlice(d.Object, []any{map[string]any{ // the path exists
			"name": "main", "image": imageName(n, i), "args": []any{"serve", ":8080"},
			"readinessProbe": map[string]any{
				"httpGet": map[string]any{"port": int64(8080)}, "initialDelaySeconds": int64(startupSeconds), "periodSeconds": int64(1),
			},
		}}, "spec", "template", "spec", "containers")
		objects = append(objects, d)
	}
	return objects
}

// paddedPrograms returns the file of each image. It is a web server with random bytes at its end, so
// that images neither share layers nor shrink much by compression.
func paddedPrograms(ctx context.Context, dir string) (map[string]string, error) {
	tool, err := realnodes.Build(ctx, "../containers", "./testdata/tool", dir)
	if err != nil {
		return nil, err
	}
	program, err := os.ReadFile(tool)
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for n, sizes := range imageSizes {
		for i, size := range sizes {
			padding := make([]byte, size*megabyte-len(program))
			_, _ = rand.Read(padding) // never fails
			file := filepath.Join(dir, fmt.Sprintf("app-%d-%d", n, i))
			if err := os.WriteFile(file, slices.Concat(program, padding), 0o600); err != nil {
				return nil, err
			}
			files[imageName(n, i)] = file
		}
	}
	return files, nil
}

// throttled limits all responses of a registry together to registryRate.
func throttled(next http.Handler) http.Handler {
	limiter := rate.NewLimiter(registryRate, megabyte)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(slowWriter{w, r.Context(), limiter}, r)
	})
}

type slowWriter struct {
	http.ResponseWriter
	ctx     context.Context
	limiter *rate.Limiter
}

func (w slowWriter) Write(b []byte) (int, error) {
	for chunk := range slices.Chunk(b, w.limiter.Burst()) {
		if err := w.limiter.WaitN(w.ctx, len(chunk)); err != nil {
			return 0, err
		}
	}
	return w.ResponseWriter.Write(b)
}
