package main

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/pkg/ssa"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/order"
)

// applyRefloat applies the objects with the complete engine: order, search for earlier work, gates
// and watches. The time ends when the last object is accepted. The wait for health is not included,
// because no other contender does it.
func applyRefloat(ctx context.Context, p *testenv.Plane, objects []manifests.Object) (time.Duration, error) {
	started := time.Now()
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		return 0, err
	}
	r, err := apply.Run(ctx, g, apply.Options{Config: p.Config, Simulated: true})
	if err != nil {
		return 0, err
	}
	last := started
	for _, o := range r.Objects {
		if o.AppliedAt.After(last) {
			last = o.AppliedAt
		}
	}
	fmt.Fprintf(os.Stderr, "refloat: all accepted after %s, all healthy after %s\n", last.Sub(started), time.Since(started))
	return last.Sub(started), nil
}

// bareWorkers is enough to saturate a control plane on two cores.
const bareWorkers = 32

// applyBare is the upper limit. It prepares all requests before the measurement and sends them in
// parallel, in the order of the graph, so that controllers start at the same times as with the
// engine. It checks only for errors. Cluster-scoped objects are sent first, and namespaced ones
// when their kinds are served.
func applyBare(ctx context.Context, p *testenv.Plane, objects []manifests.Object) (time.Duration, error) {
	c, err := cluster.New(p.Config)
	if err != nil {
		return 0, err
	}
	defer c.Close()
	kinds := &cluster.Kinds{}
	if err := c.Discover(ctx, kinds); err != nil {
		return 0, err
	}
	var first, rest []cluster.Write
	var defined []cluster.Resource
	for _, o := range objects {
		if o.GetKind() == "CustomResourceDefinition" {
			defined = append(defined, kinds.Announce(o.Unstructured)...)
		}
	}
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		return 0, err
	}
	for _, n := range g.Nodes[:g.Len()] {
		o := n.Object
		r, _ := kinds.Lookup(o.GroupVersionKind())
		body, err := cluster.Body(o.Unstructured, r)
		if err != nil {
			return 0, err
		}
		w := cluster.Write{Resource: r, Namespace: o.GetNamespace(), Name: o.GetName(), Body: body, Manager: manifests.FieldManager}
		if o.GetNamespace() == "" {
			first = append(first, w)
		} else {
			rest = append(rest, w)
		}
	}
	started := time.Now()
	if err := sendAll(ctx, c, first); err != nil {
		return 0, err
	}
	for _, r := range defined {
		// This contender has no watch, so it polls at short intervals.
		err := wait.PollUntilContextTimeout(ctx, 5*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			_, err := c.Probe(ctx, r)
			return err == nil, nil
		})
		if err != nil {
			return 0, err
		}
	}
	err = sendAll(ctx, c, rest)
	return time.Since(started), err
}

func sendAll(ctx context.Context, c *cluster.Client, writes []cluster.Write) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(bareWorkers)
	for _, w := range writes {
		group.Go(func() error {
			_, err := c.Apply(ctx, w)
			return err
		})
	}
	return group.Wait()
}

// fluxConcurrency is the default of kustomize-controller.
const fluxConcurrency = 4

// applyFlux applies the objects as kustomize-controller does with a rendered Kustomization.
func applyFlux(ctx context.Context, p *testenv.Plane, objects []manifests.Object) (time.Duration, error) {
	config := rest.CopyConfig(p.Config)
	config.QPS = -1
	c, err := client.New(config, client.Options{})
	if err != nil {
		return 0, err
	}
	poller := polling.NewStatusPoller(c, c.RESTMapper(), polling.Options{})
	manager := ssa.NewResourceManager(c, poller, ssa.Owner{Field: "bench", Group: "bench.refloat.dev"})
	manager.SetConcurrency(fluxConcurrency)
	var list []*unstructured.Unstructured
	for _, o := range objects {
		list = append(list, o.DeepCopy())
	}
	started := time.Now()
	_, err = manager.ApplyAllStaged(ctx, list, ssa.DefaultApplyOptions())
	return time.Since(started), err
}
