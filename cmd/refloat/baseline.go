package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/fleet/baseline"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// clustersAtOnce limits how many clusters --baseline reads at a time.
const clustersAtOnce = 4

// compareBaseline compares the clusters of the namespace with the manifests that they share.
func (o *verifyOptions) compareBaseline(ctx context.Context, t terminal, a *access, names []string) error {
	allowed, err := o.allowed()
	if err != nil {
		return err
	}
	c, e, namespace, err := connectWithEngine(a)
	if err != nil {
		return err
	}
	s := &survey{verifyOptions: o, from: append(names, "")[0], client: c, engine: e, rules: allowed}
	r, err := s.report(ctx, namespace)
	if err != nil {
		return err
	}
	switch o.output.outputFormat {
	case "":
		err = baseline.WriteText(t.Out, r)
	case "html":
		err = baseline.WriteHTML(t.Out, r, time.Now())
	default:
		err = o.output.write(t.Out, r)
	}
	switch {
	case err != nil || r.Result == baseline.Matches:
		return err
	case r.Result == baseline.Differs:
		return &exitError{code: exitFailed}
	}
	return &exitError{code: exitUnknown}
}

// survey compares the clusters of plans with their baseline.
type survey struct {
	*verifyOptions
	// from is the plan whose source renders the baseline; empty for the first that lists all its paths.
	from   string
	client client.Client
	engine engine.Engine
	rules  verify.Allowances
}

func (s *survey) report(ctx context.Context, namespace string) (*baseline.Report, error) {
	limited, cancel := context.WithTimeout(ctx, compareTimeout)
	defer cancel()
	plans, err := s.plans(limited, namespace)
	if err != nil {
		return nil, err
	}
	from, err := baseline.Choose(plans, s.target.paths, s.from)
	if err != nil {
		return nil, usageError("%w", err)
	}
	shared, err := controller.RenderPlan(limited, s.client, s.engine, from)
	if err != nil {
		return nil, fmt.Errorf("render the baseline with plan %s: %w", from.Name, err)
	}
	r := &baseline.Report{From: from.Name, Commit: shared.Commit, Objects: len(shared.State), Clusters: make([]baseline.Cluster, len(plans))}
	for _, state := range from.Spec.State {
		r.Paths = append(r.Paths, state.Path)
	}
	var group errgroup.Group
	group.SetLimit(clustersAtOnce)
	for i := range plans {
		group.Go(func() error {
			c, err := s.cluster(ctx, &plans[i], shared)
			if err != nil {
				c = baseline.Cluster{Plan: plans[i].Name, Result: baseline.Unknown, Error: err.Error()}
			}
			r.Clusters[i] = c
			return ctx.Err()
		})
	}
	err = group.Wait()
	r.Result = baseline.Overall(r.Clusters)
	return r, err
}

// plans returns the selected plans, sorted by name.
func (s *survey) plans(ctx context.Context, namespace string) ([]v1alpha1.RecoveryPlan, error) {
	selector, err := labels.Parse(s.selector)
	if err != nil {
		return nil, usageError("--selector: %w", err)
	}
	list := &v1alpha1.RecoveryPlanList{}
	if err := s.client.List(ctx, list, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, explain(err, "list plans")
	}
	if len(list.Items) == 0 && s.selector != "" {
		return nil, usageError("no plans in namespace %q match %s. List their labels: kubectl get recoveryplans -n %[1]s --show-labels", namespace, s.selector)
	}
	if len(list.Items) == 0 {
		return nil, usageError("no plans found in namespace %q. List plans: refloat get plans", namespace)
	}
	slices.SortFunc(list.Items, func(a, b v1alpha1.RecoveryPlan) int { return strings.Compare(a.Name, b.Name) })
	return list.Items, nil
}

// cluster verifies a cluster against the baseline together with the other objects of its plan, so
// that these and what they create do not count as extra.
func (s *survey) cluster(ctx context.Context, plan *v1alpha1.RecoveryPlan, shared *engine.Rendered) (baseline.Cluster, error) {
	ctx, cancel := context.WithTimeout(ctx, compareTimeout)
	defer cancel()
	side, err := sideOf(ctx, s.client, s.engine, plan)
	if err != nil {
		return baseline.Cluster{}, err
	}
	o := baseline.Observation{Plan: plan.Name, Baseline: shared.State, Added: baseline.Added(shared.State, side.Objects), Allowed: s.rules, AllowExtra: s.allowExtra}
	o.Verified, err = verify.Verify(ctx, slices.Concat(o.Baseline, o.Added), verify.Options{
		Config: side.Config, Simulated: side.Simulated, Expected: side.Expected, Inventory: side.Inventory, AllChanges: true,
		Confidential: redact.Union(shared.Confidential, side.Confidential),
	})
	if err != nil {
		return baseline.Cluster{}, err
	}
	return baseline.Judge(o), nil
}
