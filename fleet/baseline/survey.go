package baseline

import (
	"context"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
)

const (
	// Timeout limits the wait for one cluster and its repository.
	Timeout = 5 * time.Minute
	// clustersAtOnce limits how many clusters a survey reads at a time.
	clustersAtOnce = 4
)

// Survey compares the clusters of plans with their baseline. It changes nothing.
type Survey struct {
	Client client.Client
	Engine engine.Engine
	// Allowed are the differences that do not count. With AllowExtra, neither do objects that are not in Git.
	Allowed    verify.Allowances
	AllowExtra bool
}

// Report compares the clusters of plans with the baseline that from renders, which is a result of Choose.
// The result of a cluster that cannot be read is Unknown.
func (s *Survey) Report(ctx context.Context, plans []v1beta1.RecoveryPlan, from *v1beta1.RecoveryPlan) (*Report, error) {
	limited, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	m, err := controller.RenderPlan(limited, access.ForUser(s.Client, ""), s.Engine, from)
	if err != nil {
		return nil, fmt.Errorf("render the baseline with plan %s: %w", from.Name, err)
	}
	shared := m.Rendered
	r := &Report{From: from.Name, Commit: shared.Commit, Objects: len(shared.State), Clusters: make([]Cluster, len(plans))}
	for _, state := range from.Spec.State {
		r.Paths = append(r.Paths, state.Path)
	}
	var group errgroup.Group
	group.SetLimit(clustersAtOnce)
	for i := range plans {
		group.Go(func() error {
			c, err := s.cluster(ctx, &plans[i], shared)
			if err != nil {
				c = Cluster{Plan: plans[i].Name, Result: Unknown, Error: err.Error()}
			}
			r.Clusters[i] = c
			return ctx.Err()
		})
	}
	err = group.Wait()
	r.Result = Overall(r.Clusters)
	return r, err
}

// cluster verifies a cluster against the baseline together with the other objects of its plan, so
// that these and what they create do not count as extra.
func (s *Survey) cluster(ctx context.Context, plan *v1beta1.RecoveryPlan, shared *engine.Rendered) (Cluster, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	live, err := controller.OpenPlan(ctx, access.ForUser(s.Client, ""), s.Engine, plan)
	if err != nil {
		return Cluster{}, err
	}
	simulated, err := live.Simulated(ctx)
	if err != nil {
		return Cluster{}, err
	}
	added := Added(shared.State, live.Rendered.State)
	verified, err := verify.Verify(ctx, slices.Concat(shared.State, added), verify.Options{
		Config:       live.Config,
		Simulated:    simulated,
		Expected:     live.AddOns,
		Inventory:    live.Inventory,
		AllChanges:   true,
		Confidential: redact.Union(shared.Confidential, live.Rendered.Confidential),
		Makers:       live.Rendered.Makers,
	})
	if err != nil {
		return Cluster{}, err
	}
	return Judge(Observation{
		Plan: plan.Name, Baseline: shared.State, Added: added, Verified: verified, Allowed: s.Allowed, AllowExtra: s.AllowExtra,
	}), nil
}
