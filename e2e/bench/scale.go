package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/lightfleet"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// The figures of docs/scale.md use fleets with one base and an overlay for each cluster: see package lightfleet.

type scaleSettings struct {
	plans, olderPlans, baseObjects   int
	older, olderNights, fleets, plot string
}

func (s *scaleSettings) add() {
	flag.IntVar(&s.plans, "plans", 100, "plans for overlays, rebuilds, starved and shards")
	flag.IntVar(&s.olderPlans, "older-plans", 100, "plans for the older build in overlays and rebuilds; their figures are per plan")
	flag.StringVar(&s.older, "older-for-scale", "4fa74079", "commit of Refloat that overlays and rebuilds are compared with; empty for none")
	flag.StringVar(&s.olderNights, "older-for-nights", "36f0c755", "commit of Refloat that nights are compared with; empty for none")
	flag.StringVar(&s.fleets, "fleets", "10,100,1000", "numbers of clusters for nights")
	flag.IntVar(&s.baseObjects, "base-objects", 20, "objects in the base for nights and shards")
	flag.StringVar(&s.plot, "plot", "", "file for the plot of nights")
}

// fleetLimit limits the work on one fleet.
const fleetLimit = 3 * time.Hour

// onFleet starts a fleet with the kinds of a build, commits n overlays, and calls measure.
func onFleet(
	ctx context.Context,
	v version,
	base lightfleet.Base,
	n int,
	measure func(context.Context, *lightfleet.Fleet) error,
) (err error) {
	ctx, cancel := context.WithTimeout(ctx, fleetLimit)
	defer cancel()
	definitions, err := v.definitions()
	if err != nil {
		return err
	}
	f, err := lightfleet.Start(ctx, definitions...)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Stop()) }()
	if _, err := f.Git.CommitFleet(ctx, base, n); err != nil {
		return err
	}
	// Nothing restarts a process of the fleet, so a measurement would wait in vain after an exit.
	measured := make(chan error, 1)
	go func() { measured <- measure(ctx, f) }()
	select {
	case err := <-measured:
		return err
	case err := <-f.Exited():
		cancel()
		return errors.Join(err, <-measured)
	}
}

// definitions returns those of an older build; nil for this one. If the build has another API version, they also serve
// its objects under the version of this build, which the clients of the benchmark ask for.
func (v version) definitions() ([]*apiextensionsv1.CustomResourceDefinition, error) {
	if v.source == "" {
		return nil, nil
	}
	dirs, err := filepath.Glob(filepath.Join(v.source, "api", "v*", "crds"))
	if err != nil || len(dirs) != 1 {
		return nil, fmt.Errorf("%s must have one folder api/VERSION/crds, and has %d", v.source, len(dirs))
	}
	objects, err := testenv.Kustomize(dirs[0])
	if err != nil {
		return nil, err
	}
	var all []*apiextensionsv1.CustomResourceDefinition
	for _, u := range objects {
		d := &apiextensionsv1.CustomResourceDefinition{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, d); err != nil {
			return nil, fmt.Errorf("read %s in %s: %w", u.GetName(), dirs[0], err)
		}
		if alias := *d.Spec.Versions[0].DeepCopy(); alias.Name != v1beta1.GroupVersion.Version {
			alias.Name, alias.Storage = v1beta1.GroupVersion.Version, false
			d.Spec.Versions = append(d.Spec.Versions, alias)
		}
		all = append(all, d)
	}
	return all, nil
}

// startOn starts a controller, and waits until it is idle.
func (v version) startOn(ctx context.Context, f *lightfleet.Fleet, flags ...string) (*controller, error) {
	p, err := f.StartController(lightfleet.Controller{Program: v.refloat, Command: v.command(ctx), Flags: flags})
	if err != nil {
		return nil, err
	}
	c := &controller{pid: p.Pid, kill: p.Kill}
	return c, c.quiet(ctx)
}

// withKubePrometheus calls measure for this build and for the older one, each with its number of plans.
func (s settings) withKubePrometheus(ctx context.Context, measure func(version, lightfleet.Base, int) error) (err error) {
	if s.cases == "" {
		fmt.Fprintln(os.Stderr, "the figures of overlays, rebuilds and starved need kube-prometheus: make bench CASES=DIR")
		return nil
	}
	s.older = s.scale.older
	compared, clean, err := s.versions(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, clean()) }()
	base := lightfleet.Base{Files: os.DirFS(filepath.Join(s.cases, "kube-prometheus")), Deployment: "grafana"}
	for i, v := range compared {
		if err := measure(v, base, []int{s.scale.plans, s.scale.olderPlans}[i]); err != nil {
			return err
		}
	}
	return nil
}

// cpuDuring returns the CPU seconds that each of the controllers takes for something.
func cpuDuring(do func() error, controllers ...*controller) ([]float64, error) {
	seconds := make([]float64, len(controllers))
	add := func(sign float64) error {
		for i, c := range controllers {
			took, err := c.cpu()
			if err != nil {
				return err
			}
			seconds[i] += sign * took.Seconds()
		}
		return nil
	}
	if err := add(-1); err != nil {
		return nil, err
	}
	if err := do(); err != nil {
		return nil, err
	}
	return seconds, add(1)
}

func finished(run *v1beta1.RecoveryRun) bool {
	return run.Status.FinishedAt != nil && len(run.Finalizers) == 0
}

// failures counts the runs that did not succeed, and prints the first.
func failures(runs []*v1beta1.RecoveryRun) (failed int) {
	for _, run := range runs {
		if run.Status.Failure != nil {
			if failed++; failed == 1 {
				fmt.Fprintf(os.Stderr, "run %s failed: %+v\n", run.Name, *run.Status.Failure)
			}
		}
	}
	return failed
}
