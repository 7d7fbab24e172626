package check

import (
	"context"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/record"
)

// drilledFirst keeps a working cluster that Refloat did not create until a drill has compared a copy with it. Nothing
// else shows what its builders did by hand. A dead cluster cannot be compared any more.
func drilledFirst(ctx context.Context, s *Subject) []Finding {
	if !s.atStake().Protected(s.run) || s.scope().Intent.Dead() || s.run.Spec.Ignores(v1beta1.OverrideUnrecoverable) {
		return nil
	}
	problem, err := s.neverCompared(ctx)
	if problem == "" {
		return failure(err)
	}
	old := s.scope().Old
	fault := recovery.Faultf(v1beta1.ReasonUnrecoverable, "%s; it was not deleted", problem)
	return failure(fault.WithRemedy(
		fmt.Sprintf("see what a new cluster would lack: refloat drill %s -n %s", old.Plan, old.Namespace),
		"or delete the cluster anyway, also despite any blocker, with --override unrecoverable --reason …"))
}

// drillIsDue tells users of refloat check about that refusal.
func drillIsDue(ctx context.Context, s *Subject) []Finding {
	problem, err := s.neverCompared(ctx)
	if problem == "" {
		return failure(err)
	}
	return warning(problem, "that stops its deletion. Run refloat drill")
}

// neverCompared returns a sentence if Refloat did not create the previous cluster, and no drill has read it.
func (s *Subject) neverCompared(ctx context.Context) (string, error) {
	if !s.Previous.HasCluster() || s.Renderer.Points == nil {
		return "", nil
	}
	scope := s.scope()
	_, obs, err := s.Observe(ctx, scope, scope.Old.Cluster)
	if err != nil || obs.Built {
		return "", err
	}
	known, err := s.ClusterRecord(ctx, scope.Namespace, scope.Old.Cluster)
	if err != nil || known.ComparedUID == obs.UID {
		return "", err
	}
	return "Refloat did not create Cluster " + obs.Name + ", and no drill has compared a copy with it", nil
}

// RecordCompared notes that a drill has compared its copy with a living cluster. The drill of a second plan for that cluster
// does not count, because it can have other manifests.
func (c *Checker) RecordCompared(ctx context.Context, living *PlanLoss) error {
	plan := living.Plan
	return c.ChangeClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name, func(known *v1beta1.ClusterRecordSpec) error {
		second, err := record.IsSecondPlan(ctx, c.Access, known, plan)
		if !second {
			known.ComparedUID = living.ClusterUID
		}
		return err
	})
}
