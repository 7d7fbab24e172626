package check

import (
	"cmp"
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// ownCluster refuses the name of a cluster that is not certain to be the plan's.
func (c *Checker) ownCluster(ctx context.Context, scope recovery.Scope, obs capi.Observation) error {
	if obs.Foreign != nil {
		return obs.Foreign
	}
	if obs.Plan != "" {
		return nil
	}
	plan := scope.SideOf(obs.Name).Plan
	if err := c.onlyCluster(ctx, scope, plan, obs.Name); err != nil {
		return err
	}
	sharing, err := c.SharingPlans(ctx, scope.Namespace, plan, obs.Name)
	if err != nil || len(sharing) == 0 {
		return err
	}
	record, err := c.ClusterRecord(ctx, scope.Namespace, obs.Name)
	if err != nil {
		return err
	}
	if fault := consent.JudgeUnnamed(plan, obs, record, sharing); fault != nil {
		return fault
	}
	return nil
}

// onlyCluster refuses a name while the plan has a Cluster under another one. After a typo, a run would
// otherwise take the plan's cluster for gone, and start a second one beside it.
func (c *Checker) onlyCluster(ctx context.Context, scope recovery.Scope, plan, name string) error {
	clusters, err := c.ClustersOf(ctx, scope, name)
	if err != nil {
		return err
	}
	other, err := clusters.Catalog().OfPlan(ctx, scope.Namespace, plan)
	isolatesIt := scope.AfterAttack() && scope.Operation == v1beta1.OperationRebuild
	if other == nil || other.Name == name || isolatesIt {
		return err
	}
	if scope.AfterAttack() {
		return recovery.Faultf(v1beta1.ReasonInvalid,
			"the compromised Cluster %s is not isolated yet, and no run deletes it. To isolate and replace it: refloat rebuild %s",
			other, plan)
	}
	return recovery.Faultf(v1beta1.ReasonInvalid,
		"plan %s has Cluster %s, but its spec.cluster.name is %s now. Set it to %s again. "+
			"To change the name, first tear that Cluster down or hand it over: %s",
		plan, other, name, other.Name, capi.HandOverCommand(*other, "OTHER-PLAN"))
}

// proveOwnership makes the proof that the deletion makes again, so that a run fails before it drains or
// fences anything.
func proveOwnership(ctx context.Context, s *Subject) []Finding {
	scope := s.scope()
	if s.Previous == nil || !scope.Intent.Deletes() {
		return nil
	}
	m := s.Manifests.Cluster
	if scope.FailsOver() {
		m = nil // they are those of the incoming cluster
	}
	clusters, obs, err := s.Observe(ctx, scope, s.Previous.Name)
	if capi.Silent(err) && scope.FailsOver() {
		return nil // nothing can be deleted there, and the fence decides
	}
	if err != nil {
		return failure(err)
	}
	if s.deletion, err = clusters.Catalog().Prove(ctx, obs, m); err != nil {
		s.unproven = true
		return failure(err)
	}
	s.Deletes = s.deletion.Summary()
	return nil
}

// previousOwned finds the cluster that a rebuild would delete, if it is the plan's. Whether it answers does
// not matter, and neither does the plan's teardown policy, which is a decision and not a fault.
func previousOwned(ctx context.Context, s *Subject) []Finding {
	clusters, obs, err := s.Observe(ctx, s.scope(), s.scope().Cluster)
	if err != nil {
		return failure(err)
	}
	if err := s.hasRights(ctx, clusters, s.scope().Namespace, nil); err != nil {
		s.unproven = true
		return failure(err)
	}
	if obs.Exists {
		s.Previous = &v1beta1.Incarnation{Name: obs.Name, UID: obs.UID}
		err = cmp.Or(notPaused(obs), clusters.Workloads().RefuseHome(ctx, obs.Incarnation))
	}
	if err = cmp.Or(s.ownCluster(ctx, s.scope(), obs), err); err == nil && obs.Exists {
		return kubeconfigWorks(ctx, clusters, obs)
	}
	return failure(err)
}

// identityTimeout keeps a cluster that does not answer from delaying a check.
const identityTimeout = 3 * time.Second

// kubeconfigWorks warns if the kubeconfig is unsafe, has an old address or leads to another cluster. That is no
// blocker: a cluster that has lost its data looks the same, and can be rebuilt as a dead one.
func kubeconfigWorks(ctx context.Context, clusters *capi.Clusters, obs capi.Observation) []Finding {
	bounded, cancel := context.WithTimeout(ctx, identityTimeout)
	defer cancel()
	config, err := clusters.Workloads().Connect(bounded, obs.Incarnation)
	if err == nil {
		if _, err = clusters.Workloads().Identify(bounded, config); err != nil && recovery.AsFault(err) == nil && !access.Denied(err) {
			err = staleAddress(ctx, clusters, config, obs.Endpoint, identityTimeout)
		}
	}
	if fault := recovery.AsFault(err); fault != nil {
		return warning("a graceful run would be refused: "+fault.Message, "")
	}
	return nil
}
