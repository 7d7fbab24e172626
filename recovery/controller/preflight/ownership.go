package preflight

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/gates"
)

// ownCluster refuses the name of a cluster that is not certain to be the plan's.
func (c *Checker) ownCluster(ctx context.Context, run *v1alpha1.RecoveryRun, obs capi.Observation) error {
	if obs.Foreign != nil {
		return obs.Foreign
	}
	if obs.Plan != "" {
		return nil
	}
	plan := recovery.PlanOf(run, obs.Name)
	sharing, err := c.SharingPlans(ctx, run.Namespace, plan, obs.Name)
	if err != nil || len(sharing) == 0 {
		return err
	}
	record, err := c.ClusterRecord(ctx, run.Namespace, obs.Name)
	if err != nil {
		return err
	}
	if fault := gates.JudgeUnnamed(plan, obs, record, sharing); fault != nil {
		return fault
	}
	return nil
}

// proveOwnership makes the proof that the deletion makes again, so that a run fails before it drains or
// fences anything.
func (c *Checker) proveOwnership(ctx context.Context, run *v1alpha1.RecoveryRun, f *Findings) error {
	if f.Previous == nil || !recovery.DeletesPrevious(run) {
		return nil
	}
	m := f.Manifests.Cluster
	if recovery.FailsOver(run) {
		m = nil // they are those of the incoming cluster
	}
	clusters, obs, err := c.Observe(ctx, run, f.Previous.Name)
	if capi.Silent(err) && recovery.FailsOver(run) {
		return nil // nothing can be deleted there, and the fence decides
	}
	if err != nil {
		return err
	}
	if f.deletion, err = clusters.Prove(ctx, obs, m); err != nil {
		f.unproven = true
		return err
	}
	f.Previous.Deletes = f.deletion.Summary()
	return nil
}

// secretsStay checks that no plan needs a Secret that is deleted with the cluster.
func (c *Checker) secretsStay(ctx context.Context, run *v1alpha1.RecoveryRun, f *Findings) error {
	if run.Status.Pinned.Plan.Cluster.ManagementCluster != nil {
		return nil
	}
	secrets := f.Manifests.Cluster.Secrets(f.deletion)
	if len(secrets) == 0 {
		return nil
	}
	plans := &v1alpha1.RecoveryPlanList{}
	if err := c.Client.List(ctx, plans, client.InNamespace(run.Namespace)); err != nil {
		return fmt.Errorf("list the plans: %w", err)
	}
	for i := range plans.Items {
		plan, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&plans.Items[i])
		if err == nil {
			err = f.Manifests.Cluster.UnusedBy("plan "+plans.Items[i].Name, plan, secrets)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
